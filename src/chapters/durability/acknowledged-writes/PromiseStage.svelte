<script lang="ts">
// The stage of the acknowledged-writes figure: the client's view of each order above, and the state
// of its log record below.
import type { Recorded } from '../../../kit/engine.ts';
import { currentWrite, layoutPromises } from './layout.ts';
import type { PromiseEvent, PromiseState } from './projection.ts';
import RecordLanes from './RecordLanes.svelte';
import { WRITES_MAX } from './scenario.ts';

interface Props {
  state: PromiseState;
  entry: Recorded<PromiseEvent> | undefined;
}
let { state, entry }: Props = $props();

const layout = $derived(layoutPromises(state.store, WRITES_MAX));
const current = $derived(currentWrite(state.store, entry));
</script>

<div class="promises" style:--columns={WRITES_MAX}>
  <p class="row-name" style:grid-area="client">request</p>
  <ol class="orders" aria-label="Orders and the store’s responses">
    {#each layout.columns as column (column.write)}
      <li data-current={column.write === current ? '' : undefined}>
        <span class="order">order {column.write}</span>
        <span class="sync"><span>{'sync '}</span>{column.sync}</span>
        <span class="sr-only">, response: </span>
        <span
          class="shape told"
          data-concept={column.toldConcept}
          data-told={column.told}
          data-verdict={column.verdict}
        >
          {column.told === 'waiting' ? '…' : column.told}
        </span>
        <span class="sr-only">
          {column.verdict ? `, after the restart: ${column.verdict}` : ''}
        </span>
      </li>
    {:else}
      <li class="none">nothing yet</li>
    {/each}
  </ol>
  <p class="row-name told-name" style:grid-area="told">response</p>

  <p class="row-name" style:grid-area="cache">page cache</p>
  <p class="row-name disk-name" style:grid-area="disk">
    <span>{state.lies ? 'disk (lying)' : 'disk'}</span>
    <span class="count"><b>{layout.watermark.label} B</b> durable</span>
  </p>
  <RecordLanes {layout} {current} isOff={state.store.phase === 'off'} lies={state.lies} />

  <p class="row-name" style:grid-area="after">after the restart</p>
  <div class="verdicts" aria-hidden="true">
    {#each layout.columns as column (column.write)}
      {#if column.verdict}
        <span
          class="shape verdict-box"
          data-concept={column.verdictConcept}
          data-verdict={column.verdict}
        >
          <span>{column.verdict}</span>
        </span>
      {:else}
        <span class="unknown">?</span>
      {/if}
    {/each}
  </div>
  {#if state.store.phase === 'refused'}
    <p class="refusal">The store refuses to open: <code>{state.store.refusal?.code}</code></p>
  {/if}
</div>

<style>
.promises {
  --lane: 2.75rem;
  --gap: 0.75rem;
  display: grid;
  grid-template:
    'client orders' auto
    'told orders' auto
    '. .' var(--space-4)
    'cache strip' var(--lane)
    'disk strip' calc(var(--gap) + var(--lane))
    '. scale' 1.6rem
    'after verdicts' 2.25rem
    'refusal refusal' auto
    / 7.5rem 1fr;
}

.promises p {
  margin: 0;
}

.row-name {
  align-self: end;
  height: var(--lane);
  padding-inline-end: var(--space-3);
  font-size: var(--text-label);
  line-height: var(--lane);
  color: var(--ink-soft);
}

.disk-name {
  display: grid;
  align-content: center;
  line-height: 1.4;
}

.count {
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.count b {
  font-weight: 600;
  color: var(--c-durable);
}

.row-name[style*='client'],
.told-name,
.row-name[style*='after'] {
  height: auto;
  line-height: 2rem;
}

.orders,
.verdicts {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  margin: 0;
  padding: 0;
  list-style: none;
}

.orders {
  grid-area: orders;
}

.orders li {
  display: grid;
  grid-template: auto auto 2rem / minmax(0, 1fr);
  margin: 0;
  padding-inline: 3px;
  font-size: var(--text-label);
  line-height: 1.4;
}

.orders li[data-current] .order {
  color: var(--c-current);
}

.order {
  font-weight: 600;
  white-space: nowrap;
}

.sync {
  padding-block-end: var(--space-1);
  font-family: var(--font-mono);
  color: var(--ink-soft);
  white-space: nowrap;
}

.none {
  grid-column: 1 / -1;
  align-self: center;
  color: var(--ink-soft);
}

.told,
.verdict-box {
  display: grid;
  place-items: center;
  min-width: 0;
  overflow: hidden;
  font-weight: 600;
  white-space: nowrap;
}

.told:not([data-concept]) {
  border-color: var(--line);
  border-style: dotted;
  font-weight: 400;
  color: var(--ink-soft);
}

.told[data-told='error'] {
  border: var(--stroke) solid var(--c-corrupt);
  font-weight: 600;
  color: var(--c-corrupt);
}

/* A broken promise has a torn bottom edge, in addition to its text label. */
.told[data-verdict='broken'] {
  clip-path: polygon(
    0 0,
    100% 0,
    100% 92%,
    92% 72%,
    81% 98%,
    70% 76%,
    58% 100%,
    46% 74%,
    33% 96%,
    22% 72%,
    10% 100%,
    0 78%
  );
  padding-block-end: 6px;
}

.verdicts {
  grid-area: verdicts;
  align-self: center;
  font-size: var(--text-label);
}

.verdict-box {
  height: 1.75rem;
  margin-inline: 3px;
}

.verdict-box:not([data-concept]) {
  border-color: transparent;
  font-weight: 400;
  color: var(--ink-soft);
}

.verdict-box[data-verdict='lost'] > span {
  padding-inline: 0.35em;
  background: var(--surface);
}

.verdict-box[data-verdict='broken'] {
  font-weight: 700;
  color: var(--c-corrupt);
}

.unknown {
  text-align: center;
  line-height: 1.75rem;
  color: var(--ink-soft);
}

.refusal {
  grid-area: refusal;
  font-size: var(--text-label);
  color: var(--c-corrupt);
}

@container figure (width < 40rem) {
  .promises {
    --gap: 2rem; /* one line of text plus the tip of the watermark */
    grid-template:
      'orders' auto
      'cache' 1.5rem
      'strip' calc(2 * var(--lane) + var(--gap))
      'scale' 1.6rem
      'after' 1.5rem
      'verdicts' 2rem
      'refusal' auto
      / 1fr;
  }
  .row-name {
    height: auto;
    line-height: 1.5;
  }
  .row-name[style*='client'],
  .told-name {
    display: none;
  }
  .row-name[style*='disk'] {
    z-index: 1;
    grid-area: strip !important;
    align-self: start;
    padding-block-start: calc(var(--lane) + 1px);
    pointer-events: none;
  }
  .row-name[style*='after'] {
    line-height: 1.5;
  }
  .orders li,
  .verdicts {
    font-size: var(--text-min);
  }
  .orders li {
    padding-inline: 1.5px;
  }
  .sync {
    font-family: var(--font-ui);
  }
  .sync span {
    display: none;
  }
  .disk-name {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
  }
}
</style>
