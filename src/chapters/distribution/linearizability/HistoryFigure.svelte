<script lang="ts">
// Figure: an editable client history, checked for linearizability.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { moved } from './calls.ts';
import SingleCopy from './SingleCopy.svelte';
import { checkButton, editor } from './scenario.ts';
import type { EditorAction, EditorState } from './world.ts';

/** One step makes the two reads of the initial history overlap. */
const STEP_MS = 3;

function buttonsOf(state: EditorState): ActionButton<EditorAction>[] {
  const { calls } = state;
  const call = calls.findLastIndex(({ kind }) => kind === 'get');
  const move = (byMs: number, word: string): ActionButton<EditorAction> => ({
    label: `${calls[call]?.client ?? 'c'} starts ${word}`,
    action: { do: 'move', call, end: 'call', byMs },
    unavailable: moved(calls, call, 'call', byMs) ? undefined : `The read can’t start any ${word}.`,
  });
  return [checkButton(state), move(-STEP_MS, 'earlier'), move(STEP_MS, 'later')];
}
</script>

<Figure
  scenario={editor}
  question="Could a single copy have returned these results?"
  stageLabel="History"
  stageHeight="20rem"
  tabs={[{ id: 'edit', label: 'Edit', body: editTab }]}
  actions={({ state, buttons }, tab) => (tab === 'stage' ? buttonsOf(state) : buttons)}
>
  {#snippet stage({ state })}<SingleCopy {state} />{/snippet}
</Figure>

{#snippet editTab(player: PlayerOf<typeof editor>)}
  <Lazy load={() => import('./Editor.svelte')} props={{ player }} />
{/snippet}
