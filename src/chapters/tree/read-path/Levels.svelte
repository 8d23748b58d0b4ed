<script lang="ts">
// The store's memtables and levels, newest on top. A line descends from the key through each source
// that the lookup checks, and the blocks that it doesn't use turn gray.
import Medium from '../../../kit/draw/Medium.svelte';
import { cssPercent, plural } from '../../../kit/ui/format.ts';
import { cachedKeys } from '../../../kit/worlds/projections/cache.ts';
import type { AskedPlace, ReadState } from '../../../kit/worlds/reads/projection.ts';
import { COUNTER } from '../../../kit/worlds/reads/world.ts';
import { counterIn, type LevelRow, layoutLevels, placeOfKey } from './layout.ts';

/** `onkey` receives the key of a pressed tick, or the first key of a pressed block. */
let { now, onkey }: { now: ReadState; onkey?: (key: string) => void } = $props();

const rows = $derived(layoutLevels(now));
const cached = $derived(cachedKeys(now.cache));
/** The source of each block's first use. A get with merge operands uses some blocks twice. */
const from = $derived(
  new Map(now.reading?.touched.toReversed().map(({ block, from }) => [block, from])),
);
const hasDots = $derived([...cached].some((block) => !from.has(block)));
const isGet = $derived(now.reading?.kind === 'get');
const x = $derived(now.reading?.key ? placeOfKey(now.reading.key) : undefined);
/** The number of rows that the line crosses. A scan seeks in all of them. */
const depth = $derived(
  isGet
    ? rows.findLastIndex((row) => row.asked.length > 0 || sourcesOf(row).length > 0) + 1
    : rows.length,
);

/** The keys share a prefix, so their hues follow their positions instead of their letters. */
const hueAt = (position: number) => Math.round(25 + 295 * position);

function sourcesOf({ boxes }: LevelRow): ('cache' | 'file')[] {
  return boxes.flatMap(({ key }) => from.get(key) ?? []);
}

function words({ filter, answer }: AskedPlace, row: LevelRow): string {
  if (filter === 'no') return 'filter says no';
  if (answer === 'nothing') return filter === 'maybe' ? 'false positive' : 'not here';
  if (answer === 'delete') return 'tombstone';
  if (now.reading?.key !== COUNTER) return 'found';
  return `${answer === 'merge' ? 'add' : 'found'} ${counterIn(row)}`;
}

function statusOf(row: LevelRow, index: number): string {
  const sources = sourcesOf(row);
  const reads = sources.filter((source) => source === 'file').length;
  const parts = row.asked.map((asked) => words(asked, row));
  if (reads > 0) parts.push(plural(reads, 'disk read'));
  else if (sources.length > 0) parts.push('cache hit');
  else if (row.isMemory && now.reading?.kind === 'scan') parts.push('searched');
  if (parts.length > 0 || !isGet) return parts.join(', ');
  // Only an edited engine skips a source that may hold the key.
  if (index < depth) return row.coversKey ? 'skipped' : 'key out of range';
  if (now.reading?.value === undefined) return '';
  return now.reading.value === null && !row.coversKey ? 'key out of range' : 'not needed';
}

const request = $derived.by(() => {
  if (!now.reading) return undefined;
  const { kind, key, value } = now.reading;
  return `${kind} ${key}${value === undefined ? '' : ` → ${value ?? 'not found'}`}`;
});
</script>

