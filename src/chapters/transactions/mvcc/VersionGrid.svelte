<script lang="ts">
// A grid with a row per key and a column per sequence number. Each version is a bar that extends to
// the key's next write, so a snapshot's column crosses at most one bar per key: the visible
// version. Markable bars share one tab stop, and the arrow keys move between them.
import { rove } from '../../../kit/draw/roving.ts';
import { endOf, type Version } from './versions.ts';

interface Props {
  versions: readonly Version[];
  keys: readonly string[];
  /** The number of columns. */
  columns: number;
  /** The highlighted columns and their headings. */
  columnsShown: readonly { readonly at: number; readonly label: string }[];
  /** Reports whether a version is drawn filled. */
  isSolid?: (version: Version) => boolean;
  dropped?: readonly number[];
  marked?: readonly number[];
  /** If set, versions that have not been dropped become buttons. */
  onmark?: (sequence: number) => void;
}
let {
  versions,
  keys,
  columns,
  columnsShown,
  isSolid = () => false,
  dropped = [],
  marked = [],
  onmark,
}: Props = $props();

let grid: HTMLElement;
let focused = $state(0);

const isDropped = ({ sequence }: Version) => dropped.includes(sequence);
const markable = $derived(versions.filter((version) => !isDropped(version)));
const tabStop = $derived(markable.find(({ sequence }) => sequence === focused) ?? markable[0]);
const conceptOf = (version: Version) =>
  isDropped(version) ? 'lost' : isSolid(version) ? 'version' : 'aborted';
const placeOf = (version: Version) =>
  `grid-column: ${version.sequence + 1} / ${(endOf(versions, version) ?? columns + 1) + 1}`;
const textOf = ({ value }: Version) => (value === null ? 'deleted' : `$${value}`);
function describe(version: Version): string {
  const { key, sequence } = version;
  const end = endOf(versions, version);
  const until = end === undefined ? 'the newest' : `until ${end}`;
  return `version ${sequence}: ${key} ${textOf(version)}, ${until}`;
}
</script>

<div
  class="ui-mono grid"
  style:--columns={columns}
  style:--keys={keys.length}
  role="group"
  aria-label="Versions of each key"
  bind:this={grid}
>
  {#each columnsShown as { at, label } (at)}
    <span class="column" data-part="reader-{at}" style:grid-column={at + 1} aria-hidden="true"
    ></span>
    <span class="column-label" style:grid-column="{at + 1} / span 1">
      <span class="sr-only">version {at}: </span>{label}
    </span>
  {/each}
  <span class="number" style:grid-column={1} aria-hidden="true">write</span>
  {#each { length: columns }, index}
    <span
      class={['number', { 'ui-note': index >= versions.length }]}
      style:grid-column={index + 2}
      aria-hidden="true"
    >
      {index + 1}
    </span>
  {/each}
  {#each keys as key, row (key)}
    <span class="ui-note" style:grid-area="{row + 3} / 1">{key}</span>
    {#each versions.filter((one) => one.key === key) as version (version.sequence)}
      {#if onmark && !isDropped(version)}
        <button
          class="shape version-bar bar"
          type="button"
          data-concept={conceptOf(version)}
          data-part="version-{version.sequence}"
          aria-pressed={marked.includes(version.sequence)}
          aria-label={describe(version)}
          style="grid-row: {row + 3}; {placeOf(version)}"
          tabindex={version === tabStop ? 0 : -1}
          onfocus={() => (focused = version.sequence)}
          onkeydown={(event) => rove(event, grid, 'row')}
          onclick={() => onmark(version.sequence)}
        >
          {textOf(version)}
        </button>
      {:else}
        <span
          class="shape version-bar bar"
          data-concept={conceptOf(version)}
          data-part="version-{version.sequence}"
          title={describe(version)}
          style="grid-row: {row + 3}; {placeOf(version)}"
        >
          {textOf(version)}
        </span>
      {/if}
    {/each}
  {/each}
</div>

<style>
.grid {
  display: grid;
  grid-template-rows: 1.4rem 1.5rem repeat(var(--keys), minmax(2.1rem, auto));
  grid-template-columns: 2.25rem repeat(var(--columns), minmax(0, 1fr));
  gap: 4px 0;
  align-items: center;
  font-size: var(--text-min);
}

.column {
  grid-row: 2 / -1;
  align-self: stretch;
  background: var(--c-current-wash);
  border-inline: 1.5px solid var(--c-current);
}

/* Markable bars are hollow, so a column's edges would look like the ends of a bar. */
.grid:has(button) .column {
  border: 0;
}

.column-label {
  grid-row: 1;
  justify-self: center;
  font-weight: 600;
  white-space: nowrap;
  color: var(--c-current);
}

.number {
  grid-row: 2;
  text-align: center;
}

.bar {
  height: calc(2.1rem + var(--stage-spare) / 8);
}

button.bar {
  height: var(--target);
  margin: 0;
  cursor: pointer;
}

button.bar[aria-pressed='true'] {
  border: 3px dashed var(--ink);
  text-decoration: line-through;
}
</style>
