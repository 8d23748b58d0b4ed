<script lang="ts">
// Draws layout.ts: the versions of each key below the log, and each transaction's bands around them.
// An entry has two tracks, and the line of a read version runs between them.

import Server from '../../kit/draw/Server.svelte';
import { machineName } from '../../kit/text/names.ts';
import { hueOf } from '../../systems/store/draw/map/layout.ts';
import { shortKey, visible } from '../../systems/store/lsm/words.ts';
import { SERVERS, SPLIT_KEY, serverOf } from './cluster.ts';
import LogHeader from './LogHeader.svelte';
import { type Area, type Bar, columnOf, layoutOf } from './layout.ts';
import { operationText } from './operations.ts';
import { anomalyOf } from './stale-reads.ts';
import { entryOf, hasWrites, keysOf, type LabState } from './state.ts';

interface Props {
  lab: LabState;
  onkey?: ((key: string) => void) | undefined;
  onserver?: ((node: number) => void) | undefined;
}
let { lab, onkey, onserver }: Props = $props();

let widthPx = $state(0);

const { rows, columns, bars, overlays } = $derived(layoutOf(lab));
const readColumns = $derived(
  new Set(overlays.flatMap(({ marks }) => marks.map(({ column }) => column))),
);
const anomaly = $derived(anomalyOf(lab));
const blamed = $derived(anomaly && entryOf(lab, anomaly.tx));
const missed = $derived(
  bars.find(
    ({ key, version }) => key === anomaly?.missed.key && version === anomaly.missed.version,
  ),
);
/** A bar is solid if it is the newest, or if a transaction on display reads at one of its versions. */
const isSolid = ({ column, columnEnd }: Bar): boolean =>
  columnEnd === lab.log.length || [...readColumns].some((at) => column <= at && at < columnEnd);
const tracks = $derived(columns.map((width) => `minmax(0, ${width}fr) minmax(0, ${5 * width}fr)`));

const rowLine = (row: number): number => row + 3;
const entryLine = (column: number): number => 2 * column + 2;
const readLine = (column: number): number => entryLine(column) + 1;
const areaOf = ({ row, rowEnd, column, columnEnd }: Area, start = entryLine): string =>
  [rowLine(row), start(column), rowLine(rowEnd), entryLine(columnEnd)].join(' / ');

/** Scrolls to the newest entry, and to the row that the latest operation concerns. */
function follow(view: HTMLElement): void {
  const tx = lab.transactions.find(
    ({ accesses, endNumber = accesses.at(-1)?.number }) => endNumber === lab.operationCount,
  );
  const key = tx && (entryOf(lab, tx)?.conflictKey ?? tx.accesses.at(-1)?.operation.key);
  const row =
    view.querySelectorAll<HTMLElement>('.key')[
      rows.findIndex((one) => key !== undefined && one.key >= key)
    ];
  void widthPx;
  view.scrollLeft = view.scrollWidth;
  if (row) view.scrollTop = row.offsetTop - view.clientHeight / 2;
}
</script>

{#snippet link(bar: Bar, version: number | undefined, label: string)}
  <i class="stem" style:grid-area={areaOf(bar)}></i>
  <span
    class="cause"
    style:grid-area="2 / {entryLine(bar.column)} / {rowLine(bar.row)} / {readLine(
      columnOf(lab, version),
    )}"
  >
    <b>{label}</b>
  </span>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the grid can scroll) -->
<div
  class="view scrolls"
  role="group"
  aria-label="Versions of each key"
  tabindex="0"
  bind:offsetWidth={widthPx}
  {@attach follow}
