<script lang="ts">
// Figure: an editable client history, checked for linearizability.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { moved } from './calls.ts';
import OneCopy from './OneCopy.svelte';
import { type BenchAction, type BenchState, bench, checkButton } from './scenario.ts';

/** One step makes the two reads of the initial history overlap. */
const STEP_MS = 3;

function buttonsOf(state: BenchState): ActionButton<BenchAction>[] {
  const { calls } = state;
  const call = calls.findLastIndex(({ kind }) => kind === 'get');
  const move = (byMs: number, word: string): ActionButton<BenchAction> => ({
    label: `${calls[call]?.client ?? 'c'} starts ${word}`,
    action: { do: 'move', call, end: 'call', byMs },
    unavailable: moved(calls, call, 'call', byMs) ? undefined : `The read can’t start any ${word}.`,
  });
  return [checkButton(state), move(-STEP_MS, 'earlier'), move(STEP_MS, 'later')];
}
</script>

<Figure
  scenario={bench}
  question="Could a single copy have returned these results?"
  stageLabel="History"
  stageHeight="20rem"
  tabs={[{ id: 'edit', label: 'Edit', body: editor }]}
  actions={({ state, buttons }, tab) => (tab === 'stage' ? buttonsOf(state) : buttons)}
  source={false}
>
  {#snippet stage({ state })}<OneCopy {state} />{/snippet}
</Figure>

{#snippet editor(player: PlayerOf<typeof bench>)}
  <Lazy load={() => import('./BenchStage.svelte')} props={{ player }} />
{/snippet}
