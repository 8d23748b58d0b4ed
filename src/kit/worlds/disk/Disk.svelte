<script lang="ts">
// Figure: which bytes of a file survive a power failure.
import FileLanes from '../../draw/FileLanes.svelte';
import { currentBytes, currentSegment } from '../../draw/file-lanes.ts';
import { Player, type PlayerOf } from '../../play/player.svelte.ts';
import Actions from '../../ui/Actions.svelte';
import Figure from '../../ui/Figure.svelte';
import Lazy from '../../ui/Lazy.svelte';
import { bytesOf, conceptAt } from '../projections/files.ts';
import { briefOffers, disk, FILE_BYTES_MAX, FILE_NAME, letterOf } from './scenario.ts';

interface Props {
  /** An exercise passes its own player and ID. */
  player?: PlayerOf<typeof disk>;
  id?: string;
  question?: string;
  /** Offers only three actions beside the drawing, and the rest in a second tab. */
  isBrief?: boolean;
}
let {
  player = new Player(disk),
  id = disk.id,
  question = 'What survives if the power fails now?',
  isBrief = false,
}: Props = $props();
</script>

<Figure
  scenario={disk}
  {player}
  {id}
  {question}
  stageLabel="File"
  stageHeight="15.5rem"
  actions={isBrief ? 'none' : 'row'}
  tabs={[
    ...(isBrief ? [{ id: 'all', label: 'All actions', body: allActions }] : []),
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
>
  {#snippet stage(player)}
    {@render lanes(player)}
    {#if isBrief}<Actions {player} buttons={briefOffers(player.state)} />{/if}
  {/snippet}
</Figure>

{#snippet lanes(player: PlayerOf<typeof disk>)}
  <FileLanes
    state={player.state}
    capacityBytes={FILE_BYTES_MAX}
    current={currentSegment(player.state, player.entry)}
    label={({ append }) => (append < 0 ? '' : letterOf(append))}
  />
{/snippet}

{#snippet allActions(player: PlayerOf<typeof disk>)}
  {@render lanes(player)}
  <Actions {player} />
{/snippet}

{#snippet bytes(player: PlayerOf<typeof disk>)}
  {@const file = player.state.files.find(({ name }) => name === FILE_NAME)}
  {#if file}
    <Lazy
      load={() => import('../../draw/HexGrid.svelte')}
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
  {#if isBrief}<Actions {player} />{/if}
{/snippet}
