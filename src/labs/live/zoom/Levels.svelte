<script lang="ts">
// Shows the innermost open level below the cluster, with a breadcrumb that leads back out.
//
//     Cluster > Transaction > S2 > 000012.wal
import { onMount, tick, untrack } from 'svelte';
import { letterOf } from '../../../kit/draw/nodes.ts';
import BytesLevel from './BytesLevel.svelte';
import type { Instant, ZoomPath } from './instant.ts';
import JourneyLevel from './JourneyLevel.svelte';
import RaftLevel from './RaftLevel.svelte';
import StoreLevel from './StoreLevel.svelte';

interface Props {
  run: Instant;
  revision: unknown;
  start: ZoomPath;
  onclose: () => void;
}
let { run, revision, start, onclose }: Props = $props();

/** While the run plays, the disks are read at this interval instead of on every frame. */
const REFRESH_MS = 200;

const capture = ({ machine, state, entries }: Instant): Instant => ({ machine, state, entries });

let path = $state.raw(untrack(() => start));
let instant = $state.raw(untrack(() => capture(run)));
let root: HTMLElement;
let timer: ReturnType<typeof setTimeout> | undefined;

const crumbs = $derived.by(() => {
  const { transaction, node, place } = path;
  return [
    ...(transaction ? [{ label: 'Transaction', path: { transaction } }] : []),
    ...(node === undefined ? [] : [{ label: letterOf(node), path: { transaction, node } }]),
    ...(place ? [{ label: place.file, path }] : []),
  ];
});

$effect(() => {
  void [run, revision];
  timer ??= setTimeout(() => {
    timer = undefined;
    instant = capture(run);
  }, REFRESH_MS);
});

onMount(() => {
  focusLevel();
  return () => clearTimeout(timer);
});

function focusLevel(): void {
  root.querySelector<HTMLElement>('[aria-current="location"]')?.focus();
}

/** The pressed control disappears when the level changes, so the focus moves to the breadcrumb. */
async function open(to: ZoomPath): Promise<void> {
  const depth = crumbs.map(({ label }) => label).join();
  instant = capture(run);
  path = to;
  await tick();
  if (crumbs.map(({ label }) => label).join() !== depth) focusLevel();
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  event.preventDefault();
  event.stopPropagation();
  const outer = crumbs.at(-2);
  if (outer) void open(outer.path);
  else onclose();
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Escape bubbles up from the controls) -->
<section class="zoom" aria-label="Zoom" tabindex="-1" bind:this={root} {onkeydown}>
  <nav aria-label="Zoom level">
    <ol>
      <li><button type="button" onclick={onclose}>Cluster</button></li>
      {#each crumbs as crumb, index (index)}
        <li>
          {#if index === crumbs.length - 1}
            <b aria-current="location" tabindex="-1">{crumb.label}</b>
          {:else}
            <button type="button" onclick={() => open(crumb.path)}>{crumb.label}</button>
          {/if}
        </li>
      {/each}
    </ol>
  </nav>
  {#if path.node !== undefined && path.place}
    <BytesLevel
      {instant}
      node={path.node}
      place={path.place}
      onmove={(place) => open({ ...path, place })}
    />
  {:else if path.node !== undefined && instant.machine.nodes.coordinators.includes(path.node)}
    <RaftLevel {instant} node={path.node} followed={path.transaction} onopen={open} />
  {:else if path.node !== undefined}
    <StoreLevel {instant} node={path.node} followed={path.transaction} onopen={open} />
  {:else if path.transaction}
    <JourneyLevel {instant} followed={path.transaction} onopen={open} />
  {/if}
</section>

<style>
.zoom {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  outline: none;
  font-size: var(--text-ui);
  line-height: 1.35;
}

.zoom :global(p) {
  margin: 0;
}

/* The sentence that summarizes a level. */
.zoom :global(.zoom-summary) {
  font-size: var(--text-ui);
}

/* The label of one part of a level: a link to its chapter, and a note. */
.zoom :global(.zoom-label) {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--space-2);
  margin-block-end: var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.zoom :global(.zoom-note) {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

/* Marks the data of the transaction that the reader follows. */
.zoom :global([data-followed]) {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

ol {
  display: flex;
  flex-wrap: wrap;
  margin: calc(-1 * var(--space-2)) 0 calc(-1 * var(--space-2)) -0.4em;
  padding: 0;
  list-style: none;
}

li {
  display: flex;
  align-items: center;
  min-height: var(--target);
  margin: 0;
}

li + li::before {
  width: 0.4em;
  height: 0.4em;
  margin-inline-end: 0.2em;
  border: solid var(--ink-soft);
  border-width: 1.5px 1.5px 0 0;
  rotate: 45deg;
  content: '';
}

b {
  padding-inline: 0.4em;
  outline-offset: -1px;
}

button {
  min-width: var(--target);
  min-height: var(--target);
  padding: 0 0.4em;
  background: none;
  border: 0;
  font: inherit;
  font-weight: 600;
  text-decoration: underline;
  text-underline-offset: 0.2em;
  color: var(--accent);
  cursor: pointer;
}
</style>
