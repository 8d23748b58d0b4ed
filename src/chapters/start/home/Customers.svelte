<script lang="ts">
// The customer list of the hero figure: each order, its acknowledgment and whether it survived a
// crash.

import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import { type CrashState, newestOrder, type OrderState } from './projection.ts';
import { ORDERS } from './scenario.ts';

interface Props {
  state: CrashState;
  event: StoreFigureEvent | undefined;
  order: { unavailable: string | undefined; press: () => void };
}
let { state, event, order }: Props = $props();

const ANSWERS = { waiting: 'waiting', confirmed: 'confirmed', none: 'no reply' } as const;

const current = $derived(
  event?.type === 'client.write' || event?.type === 'store.write.acknowledge'
    ? newestOrder(state)
    : undefined,
);
/** True after recovery, when acknowledgments can be compared with the recovered data. */
const judged = $derived(state.cuts > 0 && state.phase === 'running');

function fate({ inMemory, answer }: OrderState): string {
  if (inMemory) return 'kept';
  return answer === 'confirmed' ? 'BROKEN PROMISE' : 'lost';
}
</script>

<section class="customers" aria-label="Customers">
  <p class="label"><b>Customers</b></p>
  <ol>
    {#each ORDERS as _, index (index)}
      {@const row = state.orders[index]}
      <li
        data-answer={row?.answer}
        data-current={row && row === current ? '' : undefined}
        aria-hidden={row === undefined}
      >
        {#if row}
          <span class="who">{row.number}</span>
          <span class="answer">{ANSWERS[row.answer]}</span>
          {#if judged}<span class="fate" data-kept={row.inMemory}>{fate(row)}</span>{/if}
        {/if}
      </li>
    {/each}
  </ol>
  <button
    class="action"
    type="button"
    disabled={order.unavailable !== undefined}
    title={order.unavailable}
    onclick={order.press}
  >
    Send an order
  </button>
</section>

<style>
.customers {
  display: grid;
  grid-template-rows: auto 1fr auto;
  padding-inline-end: var(--space-6);
}

.label {
  margin: 0;
  line-height: 1.75rem;
}

ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: 1.5rem 6.25rem 1fr;
  align-items: center;
  height: 1.875rem;
  margin: 0;
  padding-inline: var(--space-1);
  border-bottom: 1px solid var(--line);
  white-space: nowrap;
}

li[data-current] {
  outline: 2.5px solid var(--c-current);
  outline-offset: -1px;
  background: var(--accent-wash);
}

.who {
  font-family: var(--font-mono);
  font-weight: 600;
}

/* A confirmed order has a filled square, and an unconfirmed order an empty one. */
.answer::before {
  display: inline-block;
  width: 0.62em;
  height: 0.62em;
  margin-inline-end: 0.45em;
  border: 1.5px solid var(--ink-soft);
  border-radius: 50%;
  content: '';
}

[data-answer='confirmed'] .answer {
  font-weight: 600;
}

[data-answer='confirmed'] .answer::before {
  background: var(--ink);
  border-color: var(--ink);
  border-radius: 0;
}

[data-answer='none'] .answer,
[data-answer='waiting'] .answer {
  color: var(--ink-soft);
}

[data-answer='waiting'] .answer::before {
  border-style: dotted;
}

.fate {
  color: var(--c-lost);
}

.fate[data-kept='true'] {
  font-weight: 600;
  color: var(--c-durable);
}

.action {
  justify-self: start;
  margin-top: var(--space-3);
}

@container figure (width < 52rem) {
  .customers {
    padding: 0;
  }

  ol {
    display: grid;
    grid-template: repeat(4, auto) / 1fr 1fr;
    grid-auto-flow: column;
    column-gap: var(--space-4);
  }

  li {
    grid-template-columns: 1rem 5.25rem 1fr;
    height: 1.75rem;
    padding: 0;
    font-size: var(--text-label);
  }

  li[data-current] {
    outline-offset: 2px;
  }

  .action {
    width: 100%;
    justify-content: center;
  }
}
</style>
