<script lang="ts">
// The store's memtables and levels, newest on top. A line descends from the key through each source
// that the lookup checks, and only the blocks that it uses are colored.
import { cachedKeys } from '../../../kit/worlds/projections/cache.ts';
import { type LevelRow, layoutLevels, placeOfKey } from './layout.ts';
import type { AskedPlace, ReadState } from './projection.ts';

let { now }: { now: ReadState } = $props();

const rows = $derived(layoutLevels(now));
const cached = $derived(cachedKeys(now.cache));
/** The source of each block's first use. A get with merge operands uses some blocks twice. */
const from = $derived(
  new Map(now.reading?.touched.toReversed().map(({ block, from }) => [block, from])),
);
const isGet = $derived(now.reading?.kind === 'get');
const x = $derived(now.reading?.key ? placeOfKey(now.reading.key) : undefined);
/** The number of rows that the line crosses. A scan seeks in all of them. */
const depth = $derived(
  isGet
    ? rows.findLastIndex((row) => row.asked.length > 0 || sourcesOf(row).length > 0) + 1
    : rows.length,
);
const percent = (part: number) => `${part * 100}%`;

function sourcesOf({ boxes }: LevelRow): ('cache' | 'file')[] {
  return boxes.flatMap(({ key }) => from.get(key) ?? []);
}

function words({ filter, answer }: AskedPlace): string {
  if (filter === 'no') return 'filter says no';
  if (answer === 'nothing') return filter === 'maybe' ? 'false positive' : 'not here';
  return answer === 'merge' ? 'operand' : 'found';
}

function statusOf(row: LevelRow, index: number): string {
  const sources = sourcesOf(row);
  const reads = sources.filter((source) => source === 'file').length;
  const parts = row.asked.map(({ at }) => words(at));
  if (reads > 0) parts.push(`${reads} disk ${reads === 1 ? 'read' : 'reads'}`);
  else if (sources.length > 0) parts.push('cache hit');
  if (parts.length > 0 || !isGet) return parts.join(', ');
  if (index < depth) return 'key out of range';
  return now.reading?.value === undefined ? '' : 'not needed';
}
</script>

<div class="levels" style:--rows={rows.length}>
  <p class="axis"><span>first key</span><span>last key</span></p>
  <ol aria-label="Sources, newest first">
    {#each rows as row, index (row.id)}
      <li>
        <span class="name">{row.name}</span>
        <span
          class="strip"
          role="img"
          data-memory={row.boxes.length === 0 ? '' : undefined}
          aria-label={row.boxes.length > 0
            ? `${row.boxes.length} blocks, ${row.boxes.filter(({ key }) => cached.has(key)).length} of them in the cache`
            : `${row.ticks.length} keys in memory`}
        >
          {#each row.ticks as tick (tick)}<span class="tick" style:left={percent(tick)}
            ></span>{/each}
          {#each row.boxes as box (box.key)}
            <span
              class="block"
              data-cached={cached.has(box.key) ? '' : undefined}
              data-from={from.get(box.key)}
              title={box.title}
              style:left={percent(box.x)}
              style:width={percent(box.width)}
            ></span>
          {/each}
        </span>
        <span class="status" data-ends={row.asked.some(({ at }) => at.ends) ? '' : undefined}>
          {statusOf(row, index)}
        </span>
      </li>
    {/each}
  </ol>
  {#if x !== undefined}
    <div class="path" style:--x={x}>
      <span class="line" data-moves style:transform="scaleY({depth / rows.length})"></span>
      <span class="tip" data-moves style:transform="translateY(calc({depth} * var(--row)))"></span>
      <b class="key" translate="no">{now.reading?.kind} {now.reading?.key}</b>
    </div>
  {/if}
</div>

<style>
.levels {
  --row: 2.625rem;
  --strip: 1.875rem;
  --head: 1.5rem;
  --names: 9rem;
  --statuses: 11rem;
  position: relative;
}

.axis {
  display: flex;
  justify-content: space-between;
  height: var(--head);
  margin: 0 var(--statuses) 0 var(--names);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: var(--names) minmax(0, 1fr) var(--statuses);
  align-content: end;
  align-items: center;
  height: var(--row);
  margin: 0;
  white-space: nowrap;
}

/* On a narrow screen, the line passes behind the name. */
.name {
  z-index: 1;
  background: var(--surface);
  font-weight: 600;
}

.strip {
  position: relative;
  height: var(--strip);
}

.strip[data-memory] {
  background: var(--c-volatile-wash);
  outline: 1px dashed var(--c-volatile);
  outline-offset: -1px;
}

.tick {
  position: absolute;
  top: 25%;
  width: 6px;
  height: 50%;
  margin-left: -3px;
  background: var(--c-volatile);
}

.block {
  position: absolute;
  box-sizing: border-box;
  height: 100%;
  background: var(--band);
  border: 1px solid var(--line-strong);
}

/* A dot marks a cached block. */
.block[data-cached] {
  background: radial-gradient(circle, var(--c-volatile) 0 3.2px, transparent 3.8px)
    var(--c-volatile-wash);
}

.block[data-from='cache'] {
  background: var(--c-volatile);
}

.block[data-from='file'] {
  background: var(--c-durable);
}

.status {
  padding-inline-start: var(--space-3);
  color: var(--ink-soft);
}

.status[data-ends] {
  font-weight: 700;
  color: var(--c-current);
}

.path {
  position: absolute;
  inset: 0 var(--statuses) 0 var(--names);
  pointer-events: none;
}

.path > * {
  position: absolute;
  top: calc(var(--head) - var(--strip) / 2);
  left: calc(var(--x) * 100%);
}

.line {
  width: 2px;
  height: calc(var(--rows) * var(--row));
  margin-left: -1px;
  background: var(--c-current);
  transform-origin: top;
}

.tip {
  box-sizing: border-box;
  width: 14px;
  height: 14px;
  margin: -7px;
  background: var(--c-current);
  border: 2px solid var(--surface);
  border-radius: 50%;
}

.path .key {
  top: 0;
  padding-inline: var(--space-2);
  translate: calc(var(--x) * -100%) 0;
  background: var(--accent-wash);
  border-bottom: 2px solid var(--c-current);
  white-space: nowrap;
}

@container figure (width < 40rem) {
  .levels {
    --row: 2.625rem;
    --strip: 1.25rem;
    --names: 0rem;
    --statuses: 0rem;
  }

  li {
    grid-template-columns: auto minmax(0, 1fr);
    font-size: var(--text-label);
    line-height: 1.25;
  }

  .strip {
    grid-area: 2 / 1 / 3 / -1;
  }

  .status {
    text-align: end;
  }
}
</style>
