<script lang="ts">
// Figure: which bytes of a file survive a power cut.

import Laptop from '../../../kit/draw/Laptop.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { piecesOf, tripsOf } from '../pieces.ts';
import { bytesOf, conceptAt } from '../projection.ts';
import { disk, FILE_BYTES_MAX } from '../scenario.ts';
import { type DiskAction, FILE_NAME, letterOf } from '../world.ts';
import FileLanes from './FileLanes.svelte';
import { currentBytes } from './file-lanes.ts';

interface Props extends FigureOverrides<PlayerOf<typeof disk>> {
  /** Defaults to the scenario's buttons. */
  buttons?: readonly Button<DiskAction>[];
}
let {
  player = new Player(disk),
  id = disk.id,
  question = 'What survives if the power fails now?',
  buttons,
}: Props = $props();

const file = $derived(player.state.files.find(({ name }) => name === FILE_NAME));
/** The bytes that survived a power cut without a sync. */
const survivors = $derived(
  file?.chanceBytes ? { offset: file.size - file.chanceBytes, size: file.chanceBytes } : undefined,
);
const event = $derived(player.entry?.event);
const trips = $derived(tripsOf(event, player.stateAt(Math.max(player.cursor - 1, 0)), file));
const call = $derived.by(() => {
  if (player.state.power === 'off') return 'no power';
  if (event?.type === 'file.append') return `append ${letterOf(player.state.appends - 1)}`;
  return /sync|durable/.test(event?.type ?? '') ? 'sync' : 'open';
});
const drawn = $derived({
  ...player.state,
  files: player.state.files.map((one) => ({ ...one, segments: piecesOf(one) })),
});
</script>

<Figure
  {player}
  {id}
  {question}
  {stage}
  stageLabel="File"
  stageHeight="17.5rem"
  actions={() => buttons ?? player.buttons}
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
/>

{#snippet stage()}
  <div
    class="ui-stack"
    style:position="relative"
    data-action={'{"do":"sync"}'}
    {@attach travel(() => player.leg?.progress, trips)}
  >
    <div style="width: 9rem; height: 2.75rem; margin-inline: auto" data-action={'{"do":"append"}'}>
      <Laptop name="Program" part="program" {call} stage="" />
    </div>
    {#if event?.type === 'file.sync'}
      <b
        class="shape ui-cell"
        data-part="request"
        style="position: absolute; inset: auto 2rem 6rem auto"
      >
        sync
      </b>
    {/if}
    <FileLanes
      state={drawn}
      capacityBytes={FILE_BYTES_MAX}
      showsChance
      label={({ append }) => (append < 0 ? '' : letterOf(append))}
    />
  </div>
{/snippet}

{#snippet bytes()}
  {#if file}
    <Lazy
      load={() => import('../../../kit/draw/HexGrid.svelte')}
      props={{
        bytes: bytesOf(file),
        // A program cannot see that a power cut has damaged the bytes that it reads.
        conceptAt: (offset) => (conceptAt(file, offset) === 'volatile' ? 'volatile' : 'durable'),
        label: FILE_NAME,
        current: currentBytes(FILE_NAME, player.entry) ?? survivors,
        rowsMax: 7,
      }}
    />
  {:else}
    <p>There is no such file.</p>
  {/if}
{/snippet}
