<script lang="ts">
// Two rows of writes: what the client had been told when the power failed, and what recovery found.
// A write that survives drops from the upper row into the lower one.
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import { operationsText } from './caption.ts';
import type { Outcome } from './outcome.ts';
import { rangesAfter, rangesBefore, type WriteRange } from './prefix.ts';
import { type CrashState, livingWrites } from './projection.ts';

interface Props {
  /** Every write of the run, including future ones, so that columns do not move. */
  writes: readonly WriteState[];
  before: CrashState;
  outcome: Outcome;
}
let { writes, before, outcome }: Props = $props();

/** The label of each kind of range, and a shorter one for a narrow range. */
const LABELS: Record<WriteRange['kind'], readonly [string, string]> = {
  guaranteed: ['acknowledged as durable', 'durable'],
  synced: ['synced', 'synced'],
  volatile: ['not synced', 'at risk'],
  table: ['read from a table', 'table'],
  log: ['replayed from the log', 'log'],
  lost: ['lost', 'lost'],
};
const WIDE_COLUMNS = 4;

const submitted = $derived(livingWrites(before));
const ranges = $derived(rangesBefore(outcome, before));
const durable = $derived(ranges.findLast(({ kind }) => kind !== 'volatile')?.to ?? 0);
const survived = $derived(outcome.survived ?? 0);
const columns = $derived(
  writes.map(({ id, operations }, index) => ({
    number: id + 1,
    text: operationsText(operations).split(', '),
    isSubmitted: index < outcome.asked,
    isPending: index < outcome.asked && submitted[index]?.stage !== 'acknowledged',
    isDurable: index < durable,
    isPromised: index < outcome.promised,
    isKept: index < survived,
  })),
);
</script>

{#snippet brackets(labeled: readonly WriteRange[], side: 'above' | 'below')}
  <div class="row brackets" data-side={side}>
    {#each labeled as { from, to, kind } (kind)}
      <span
        data-kind={kind}
        data-wide={to - from >= WIDE_COLUMNS ? '' : undefined}
        data-single={to - from === 1 ? '' : undefined}
        style:grid-column="{from + 1} / {to + 1}"
      >
        <span class="long">{LABELS[kind][0]}</span><span class="short">{LABELS[kind][1]}</span>
      </span>
    {/each}
  </div>
{/snippet}

{#snippet content(number: number, text: readonly string[])}
  <b>{number}</b>
  {#each text as line, index (index)}<span class="text">{line}</span>{/each}
{/snippet}

<div class="rows" style:--columns={Math.max(columns.length, 1)}>
  <p class="title">Writes before the power cut</p>
  {@render brackets(ranges, 'above')}
  <div class="row before">
    {#each columns as { number, text, isSubmitted, isPending, isDurable } (number)}
      <div
        class="shape write"
        data-concept={isDurable ? 'durable' : isSubmitted ? 'volatile' : undefined}
        data-current={isPending ? '' : undefined}
      >
        {@render content(number, text)}
      </div>
    {/each}
  </div>
  <div class="row arrows" aria-hidden="true">
    {#each columns as { number, isSubmitted, isKept } (number)}
      <span data-kept={isKept ? '' : undefined}>
        {isKept ? '↓' : isSubmitted && outcome.survived !== undefined ? '×' : ''}
      </span>
    {/each}
  </div>
  <div class="row after">
    {#each columns as { number, text, isSubmitted, isPromised, isKept } (number)}
      <div class="slot">
        {#if isSubmitted && !isKept}
          <div class="shape write" data-concept={isPromised ? 'corrupt' : 'lost'}>
            <b>{number}</b>
          </div>
        {/if}
        <div
          class="shape write copy"
          data-concept="durable"
          data-moves
          data-kept={isKept ? '' : undefined}
          aria-hidden={!isKept}
        >
          {@render content(number, text)}
        </div>
      </div>
    {/each}
  </div>
  {@render brackets(rangesAfter(outcome, before), 'below')}
  <p class="title">Writes after recovery</p>
</div>

<style>
.rows {
  --write: 4rem;
  --arrows: 1.75rem;
}

.title {
  margin: 0;
  font-weight: 600;
}

.row {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  column-gap: var(--space-1);
}

.write {
  display: grid;
  place-content: center;
  justify-items: center;
  height: var(--write);
  overflow: hidden;
  line-height: 1.2;
  white-space: nowrap;
}

.write b {
  font-size: 1.125rem;
}

.write:not([data-concept]) {
  border: 1px dotted var(--line-strong);
  color: var(--ink-soft);
}

.text {
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.slot {
  position: relative;
  height: var(--write);
}

.copy {
  position: absolute;
  inset: 0;
  opacity: 0;
  transform: translateY(calc(-1 * (var(--write) + var(--arrows))));
}

.copy[data-kept] {
  opacity: 1;
  transform: none;
}

.arrows {
  height: var(--arrows);
  font-size: 1.25rem;
  line-height: var(--arrows);
  text-align: center;
  color: var(--ink-soft);
}

.arrows [data-kept] {
  color: var(--c-durable);
}

.brackets {
  height: 1.75rem;
  font-size: var(--text-label);
  font-weight: 600;
}

.brackets > span {
  position: relative;
  display: flex;
  justify-content: center;
  white-space: nowrap;
  color: var(--c-durable);
}

.brackets > span::after {
  position: absolute;
  inset: auto 0 3px;
  height: 5px;
  content: '';
  border: var(--stroke) solid;
  border-bottom: 0;
}

.brackets[data-side='below'] > span {
  align-items: end;
}

.brackets[data-side='below'] > span::after {
  inset: 3px 0 auto;
  scale: 1 -1;
}

.brackets > [data-kind='volatile'] {
  color: var(--c-volatile);
}

.brackets > [data-kind='lost'] {
  color: var(--c-lost);
}

.short,
[data-single]:not([data-kind='volatile']) .long {
  display: none;
}

[data-single]:not([data-kind='volatile']) .short {
  display: inline;
}

@container figure (width < 48rem) {
  .rows {
    --write: 2.5rem;
    --arrows: 1.5rem;
  }

  .text,
  .brackets > :not([data-wide]) .long {
    display: none;
  }

  .brackets {
    font-size: var(--text-min);
  }

  .brackets > :not([data-wide]) .short {
    display: inline;
  }
}
</style>
