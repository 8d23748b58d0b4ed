<script lang="ts">
// The key axis. An invisible slider covers it, so the key's card can be dragged or moved by keyboard.
import Card from '../../../systems/store/draw/map/Card.svelte';
import { ORDERS, orderKey } from '../../../systems/store/reads/world.ts';
import { orderAt } from './layout.ts';

let { key, ondrag }: { key: string; ondrag: ((key: string) => void) | undefined } = $props();
</script>

<div class="ui-label" style:text-align={orderAt(key) < ORDERS / 2 ? 'end' : 'start'}>
  {#if ondrag}
    <span class="ui-note" style:line-height="1.5rem">← drag →</span>
    <input
      type="range"
      aria-label="Key on the axis"
      aria-valuetext={key}
      max={ORDERS - 1}
      value={orderAt(key)}
      onkeydown={(event) => event.stopPropagation()}
      oninput={({ currentTarget }) => ondrag(orderKey(currentTarget.valueAsNumber))}
    />
  {/if}
  <Card entry={{ key }} part="stop:axis" inert />
</div>

<style>
div {
  inset: -1.5rem 0 calc(100% + 1px) var(--gutter);
  border-block-end: 2px solid var(--ink);
}

div:has(:focus-visible) {
  outline: 2px solid var(--ink);
}

input {
  position: absolute;
  inset: -0.75rem 0;
  width: 100%;
  height: var(--target);
  opacity: 0;
  appearance: none;
  cursor: ew-resize;
}

/* A touch must begin on the thumb in some browsers, so the thumb is as large as the card. */
input::-webkit-slider-thumb {
  width: var(--card-width);
  height: var(--target);
  appearance: none;
}

div :global(.entry) {
  position: absolute;
  inset: auto auto 0 var(--x);
  width: var(--card-width);
  translate: calc(-1 * var(--x));
  pointer-events: none;
}
</style>
