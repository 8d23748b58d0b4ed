<script lang="ts" module>
import { prepare } from '../../../player/history.ts';
import { balance, ROW_KEYS } from './scenario.ts';

await prepare(balance);
</script>

<script lang="ts">
// An exercise in relieving a hot server by splitting and moving ranges, followed by a load of
// sequential keys.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../exercise/FigureExercise.svelte';
import { balances, LIMIT, SOLUTION } from './balance.ts';
import MovingStage from './MovingStage.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="moving/balance"
  {label}
  title="Bring the busiest server below its limit"
  scenario={balance}
  check={balances}
  hints={[
    'Three servers share 40 requests. So none can have much less than 14, and none should have much more.',
    'A split alone changes nothing for a server. But only after it can half of the range move.',
    'Below the controls stands where the server itself would split the range of the chosen key.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Split before eel, dab and fly. Move the range of dab to one server, and that of fly to the other. Then let the load turn, and split the range of the new orders twice.',
  }}
  question="Can three servers share the work, with {LIMIT} requests a second at most?"
  stageLabel="Heat map"
  stageHeight="34rem"
  {children}
>
  {#snippet stage(player)}
    <MovingStage {player} keys={ROW_KEYS} limit={LIMIT} />
  {/snippet}
</FigureExercise>
