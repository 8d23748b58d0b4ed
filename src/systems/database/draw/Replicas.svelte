<script lang="ts" module>
/** One server's replica of the range that starts at `start`. */
export interface ReplicaName {
  readonly node: number;
  readonly start: string;
}
</script>

<script lang="ts">
// The inside of a storage server: a slot for each range, with the balances of the ranges that it
// holds. A replica can be dragged to an empty slot, or selected and then placed there.
import { magnificationOf } from '../../../kit/ui/magnification.ts';
import type { DatabaseState } from '../state.ts';
import { type AccountRange, balanceAt, lastWritten } from './balances.ts';
import { accountName, machineName } from '../../../kit/text/names.ts';

interface Props {
  node: number;
  /** The newest version that this server has applied. */
  applied: number;
  isDown: boolean;
  ranges: readonly AccountRange[];
  log: DatabaseState['log'];
  accounts: DatabaseState['accounts'];
  picked: ReplicaName | undefined;
  /** If set, the other accounts are omitted. */
  only?: readonly string[] | undefined;
  /** The accounts to highlight, instead of those that were written last. */
  marked?: readonly string[] | undefined;
  onpick?: ((replica: ReplicaName | undefined) => void) | undefined;
  /** Moves the picked replica to this server. */
  onplace: (node: number) => void;
}
let { node, applied, isDown, ranges, log, accounts, picked, only, marked, onpick, onplace }: Props =
  $props();

/** With more accounts than this, each range shows only its first two. */
const ACCOUNTS_MAX = 12;
const DRAG_MIN_PX = 8;

const fresh = $derived(isDown || marked ? [] : lastWritten(log, applied));
const isCrowded = $derived(Object.keys(accounts).length > ACCOUNTS_MAX);

let drag: { start: string; fromPx: number; byPx: number } | undefined = $state();
/** Suppresses the click that ends a drag. */
let wasDragged = false;

function shownOf(keys: readonly string[]): readonly string[] {
  if (only) return keys.filter((key) => only.includes(key));
  return isCrowded ? keys.slice(0, 2) : keys;
}

function onpointerdown(event: PointerEvent & { currentTarget: HTMLElement }, start: string): void {
  event.currentTarget.setPointerCapture(event.pointerId);
  drag = { start, fromPx: event.clientX, byPx: 0 };
  wasDragged = false;
}

function onpointermove({
  clientX,
  currentTarget,
}: PointerEvent & { currentTarget: Element }): void {
  if (!drag || (!wasDragged && Math.abs(clientX - drag.fromPx) < DRAG_MIN_PX)) return;
  if (!wasDragged) onpick?.({ node, start: drag.start });
  wasDragged = true;
  drag.byPx = (clientX - drag.fromPx) / magnificationOf(currentTarget);
}

function onpointerup({
  clientX,
  currentTarget,
}: PointerEvent & { currentTarget: HTMLElement }): void {
  drag = undefined;
  if (!wasDragged) return;
  const slots =
    currentTarget.closest('.machine-map')?.querySelectorAll<HTMLElement>('[data-place]') ?? [];
  const target = [...slots].find((slot) => {
    const { left, right } = slot.getBoundingClientRect();
    return left <= clientX && clientX <= right;
  });
  if (target) onplace(Number(target.dataset.place));
  else onpick?.(undefined);
}

function onclick({ detail }: MouseEvent, start: string, isPicked: boolean): void {
  if (!wasDragged || detail === 0) onpick?.(isPicked ? undefined : { node, start });
}
</script>