>
  <div
    class="grid"
    style:--columns={columns.reduce((a, b) => a + b)}
    style:--tracks={tracks.join(' ')}
    style:--rows={rows.length}
  >
    <LogHeader {lab} {blamed} columns={columns.length} {onserver} />
    <div class="margin"></div>
    {#each SERVERS as node, index (node)}
      {const own = $derived(rows.flatMap(({ key }, row) => (serverOf(key) === node ? [row] : [])))}
      <div class="server" style:grid-row="{rowLine(own[0] ?? 0)} / span {own.length}">
        <Server
          {node}
          label="keys {index ? '≥' : '<'} {SPLIT_KEY}"
          description="Storage server {machineName(node)}"
          isCompact
          isTabStop
          onselect={onserver && (() => onserver(node))}
        />
      </div>
    {/each}
    {#each rows as { key, placeholder }, row (key)}
      {const isFirst = $derived(row === 0 || serverOf(rows[row - 1]!.key) !== serverOf(key))}
      <div class={['key', { first: isFirst }]} style:grid-row={rowLine(row)}>
        {#if placeholder}
          <span class="ui-soft">{placeholder}</span>
        {:else}
          <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (a shortcut for typing the key) -->
          <b
            class="entry-card"
            dir="auto"
            title={key}
            style:--hue={hueOf(key)}
            onclick={() => onkey?.(key)}
          >
            {#each shortKey(key, keysOf(lab), 20).split(/(?<=[/:_@])/) as part}{part}<wbr />{/each}
          </b>
        {/if}
      </div>
      <i class="track" style:grid-row={rowLine(row)}></i>
      {#each bars.filter((bar) => bar.row === row) as bar (bar.version)}
        {const isLost = $derived(bar === missed && anomaly?.isLost)}
        {const text = $derived(bar.value === undefined ? 'deleted' : visible(bar.value))}
        <span
          class={['shape version-bar', { lost: isLost, deleted: bar.value === undefined }]}
          data-moves
          role="img"
          aria-label="{isLost ? 'lost: ' : ''}{text} from version {bar.version}"
          data-concept={isSolid(bar) ? 'version' : 'aborted'}
          data-part="version-{bar.version}"
          title="version {bar.version}: {text}"
          style:grid-area={areaOf(bar)}
        >
          <span class="ui-ellipsis">
            {#if isLost}<s>{text}</s> (lost){:else}{text}{/if}
          </span>
        </span>
      {/each}
    {/each}
    {#each readColumns as column (column)}
      <i class="read-line" style:grid-column={readLine(column)}></i>
      <span class="read-label ui-small" style:grid-column={readLine(column)}>
        read at {lab.log[column]?.version}
      </span>
    {/each}
    {#each overlays as { tx, bands, conflicts, marks } (tx.name)}
      {const entry = $derived(entryOf(lab, tx))}
      {const cause = $derived(conflicts.findLast(({ key }) => key === entry?.conflictKey))}
      <div class={['overlay', { alone: overlays.length === 1 }]} data-client={tx.client}>
        {#each bands as band}
          <i
            class={['band', { 'read-only': !hasWrites(tx) }]}
            style:grid-area={areaOf(band, readLine)}
          ></i>
        {/each}
        {#each marks as { row, column, accesses }}
          <span class="mark" style:grid-area="{rowLine(row)} / {readLine(column)}">
            {tx.client}
            {#each accesses.slice(-2) as { number, operation } (number)}
              <i class="operation-number">{number}</i>{operation.do === 'scan'
                ? operationText(operation)
                : operation.do}
            {/each}
          </span>
        {/each}
        {#if cause}{@render link(cause, entry?.version, 'conflict')}{/if}
        {#each conflicts as bar}
          <b
            class={['conflict ui-center', { found: cause }]}
            role="img"
            aria-label="Version {bar.version} of {bar.key} changes a key in {tx.client}’s band"
            style:grid-area={areaOf(bar)}
          >
            {cause ? '×' : '!'}
          </b>
        {/each}
      </div>
    {/each}
    {#if anomaly && missed}
      {const read = $derived({
        ...missed,
        column: columnOf(lab, anomaly.readVersion),
        columnEnd: missed.column,
      })}
      <span class="stale" style:grid-area={areaOf(read, readLine)}></span>
      {#if blamed}{@render link(missed, blamed.version, 'anomaly')}{/if}
      <b class="missed" style:grid-area={areaOf(missed)}>{anomaly.tx.client} missed this</b>
      <b class="conflict found ui-center" aria-hidden="true" style:grid-area={areaOf(missed)}>!</b>
    {/if}
  </div>
</div>

<style>
.view {
  position: relative;
  isolation: isolate;
}

.grid {
  --row: minmax(calc(var(--bar) + 2 * var(--lane)), 8rem);
  display: grid;
  grid-template-rows: max-content 1.1rem repeat(var(--rows), var(--row));
  grid-template-columns: var(--server-width) var(--tracks);
  min-width: calc(var(--server-width) + var(--columns) * var(--entry-width));
  height: 100%;
  min-height: calc(4.5rem + var(--rows) * (var(--bar) + 2 * var(--lane)));
}

.margin,
.server,
.key {
  position: sticky;
  left: 0;
  z-index: 4;
  grid-column: 1;
}

.margin {
  grid-area: 2 / 1 / -1;
  background: var(--surface);
}

.server {
  padding: 1px var(--space-2) 4px 3px;
}

/* A key is drawn inside its server, level with its bars unless the server's panel is in the way. */
.key {
  display: grid;
  grid-template-rows: 1fr auto 1fr;
  justify-items: end;
  padding-inline: var(--space-2) var(--space-4);
  overflow-wrap: anywhere;
  pointer-events: none;
}

.first {
  grid-template-rows: minmax(1.5rem, 1fr) auto minmax(6px, 1fr);
}

.key > * {
  grid-row: 2;
  max-height: 2lh;
  padding-inline: 0.4em;
  overflow: hidden;
  pointer-events: auto;
}

.track {
  grid-column: 2 / -1;
  align-self: center;
  border-top: 1px dotted var(--line-strong);
}

.version-bar {
  z-index: 2;
  align-self: center;
  height: max(var(--bar), 28%);
  overflow: clip;
  min-width: 0;
  padding-inline-start: 0.7rem;
  font-weight: 600;
}

/* A value stays in view when the start of its bar has scrolled away. */
.version-bar span {
  position: sticky;
  left: calc(var(--server-width) + var(--space-1));
  justify-self: start;
  max-width: 100%;
}

.version-bar.version-bar[data-concept='aborted'] {
  background: var(--surface);
}

.deleted[data-concept='version'] {
  --tone: var(--ink);
}

.version-bar.version-bar.lost[data-concept] {
  background: var(--c-corrupt-wash);
  border: 2px solid var(--wrong);
  color: var(--wrong);
  text-decoration: none;
}

/* A frame from a read to the version that it missed. */
.stale {
  margin-block: 1px;
  background: var(--c-corrupt-wash);
  border: 1px dashed var(--wrong);
}

.missed {
  z-index: 2;
  align-self: end;
  justify-self: start;
  margin-inline-start: 0.7rem;
  background: var(--surface);
  line-height: var(--lane);
  white-space: nowrap;
  color: var(--wrong);
}

.read-line {
  z-index: 1;
  grid-row: 2 / -1;
  border-inline-start: 2px solid var(--ink);
}

.read-label {
  grid-row: 2;
  padding-inline-start: 5px;
  white-space: nowrap;
}

.overlay {
  display: contents;
}

/* Ann's bands extend above the bars and Bob's below them, so that both are visible on one key. */
.band {
  margin-block: 1px calc(var(--lane) - 1px);
  background: color-mix(in srgb, var(--client) 18%, transparent);
  border: var(--stroke) solid var(--client);
  margin-right: min(0.9rem, 6%); /* the transaction's own versions begin outside it */
}

[data-client='Bob'] .band {
  margin-block: calc(var(--lane) - 1px) 1px;
}

.alone .band {
  margin-block: 1px;
}

.band.read-only {
  background: none;
  border-style: dashed;
}

.mark {
  z-index: 2;
  display: flex;
  gap: 3px;
  align-items: center;
  width: max-content;
  height: var(--lane);
  margin: 1px 5px;
  white-space: nowrap;
}

[data-client='Bob'] .mark {
  align-self: end;
}

.conflict {
  z-index: 3;
  align-self: center;
  width: 1.25rem;
  height: 1.25rem;
  background: var(--surface);
  border: 2px solid var(--wrong);
  border-radius: 50%;
  color: var(--wrong);
  translate: -50%;
}

.found {
  background: var(--wrong);
  border-color: var(--surface);
  font-size: 1rem;
  color: var(--on-solid);
}

/* A line from the conflicting version up, across, and up again to the entry that it aborts. */
.cause {
  position: relative;
  z-index: 1;
  margin: 0.55rem 0 0 -1px;
  border: solid var(--wrong);
  border-width: 2px 0 0 2px;
  color: var(--wrong);
}

.stem {
  height: 50%;
  margin-left: -1px;
  border-left: 2px solid var(--wrong);
}

.cause::after,
.cause b {
  position: absolute;
  top: -0.65rem;
  right: 0;
}

.cause::after {
  height: 0.65rem;
  border-right: 2px solid;
  content: '';
}

.cause b {
  translate: calc(100% + 3px);
}
</style>
