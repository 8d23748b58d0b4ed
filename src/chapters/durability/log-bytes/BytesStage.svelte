<script lang="ts">
// A hex editor for one log.
import HexGrid from '../../../kit/draw/HexGrid.svelte';
import { leafAt, leavesOf } from '../../../kit/draw/hex-grid.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { rowsOf } from './outcome.ts';
import { spansOf } from './record-view.ts';
import type { logBytes } from './scenario.ts';
import type { LogAction } from './world.ts';

interface Props {
  player: PlayerOf<typeof logBytes>;
  /** The offset of the initially selected byte. */
  start?: number;
  /** Offers a menu of the records in place of the buttons that change the file's length. */
  hasMenu?: boolean;
}
let { player, start = 0, hasMenu = false }: Props = $props();

/** The number of rows of bytes that are shown without scrolling. */
const ROWS = 7;
const ROWS_NARROW = 5;
/** Must match the breakpoint in the styles. */
const NARROW_PX = 600;

let widthPx = $state(960);
// svelte-ignore state_referenced_locally (an effect follows later changes)
let selected = $state(start);

const rowsMax = $derived(widthPx < NARROW_PX ? ROWS_NARROW : ROWS);
const log = $derived(player.state.log);
const spans = $derived(spansOf(log));
const leaves = $derived(leavesOf(spans));
const at = $derived(Math.min(selected, Math.max(log.bytes.length - 1, 0)));
const field = $derived(leaves[leafAt(leaves, at)]);
const rows = $derived(rowsOf(log));
const row = $derived(rows.find(({ offset, size }) => at >= offset && at < offset + size));
const isRecord = $derived(row?.key.startsWith('record') ?? false);
const isWhole = $derived(player.buttons[0]?.unavailable !== undefined);

/** The byte range that the current event refers to, or else the copy that was just appended. */
const current = $derived.by(() => {
  const event = player.entry?.event;
  if (event?.type === 'file.append') return { offset: event.offset, size: event.bytes.length };
  if (event?.type === 'wal.append' || event?.type === 'wal.replay.record') return event;
  if (event?.type === 'wal.replay.bad') return { offset: event.offset, size: 1 };
  return rows.find(({ key, offset }) => key === 'copy' && offset === player.state.changedAt);
});

/** The run after the last edit made here. Any other run, such as a cue's, resets the selection. */
let edited: unknown;
$effect(() => {
  if (player.run !== edited) selected = start;
});

/** Applies the action and skips to its result. The scrubber keeps the intermediate steps. */
function change(action: LogAction): void {
  player.act(action);
  player.seek(player.length);
  edited = player.run;
}

function write(offset: number, value: number): void {
  change({ do: 'set', offset, value });
}

function copyRecord(): void {
  if (row) change({ do: 'copy', offset: row.offset, size: row.size });
}

function menuText(key: string): string {
  const index = rows.findIndex((one) => one.key === key);
  return key.startsWith('record') ? `${index}. ${rows[index]?.label}` : key;
}

const conceptAt = (offset: number) =>
  log.bytes[offset] === log.written[offset] ? undefined : 'corrupt';
</script>

<div
  class="ui-stack stage"
  style:--rows={rowsMax}
  style:--rows-narrow={ROWS_NARROW}
  bind:clientWidth={widthPx}
>
  <HexGrid
    bytes={log.bytes}
    {spans}
    {conceptAt}
    {current}
    label="the log"
    {rowsMax}
    onwrite={write}
    bind:selected
  />
  <p class="ui-note" role="note">
    {#if field}<b class="ui-mono">{field.path}</b>: {field.span.doc}{:else}Nothing is written yet.{/if}
  </p>
  <div class="ui-row full-rows" role="group" aria-label="Changes to the file">
    {#if hasMenu}
      <SelectField
        label="Go to"
        options={rows.map(({ key }) => key)}
        value={row?.key ?? ''}
        textOf={menuText}
        onchoose={(chosen) => (selected = rows.find(({ key }) => key === chosen)?.offset ?? 0)}
      />
    {:else}
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={log.bytes.length === 0}
        onclick={() => change({ do: 'truncate', size: at })}
      >
        Truncate at byte {at}
      </button>
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={!isRecord}
        onclick={copyRecord}
      >
        Copy {isRecord ? row?.key : 'this record'} to the end
      </button>
    {/if}
    <button class="action" type="button" disabled={isWhole} onclick={() => change({ do: 'mend' })}>
      Restore all bytes
    </button>
  </div>
</div>

<style>
/*
   * Reserve the final height so that the layout does not shift as the log grows. A grid row is 28
   * px high and the byte editor 60 px.
   */
.stage :global(.hex) {
  min-height: calc(var(--rows) * 28px + 60px);
}

/* In the margin, a row has eight bytes, which leaves room for the field list beside them. */
@container hex (600px <= width < 640px) {
  .stage :global(.hex .body[data-fields]) {
    grid-template-columns: 42ch minmax(0, 1fr);
  }
}

@container figure (width < 40rem) {
  .stage :global(.hex) {
    min-height: calc(var(--rows-narrow) * 28px + 7rem);
  }
  /* Hide the field list, because the line below the grid names the selected field. */
  .stage :global(.hex .body > ul) {
    display: none;
  }
}

/* Override the wide layout's height, which applies until a script measures the screen. */
@container hex (width < 600px) {
  .stage :global(.hex .grid) {
    max-height: calc(var(--rows-narrow) * 28px) !important;
  }
}
</style>
