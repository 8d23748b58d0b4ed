<script lang="ts">
// Shows the innermost open level below the cluster, with a breadcrumb that leads back out.
//
//     Cluster > Transaction > S2 > 000012.wal

import { onMount, tick, untrack } from 'svelte';
import { letterOf } from '../../../kit/draw/nodes.ts';
import LinkButton from '../../../kit/ui/LinkButton.svelte';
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
<section class="zoom ui-stack" aria-label="Zoom" tabindex="-1" bind:this={root} {onkeydown}>
  <nav aria-label="Zoom level">
    <ol class="ui-row">
      <li class="ui-row"><LinkButton onclick={onclose}>Cluster</LinkButton></li>
      {#each crumbs as crumb, index (index)}
        <li class="ui-row">
          {#if index === crumbs.length - 1}
            <b aria-current="location" tabindex="-1">{crumb.label}</b>
          {:else}
            <LinkButton onclick={() => open(crumb.path)}>{crumb.label}</LinkButton>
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
  outline: none;
  line-height: 1.35;
}

/* Marks the data of the transaction that the reader follows. */
.zoom :global([data-followed]) {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.zoom :global(.action) {
  padding-inline: var(--space-2);
  font-size: var(--text-label);
}

ol {
  margin-block: calc(-1 * var(--space-2));
  font-weight: 600;
}

li :global(button) {
  min-width: var(--target);
}

li + li::before {
  content: '›' / '';
  color: var(--ink-soft);
}
</style>
