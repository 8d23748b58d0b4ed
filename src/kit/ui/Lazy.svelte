<script lang="ts" module>
const preloaded = new WeakMap<object, unknown>();

/** Lets a `Lazy` with the same `load` render without a placeholder. That `Lazy` reports a failure. */
export async function preload(load: () => Promise<{ readonly default: unknown }>): Promise<void> {
  preloaded.set(load, (await load().catch(() => undefined))?.default);
}
</script>

<script lang="ts" generics="P extends object">
// Loads a component on first render, so the content of a tab costs nothing until the tab is opened.
// The stage keeps its height while loading.
//
//     <Lazy load={() => import('../draw/HexGrid.svelte')} props={{ bytes, label }} />
import { type Component, getContext, onMount, untrack } from 'svelte';

interface Props {
  load: () => Promise<{ readonly default: Component<P> }>;
  props: P;
}
let { load, props }: Props = $props();

let Loaded = $state.raw(untrack(() => preloaded.get(load) as Component<P> | undefined));
let failed = $state(false);
const onload = getContext<(() => void) | undefined>('lazy-load');

onMount(fetchCode);

async function fetchCode(): Promise<void> {
  failed = false;
  try {
    Loaded = (await load()).default;
    onload?.();
  } catch {
    failed = true;
  }
}
</script>

{#if Loaded}
  <Loaded {...props} />
{:else if failed}
  <p role="alert">
    This view failed to load. Check your connection. <button
      class="action"
      type="button"
      onclick={fetchCode}
    >
      Try again
    </button>
  </p>
{:else}
  <p role="status" data-lazy>Loading this view.</p>
{/if}