{#snippet sources(isMemory: boolean)}
  <ol aria-label="Runs, newest first">
    {#each rows as row, index (row.name)}
      {#if row.isMemory === isMemory}
        <li>
          <b>{row.name}</b>
          <span
            class={['strip', { memory: isMemory, pressable: onkey }]}
            role="img"
            aria-label={isMemory
              ? `${row.ticks.length} keys`
              : `${row.boxes.length} blocks, ${row.boxes.filter(({ key }) => cached.has(key)).length} of them in the cache`}
          >
            {#each row.ticks as key (key)}<i
                class={[
                  'tick entry-card ui-extent',
                  { tombstone: index === 0 && now.deleted.includes(key) },
                ]}
                data-part={index === 0 && key === now.deleted.at(-1) ? 'tombstone' : undefined}
                title={key}
                style:--hue={hueAt(placeOfKey(key))}
                style:left={cssPercent(placeOfKey(key))}
                role="presentation"
                onclick={() => onkey?.(key)}
              ></i>{/each}
            {#each row.boxes as box (box.key)}
              <i
                class={[
                  'block entry-card ui-extent',
                  { gray: now.reading, cached: cached.has(box.key) },
                ]}
                style:--hue={hueAt(box.x + box.width / 2)}
                data-from={from.get(box.key)}
                title={box.title}
                style:left={cssPercent(box.x)}
                style:width={cssPercent(box.width)}
                role="presentation"
                onclick={() => onkey?.(box.firstKey)}
              ></i>
            {/each}
            {#if x !== undefined && index < depth}<i
                class="line ui-extent"
                style:left={cssPercent(x)}
              ></i>{/if}
          </span>
          <span
            class={['status', { ends: row.asked.some(({ ends }) => ends) }]}
            data-part={row.places.join(' ')}
          >
            {statusOf(row, index)}
          </span>
        </li>
      {/if}
    {/each}
  </ol>
{/snippet}

<div class="ui-stack" style:position="relative">
  {#if request}<b class="request ui-ellipsis" data-part="result">{request}</b>{/if}
  <Medium kind="memory" note={request ? undefined : 'one tick per key, in key order'}>
    {@render sources(true)}
  </Medium>
  <Medium kind="disk" note="one box per block{hasDots ? '; a dot means cached' : ', in key order'}">
    {@render sources(false)}
  </Medium>
</div>

<style>
.request {
  position: absolute;
  inset: 3px 3px auto auto;
  max-width: calc(100% - 5.5rem);
  padding-inline: var(--space-2);
}

/* Only the replay of a failure highlights the result. */
.request:global([data-focus]) {
  max-width: 100%;
  font-size: 1.1em;
  color: var(--on-solid);
  background: var(--c-corrupt);
}

li {
  display: grid;
  grid-template-columns: 8rem minmax(0, 1fr) 10.5rem;
  gap: 0 var(--space-3);
  align-content: center;
  align-items: center;
  height: min(2.5rem, (var(--stage-room, 100rem) - 6.75rem) / 7);
  white-space: nowrap;
}

.strip {
  position: relative;
  height: 1.75rem;
}

.memory {
  background: var(--surface);
}

.tick {
  inset-block: 20%;
  border-width: 3px;
  translate: -50%;
}

.tombstone {
  width: 0.75rem;
  border: 0;
}

/* A tick is too thin to press, so its target is larger. */
.pressable .tick::before {
  position: absolute;
  inset: -0.75rem;
  content: '';
}

.pressable i {
  cursor: pointer;
}

.block {
  border-color: var(--c-durable);
  border-top-width: 5px;
  border-radius: 0;
}

.gray {
  background: var(--band);
}

.cached {
  background: radial-gradient(circle, var(--c-volatile) 0 3.2px, transparent 3.8px)
    var(--c-volatile-wash);
}

.block[data-from='cache'] {
  background: var(--c-volatile);
}

.block[data-from='file'] {
  background: var(--c-durable);
  border-inline-color: var(--surface);
}

.line {
  inset-block: -3px;
  border-left: 2px solid var(--c-current);
  pointer-events: none;
  translate: -50%;
}

.status {
  z-index: 1;
  justify-self: start;
  padding-inline: 2px;
  color: var(--ink-soft);
}

.ends {
  font-weight: 700;
  color: var(--c-current);
}

@container figure (width < 40rem) {
  li {
    grid-template-columns: auto minmax(0, 1fr);
    height: 2.5rem;
    font-size: var(--text-label);
    line-height: 1.25;
  }

  .strip {
    grid-area: 2 / 1 / 3 / -1;
    height: 1.125rem;
  }

  .status {
    justify-self: end;
  }
}
</style>
