<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { balance, ROW_KEYS } from './scenario.ts';

await prepare(balance);
</script>

<script lang="ts">
// An exercise in relieving a hot server by splitting and moving ranges, followed by a load of
// sequential keys.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { balances, LIMIT, SOLUTION } from './balance.ts';
import MovingStage from './MovingStage.svelte';
import { buttonsAt } from './rebalance.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

let chosen = $state('eel');
</script>

<FigureExercise
  id="moving/balance"
  {label}
  title="Bring the busiest server below its limit"
  scenario={balance}
  check={balances}
  hints={[
    'Three servers share 40 requests per second, so each should get about 14.',
    'A split alone doesn’t change a server’s load, but it lets you move half of the range.',
    'The note next to the key list shows where the server itself would split the selected range.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Split before eel, dab and fly. Move dab’s range to one idle server and fly’s range to the other. Then switch to new orders, and split their range twice.',
  }}
  question="Can three servers share the load, with at most {LIMIT} requests per second each?"
  stageHeight="32rem"
  actions={(player) => [...buttonsAt(player.state, chosen), ...player.buttons]}
  {children}
>
  {#snippet stage(player)}
    <MovingStage
      state={player.state}
      keys={ROW_KEYS}
      limit={LIMIT}
      {chosen}
      onchoose={(key) => (chosen = key)}
    />
  {/snippet}
</FigureExercise>
