<script lang="ts">
// Draws the archive as a log with a marker, which the reader drags to choose the point of a restore.
// The marker is a transparent range input over the entries, so it also follows touch and arrow keys.
import { untrack } from 'svelte';
import Log from '../../../kit/draw/Log.svelte';
import { EVENTS_MAX, prepare } from '../../../kit/play/history.ts';
import { MISTAKE, restore, type ShopPlayer } from './scenario.ts';
import { type ArchiveEntry, ENTRIES_MAX } from './view.ts';

/** `mistake` is the index of an entry to draw in the color of a fault. */
let { player, mistake }: { player: ShopPlayer; mistake: number | undefined } = $props();

const { copy, isRepaired } = $derived(player.state);
/** The repair is omitted, because moving the marker takes the repair back. */
const log = $derived(player.state.log.slice(0, ENTRIES_MAX));
const count = $derived(log.length);
const until = $derived(copy?.until ?? 0);

const rowsOf = ({ ids }: ArchiveEntry) => (ids.length === 1 ? `#${ids[0]}` : `${ids.length} rows`);
const textOf = (entry?: ArchiveEntry) => entry && `${entry.time}, ${entry.verb} ${rowsOf(entry)}`;

const isBeforeMistake = $derived(player.state.mistake === undefined);
const hasCopy = $derived(copy !== undefined);

const historyAt = (index: number) => ({
  ...player.run.history,
  actions: isBeforeMistake ? [restore(index)] : [MISTAKE, restore(index)],
});

function moveMarker({ currentTarget }: { currentTarget: HTMLInputElement }): void {
  player.replace(historyAt(currentTarget.valueAsNumber), 'restore', EVENTS_MAX);
}

// Runs each restore in advance, so that the drawing keeps up with a drag on a phone.
$effect(() => {
  if (hasCopy) void untrack(prepareAll);
});

async function prepareAll(): Promise<void> {
  for (let index = 0; index < count; index++) await prepare(player.scenario, historyAt(index));
}
</script>

<div class="archive" style:--slots={ENTRIES_MAX} style:--count={count} style:--until={until}>
  <Log name={isRepaired ? 'Archive before the repair' : 'Archive'}>
    <ol aria-label="Archive">
      {#each log as entry, index (index)}
        {const isSkipped = $derived(copy && index > until)}
        <li
          class={['shape', { mistake: index === mistake }]}
          data-concept={isSkipped ? 'aborted' : 'committed'}
          data-part="entry-{index}"
        >
          <span>{entry.time}</span><span>{entry.verb}</span><span>{rowsOf(entry)}</span>
        </li>
      {/each}
    </ol>
  </Log>
  <input
    type="range"
    aria-label="Restore up to"
    aria-valuetext={textOf(log[until])}
    max={Math.max(count - 1, 0)}
    value={until}
    disabled={!hasCopy && !isBeforeMistake}
    onkeydown={(event) => event.stopPropagation()}
    oninput={moveMarker}
    onpointerup={(event) => hasCopy || moveMarker(event)}
  />
  {#if copy}<div class="marker" data-moves aria-hidden="true"></div>{/if}
</div>

<style>
.archive {
  --slot: calc((100cqw - 4px) / var(--slots));
  position: relative;
  container-type: inline-size;
  padding-block-end: 1.5rem;
}

.archive :global(.log) {
  grid-template-columns: minmax(0, 1fr);
  gap: 0;
}

ol {
  display: flex;
  height: 3.1rem;
}

li {
  display: grid;
  place-content: center;
  width: calc(var(--slot) - 2px);
  margin-inline: 1px;
  font-size: var(--text-min);
  line-height: 1.25;
  text-align: center;
  white-space: nowrap;
}

li.mistake {
  --tone: var(--c-corrupt);
  border-width: 2px;
}

input {
  position: absolute;
  inset: auto auto 0 4px;
  z-index: 1;
  width: calc(var(--slot) * var(--count));
  height: 5rem;
  margin: 0;
  appearance: none;
  opacity: 0;
  touch-action: pan-y;
}

input:enabled {
  cursor: ew-resize;
}

input::-webkit-slider-thumb {
  width: var(--slot);
  height: 5rem;
  appearance: none;
}

input::-moz-range-thumb {
  width: var(--slot);
  height: 5rem;
}

.marker {
  position: absolute;
  inset: auto auto 0 4px;
  width: var(--slot);
  background: var(--ink);
  border-radius: 0 0 8px 8px;
  color: var(--surface);
  font-size: var(--text-min);
  font-weight: 600;
  line-height: 1.5rem;
  text-align: center;
  transform: translateX(calc(100% * var(--until)));
}

/* A still has no input to drag. */
.marker::after {
  content: 'stop';
}

input + .marker::after {
  content: '‹drag›';
}

/* The line at which the replay stops. */
.marker::before {
  position: absolute;
  inset: -3.4rem -1px 100% auto;
  width: 3px;
  content: '';
  background: var(--ink);
}

input:focus-visible + .marker {
  outline: 2.5px solid var(--accent);
  outline-offset: 2px;
}
</style>
