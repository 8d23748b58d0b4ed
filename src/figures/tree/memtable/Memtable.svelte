<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../player/history.ts';
import { memtable } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import MemtableStage from './MemtableStage.svelte';

interface Props extends FigureOverrides<PlayerOf<typeof memtable>> {
  /** Shows the controls for writing and reading. */
  open?: boolean;
}
let { open = true, question = 'What happens when you delete a key?', ...brought }: Props = $props();
</script>

<Figure
  scenario={memtable}
  {question}
  {...brought}
  stageLabel="Lanes"
  stageHeight="28rem"
  actions={open ? 'row' : 'none'}
>
  {#snippet stage(player)}
    <MemtableStage {player} {open} />
  {/snippet}
</Figure>
