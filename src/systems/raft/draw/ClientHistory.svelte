<script lang="ts">
// Draws a lane for each client, with a bar from each operation's call to its response.
//
//     <ClientHistory picture={liveHistory(state.operations, state.clients, nowTicks, 500_000)} />
import { cssPercent } from '../../../kit/text/format.ts';
import { barText, type HistoryShape, isFlushRight, layoutBars } from './client-history.ts';

let { picture }: { picture: HistoryShape } = $props();

let widthPx = $state(0);

const NAME_PX = 32;
const boxes = $derived(layoutBars(picture, widthPx > 0 ? widthPx - NAME_PX : undefined));
</script>

<div class="history" bind:clientWidth={widthPx}>
  {#each picture.lanes as name, lane (name)}
    <div class="client">
      <p class="name ui-mono">{name}</p>
      <ul class="lane" aria-label="Client {name}">
        {#each boxes.filter(({ bar }) => bar.lane === lane) as { bar, left, width, label } (bar.id)}
          <li
            data-part="operation-{bar.id}"
            data-outcome={bar.outcome}
            data-open={bar.toTicks === undefined ? '' : undefined}
            style:left={cssPercent(left)}
            style:width={cssPercent(width)}
            title={barText(bar)}
          >
            <span class="sr-only">{barText(bar)}</span>
            {#if label !== 'none'}
              <span
                class="label ui-label"
                data-end={isFlushRight(left) ? '' : undefined}
                data-high={label === 'high' ? '' : undefined}
                aria-hidden="true"
              >
                {bar.label}
              </span>
            {/if}
          </li>
        {/each}
      </ul>
    </div>
  {/each}
  <p class="axis">
    <span>{(picture.fromTicks / 1000).toFixed(0)} ms</span><span>
      {(picture.toTicks / 1000).toFixed(0)} ms
    </span>
  </p>
</div>

<style>
.history {
  font-size: var(--text-min);
}

.client {
  display: grid;
  grid-template-columns: 2rem 1fr;
  align-items: center;
  border-block-end: 1px solid var(--line);
}

.name {
  display: grid;
  place-items: center;
  width: 1.6rem;
  height: 1.6rem;
  border: var(--stroke) solid var(--ink);
  font-weight: 700;
}

.lane {
  position: relative;
  height: 4.2rem;
  overflow: hidden;
}

li {
  position: absolute;
  inset-block-end: 0.85rem;
  height: 1.2rem;
  background: color-mix(in srgb, var(--s-committed) 22%, var(--surface));
  border: var(--stroke) solid var(--s-committed);
}

li[data-outcome='failed'] {
  background: var(--surface);
  border-color: var(--c-lost);
}

li:is([data-outcome='unknown'], [data-open]) {
  background: repeating-linear-gradient(-45deg, var(--x-intent) 0 1.5px, var(--surface) 1.5px 6px);
  border-color: var(--x-intent);
  border-style: dashed;
}

li[data-open] {
  border-inline-end: 0;
}

.label {
  inset-block-end: calc(100% + 2px);
  inset-inline-start: 0;
  font-family: var(--font-mono);
  line-height: 1.4;
}

.label[data-high] {
  inset-block-end: calc(100% + 1.1rem);
}

.label[data-end] {
  inset-inline: auto 0;
}

.axis {
  display: flex;
  justify-content: space-between;
  padding: var(--space-1) 0 0 2rem;
  font-family: var(--font-mono);
  color: var(--ink-soft);
}
</style>
