<script lang="ts">
// Draws a hash table, with one row for each bucket and its chain of entries.
import { bitsOf, bitText, type HashState } from '../worlds/projections/hash.ts';

interface Props {
  state: HashState;
  label: string;
  /** Set if the whole table was just lost. */
  gone?: boolean;
  /** Returns the highlight of an entry in the current operation. */
  toneOf?: (key: string) => 'taken' | 'touched' | undefined;
  /** Buckets visited by the current operation. */
  visited?: ReadonlySet<number>;
  /** Whether to show values beside the keys. */
  values?: boolean;
  /** Number of columns when there are more than eight buckets. */
  columns?: 1 | 2;
  /** Uses compact rows, for tables with many buckets. */
  low?: boolean;
}
let {
  state,
  label,
  gone = false,
  toneOf = () => undefined,
  visited = new Set(),
  values = true,
  columns = 2,
  low = false,
}: Props = $props();

const bits = $derived(bitsOf(state.buckets.length));
</script>

<ol
  class="buckets"
  aria-label={label}
  data-columns={state.buckets.length > 8 ? columns : 1}
  data-low={low ? '' : undefined}
>
  {#each state.buckets as chain, bucket (bucket)}
    <li
      data-here={!gone && state.at?.bucket === bucket ? '' : undefined}
      data-visited={visited.has(bucket) ? '' : undefined}
    >
      <span class="name">
        <b>{bitText(bucket, bits)}</b><span class="sr-only">bucket </span>{bucket}
      </span>
      <span class="chain">
        {#each chain as { key, value, waiting }, position (key)}
          <span
            class="shape entry"
            data-concept={gone ? 'lost' : 'volatile'}
            data-current={!gone && state.at?.bucket === bucket && state.at.position === position
              ? ''
              : undefined}
            data-waiting={waiting ? '' : undefined}
            data-tone={toneOf(key)}
          >
            <span class="key">{key}</span>{#if values && value !== ''}<span class="value">
                {value}
              </span>{/if}
          </span>
        {:else}<span class="sr-only">empty</span>{/each}
      </span>
    </li>
  {/each}
</ol>

<style>
.buckets {
  --row: 2.125rem;
  display: grid;
  grid-auto-rows: minmax(var(--row), auto);
  align-content: start;
  margin: 0;
  padding: 0;
  font-size: var(--text-label);
  list-style: none;
}

.buckets[data-low] {
  --row: 1.625rem;
}

.buckets[data-columns='2'] {
  grid-template-rows: repeat(8, minmax(var(--row), auto));
  grid-template-columns: repeat(2, minmax(0, 1fr));
  grid-auto-flow: column;
  column-gap: var(--space-4);
}

li {
  display: grid;
  grid-template-columns: 4.25rem minmax(0, 1fr);
  align-items: center;
  margin: 0;
  border-block-start: 1px solid var(--line);
}

li[data-visited] {
  background: var(--band);
}

li[data-here] {
  background: var(--accent-wash);
}

.name {
  display: flex;
  gap: var(--space-2);
  padding-inline-start: var(--space-1);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.name b {
  font-weight: 600;
  color: var(--ink);
}

.chain {
  display: flex;
  flex-wrap: wrap;
  gap: 3px var(--space-3);
  min-height: calc(var(--row) - 6px);
  padding: 2px 3px;
  border-inline-start: var(--stroke) solid var(--line-strong);
}

.entry {
  position: relative;
  display: inline-flex;
  height: calc(var(--row) - 0.4375rem);
  padding: 0 var(--space-1);
  align-items: center;
  gap: var(--space-1);
  font-family: var(--font-mono);
}

/* The link between consecutive entries of a chain. */
.entry + .entry::before {
  position: absolute;
  inset-block-start: calc(50% - 1px);
  inset-inline-end: calc(100% + 2px);
  width: calc(var(--space-3) - 3px);
  height: 1.5px;
  content: '';
  background: var(--ink-soft);
}

.key {
  font-weight: 600;
}

.value {
  padding-inline-start: var(--space-1);
  border-inline-start: 1px solid var(--line-strong);
}

.entry[data-waiting] {
  background: none;
  border-style: dotted;
  border-color: var(--line-strong);
}

.entry[data-tone='touched'] {
  background: var(--band);
  border-color: var(--ink-soft);
}

.entry[data-tone='taken'] {
  background: var(--ink);
  border-style: solid;
  border-color: var(--ink);
  color: var(--ground);
}

@container figure (width < 34rem) {
  li {
    grid-template-columns: 3.75rem minmax(0, 1fr);
  }

  .buckets[data-columns='2'] {
    grid-template-rows: none;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-flow: row;
  }
}
</style>
