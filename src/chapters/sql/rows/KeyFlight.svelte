<script lang="ts">
// A key that travels through a series of places, and spends the same time between any two.
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { Route } from './routes.ts';

let { route, progress }: { route: Route; progress: number } = $props();

const { label, stops } = $derived(route);
const position = $derived(progress * (stops.length - 1));
const nth = $derived(Math.floor(position));
</script>

<span
  class="ui-center"
  aria-hidden="true"
  {@attach travel(() => position - nth, { from: stops[nth], to: stops[nth + 1] })}
>
  <b class="flight shape" data-concept="volatile">{label}</b>
</span>

<style>
/* In a narrow figure, two lines fit the gap between the lists. */
b {
  --m: var(--c-volatile);
  width: max-content;
  max-width: 8.5cqw;
  outline: 2px solid var(--highlight);
  font: 700 var(--text-min) / 1.25 var(--font-mono);
  text-align: center;
}

b:global([data-folded]) {
  opacity: 0.45;
}
</style>
