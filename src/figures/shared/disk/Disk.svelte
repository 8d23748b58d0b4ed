<script lang="ts">
// Figure: which bytes of a file survive a power failure.
import FileLanes from '../../../marks/FileLanes.svelte';
import { currentBytes, currentSegment } from '../../../marks/file-lanes.ts';
import Figure from '../../../player/Figure.svelte';
import Lazy from '../../../player/Lazy.svelte';
import { Player, type PlayerOf } from '../../../player/player.svelte.ts';
import { bytesOf, conceptAt } from '../../../projections/files.ts';
import { disk, FILE_BYTES_MAX, FILE_NAME, letterOf } from './scenario.ts';

interface Props {
  /** An exercise passes its own player and ID. */
  player?: PlayerOf<typeof disk>;
  id?: string;
  question?: string;
}
let {
  player = new Player(disk),
  id = disk.id,
  question = 'What survives if the power fails now?',
}: Props = $props();
</script>

<Figure
  scenario={disk}
  {player}
  {id}
  {question}
  stageLabel="Lanes"
  stageHeight="15.5rem"
  lenses={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage(player)}
    <FileLanes
      state={player.state}
      capacityBytes={FILE_BYTES_MAX}
      current={currentSegment(player.state, player.entry)}
      label={({ append }) => (append < 0 ? '' : letterOf(append))}
    />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof disk>)}
  {@const file = player.state.files.find(({ name }) => name === FILE_NAME)}
  {#if file}
    <Lazy
      load={() => import('../../../marks/HexGrid.svelte')}
      props={{
        bytes: bytesOf(file),
        conceptAt: (offset) => conceptAt(file, offset),
        label: FILE_NAME,
        current: currentBytes(FILE_NAME, player.entry),
        rowsMax: 8,
      }}
    />
  {:else}
    <p>There is no such file.</p>
  {/if}
{/snippet}
