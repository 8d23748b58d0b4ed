<script lang="ts">
// The opening stage of the Bloom filter figure. Lines lead from a key to its bits, which it sets
// when it is added and tests when it is queried.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { keyOf } from './filter.ts';
import { untilFalsePositive } from './next-false-positive.ts';
import { cellsOf, FEW_CELLS, setCount } from './projection.ts';
import type { bloom } from './scenario.ts';

let { player }: { player: PlayerOf<typeof bloom> } = $props();

/** The height of the space between the key and the bits, as a percentage of the drawing. */
const FAN_PERCENT = 16;
/** Set bits are only tinted, so that the probed ones stand out. */
const SET_TINT_PERCENT = 30;

const now = $derived(player.state);
const shown = $derived(now.shown);
const { cells, perCell } = $derived(cellsOf(now));
const isSmall = $derived(cells.length <= FEW_CELLS);
const columns = $derived(isSmall ? 20 : 32);
const rows = $derived(Math.ceil(cells.length / columns));
/** The probed cells. A query stops at the first 0. */
const probes = $derived(
  (shown?.places ?? [])
    .slice(0, shown?.verdict === 'no' ? shown.firstZero + 1 : undefined)
    .map((place) => Math.floor(place / perCell)),
);
const zero = $derived(shown?.verdict === 'no' ? probes.at(-1) : undefined);
const canAdd = $derived(player.entries[player.cursor]?.event.type === 'filter.add');
const isWrong = $derived(shown?.verdict === 'maybe' && !shown.there);
const outcome = $derived.by(() => {
  if (shown?.verdict === 'added') return `Its hash selects ${now.probes} bits to set to 1.`;
  if (shown?.verdict === 'no') return 'No: one bit is 0. Skip the disk read.';
  if (isWrong) return 'Maybe, but it’s a false positive.';
  return shown ? 'Maybe: every bit is 1. Read the table.' : '';
});

/** Reveals the next key of the filter, or queries a stored key once all of them are added. */
function addOrQuery(): void {
  if (canAdd) player.moveByEvents(1);
  else player.act({ do: 'ask', key: keyOf((now.thereAsked % now.keys) + 1) });
}

function findFalsePositive(): void {
  player.pause();
  player.act(untilFalsePositive(player.run, player.cursor));
}
</script>

<p class="request">
  {#if shown}<b translate="no">{shown.verdict === 'added' ? 'add' : 'query'} {shown.key}</b>{/if}
</p>
<div
  class="drawing"
  role="img"
  aria-label="{setCount(now)} of {now.bitCount} bits are set"
  style:--fan="{FAN_PERCENT}%"
>
  <div class="bits" style:--columns={columns}>
    {#each cells as count, cell (cell)}
      <span
        data-set={count * 2 > perCell ? '' : undefined}
        data-probe={probes.includes(cell) ? (cell === zero ? 'zero' : 'one') : undefined}
        style:--share="{(count / perCell) * SET_TINT_PERCENT}%"
      >
        {isSmall && perCell === 1 ? count : ''}
      </span>
    {/each}
  </div>
  {#key shown}
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      {#each probes as cell, index (index)}
        <line
          x1="50"
          y1="0"
          x2={(((cell % columns) + 0.5) / columns) * 100}
          y2={FAN_PERCENT + (Math.floor(cell / columns) / rows) * (100 - FAN_PERCENT)}
        />
      {/each}
    </svg>
  {/key}
</div>
<p class="size">
  <span>
    Bloom filter: {canAdd ? `${now.added.length} of ${now.keys}` : now.keys} keys in {now.bitCount} bits
  </span>
  {#if now.missingAsked > 0}<span>
      False positives: {now.falsePositives} of {now.missingAsked}
    </span>{/if}
</p>
<p class="outcome" data-wrong={isWrong ? '' : undefined}>{outcome}</p>
<div class="buttons" role="group" aria-label="Actions">
  <button class="action" type="button" disabled={now.keys === 0} onclick={addOrQuery}>
    {canAdd ? 'Add the next key' : 'Query a stored key'}
  </button>
  <button
    class="action"
    type="button"
    disabled={now.keys === 0}
    onclick={() => player.act({ do: 'ask-many', there: false, count: 1 })}
  >
    Query a missing key
  </button>
  <button class="action" type="button" disabled={now.keys === 0} onclick={findFalsePositive}>
    Find a false positive
  </button>
</div>

<style>
p {
  margin: 0;
}

.request {
  display: flex;
  justify-content: center;
  min-height: 1.875rem;
}

.request b {
  align-content: center;
  padding-inline: var(--space-3);
  background: var(--accent-wash);
  border-bottom: 2px solid var(--c-current);
  overflow-wrap: anywhere;
}

.drawing {
  position: relative;
  height: 15rem;
}

.bits {
  position: absolute;
  inset: var(--fan) 0 0;
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  grid-auto-rows: minmax(0, 1fr);
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.bits span {
  display: grid;
  place-items: center;
  margin: 1px;
  background: color-mix(in oklab, var(--c-durable) var(--share), var(--band));
  color: var(--ink-soft);
}

.bits [data-set] {
  color: var(--ink);
}

.bits [data-probe] {
  z-index: 1;
  background: var(--c-durable);
  outline: 2.5px solid var(--c-current);
  font-weight: 700;
  color: var(--on-solid);
}

.bits [data-probe='zero'] {
  background: var(--surface);
  color: var(--ink);
}

svg {
  position: absolute;
  width: 100%;
  height: 100%;
  transform-origin: top;
  animation: reach var(--motion-quick) var(--motion-ease);
}

:global([data-scrubbing]) svg {
  animation: none;
}

@keyframes reach {
  from {
    transform: scale(0.3);
  }
}

line {
  stroke: var(--c-current);
  stroke-width: 2px;
  vector-effect: non-scaling-stroke;
}

.size {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-2);
  justify-content: space-between;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.outcome {
  min-height: 1.4em;
  margin-block: var(--space-2);
  font-size: 1.0625rem;
  font-weight: 600;
  text-align: center;
}

.outcome[data-wrong] {
  color: var(--c-corrupt);
}

.buttons {
  display: flex;
  gap: var(--space-2);
  justify-content: center;
}

@container figure (width < 40rem) {
  .drawing {
    height: 13.5rem;
  }

  .action {
    flex: 1;
    justify-content: center;
    padding-inline: var(--space-2);
    line-height: 1.15;
  }
}
</style>