<div class={['slots', { down: isDown }]}>
  {#each ranges as { start, keys, name, copies }, row (start)}
    {const copy = $derived(copies.find((one) => one.node === node))}
    {const shown = $derived(shownOf(keys))}
    {const isPicked = $derived(picked?.node === node && picked.start === start)}
    <div class="slot" hidden={shown.length === 0} style:--lines={shown.length}>
      {#if copy?.serves}
        <div
          class={['replica', { picked: isPicked }]}
          data-tint={row % 4}
          style:translate={drag?.start === start ? `${drag.byPx}px` : undefined}
        >
          {#each shown as key (key)}
            <p class={{ fresh: fresh.includes(key), marked: marked?.includes(key) }}>
              <span>{accountName(key)}</span>
              <b>{balanceAt({ log, accounts }, key, applied) ?? '–'}</b>
            </p>
          {/each}
          {#if onpick}
            <button
              class="ui-pressable"
              type="button"
              tabindex="-1"
              aria-label="Replica of {name} on {machineName(node)}"
              aria-pressed={isPicked}
              onpointerdown={(event) => onpointerdown(event, start)}
              {onpointermove}
              {onpointerup}
              onpointercancel={() => (drag = undefined)}
              onclick={(event) => onclick(event, start, isPicked)}
            ></button>
          {/if}
        </div>
      {:else if copy}
        <div class="copying ui-center">copying</div>
      {:else if picked?.start === start && !isDown}
        <button
          class="target ui-center"
          type="button"
          tabindex="-1"
          data-place={node}
          aria-label="Move here: {name} to {machineName(node)}"
          onclick={() => onplace(node)}
        >
          Move here
        </button>
      {/if}
    </div>
  {/each}
</div>

<style>
.slots {
  display: grid;
  gap: 2px;
  padding: 2px;
}

.slot:not([hidden]) {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  height: max(1.75rem, var(--lines) * 1.25rem + 4px);
  border-radius: 4px;
  outline: 1px dotted var(--line);
  outline-offset: -1px;
}

.replica {
  position: relative;
  z-index: 1;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: center;
  padding-inline: 1px;
  contain: size layout;
  background: var(--f-key);
  border-radius: 4px;
  color: var(--f-key-ink);
  pointer-events: none; /* a press selects the server, unless the replica is a button */
}

[data-tint='1'] {
  background: var(--f-sequence);
  color: var(--f-sequence-ink);
}

[data-tint='2'] {
  background: var(--f-checksum);
  color: var(--f-checksum-ink);
}

[data-tint='3'] {
  background: var(--f-header);
  color: var(--f-header-ink);
}

.down .replica {
  background: none;
  color: var(--ink-soft);
}

.picked {
  z-index: 3;
  outline: 3px solid var(--ink);
}

p {
  display: flex;
  justify-content: space-between;
  padding-inline: 6%;
  border-radius: 3px;
  line-height: 1.25rem;
  white-space: nowrap;
}

b {
  font-weight: 600;
  font-variant-numeric: tabular-nums;
}

@container machine (width > 4.5rem) {
  b::before {
    content: '$';
  }
}

@container machine (width < 3.5rem) {
  p {
    padding-inline: 0;
    font-size: var(--text-min);
    letter-spacing: -0.04em;
  }
}

/* With seven or eight servers on a phone, only the balances fit. */
@container machine (width < 2.4rem) {
  p {
    justify-content: center;
  }

  p span {
    display: none;
  }
}

.fresh {
  background: var(--x-committed);
  color: var(--on-solid);
}

.marked {
  background: var(--surface);
  box-shadow: inset 0 0 0 2px var(--c-current);
  color: var(--ink);
}

.replica button {
  position: absolute;
  inset: 0;
  border-radius: 4px;
  cursor: grab;
  pointer-events: auto;
  touch-action: pan-y;
}

.replica button:hover {
  outline: 2px solid var(--ink);
}

.copying,
.target {
  padding: 0;
  border-radius: 4px;
  font-size: var(--text-min);
  line-height: 1.1;
}

.copying {
  background: var(--c-volatile-wash);
  border: var(--stroke) dashed var(--c-volatile);
  color: var(--c-volatile);
}

.target {
  position: relative;
  z-index: 2;
  background: var(--c-current-wash);
  border: 2px dashed var(--c-current);
  font-weight: 600;
  cursor: pointer;
}
</style>
