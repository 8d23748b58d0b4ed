<script lang="ts">
// The cluster map with one server opened, one transaction followed, or both. A breadcrumb leads back
// out through the open levels:
//
//     Cluster > Ann pays Eve $3 > S2 > 000012.wal

import { onMount, tick, untrack } from 'svelte';
import type { LivePlayer } from '../../../kit/play/live-player.svelte.ts';
import { accountName } from '../../../kit/text/names.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import LinkButton from '../../../kit/ui/LinkButton.svelte';
import ClusterMap from '../../../systems/database/draw/ClusterMap.svelte';
import { moneyIn, type TransactionView } from '../../../systems/database/state.ts';
import type { DatabaseSource } from '../run/database-source.svelte.ts';
import { unusedSpares } from '../view/faults.ts';
import BytesLevel from './BytesLevel.svelte';
import type { Instant, ZoomPath } from './instant.ts';
import JourneyLevel from './JourneyLevel.svelte';
import { holdersOf, journeyOf, transferOf } from './journey.ts';
import OpenedServer from './OpenedServer.svelte';
import RaftLevel from './RaftLevel.svelte';
import StoreLevel from './StoreLevel.svelte';
import { newestStored, trailOf } from './trail.ts';
import { isSameTransaction } from './writes.ts';

interface Props {
  player: LivePlayer<DatabaseSource>;
  /** An empty path follows the newest transfer that a storage server has applied. */
  start: ZoomPath;
  /** Set for reduced motion. */
  isStill: boolean;
  onclose: () => void;
}
let { player, start, isStill, onclose }: Props = $props();

/** While the run plays, the disks are read at this interval instead of on every frame. */
const REFRESH_MS = 200;
/** Below this width, the map is above the open level instead of beside it. */
const STACKED_PX = 736;

const capture = ({ world, state, entries }: Instant): Instant => ({ world, state, entries });

let instant = $state.raw(untrack(() => capture(player.source.run)));
let path: ZoomPath = $state.raw(
  untrack(() =>
    (start.node ?? start.transaction) ? start : { transaction: newestStored(instant) },
  ),
);
/** The step that the reader has selected. Without one, the view keeps up with the transaction. */
let chosen: string | undefined = $state();
let widthPx = $state(STACKED_PX);
let root: HTMLElement;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The state lists only recent transactions, so the followed one is kept here once it has ended. */
let ended: TransactionView | undefined;

const { frame } = $derived(player);
const { transaction: followed, node, place } = $derived(path);
const trail = $derived.by(() => {
  const recent = instant.state.transactions;
  const isOlder = (ended?.beganAtTicks ?? 0) < (recent[0]?.beganAtTicks ?? 0);
  const known = isOlder && ended ? [...recent, ended] : recent;
  const transaction = known.find((one) => isSameTransaction(one, followed));
  if (transaction && transaction.outcome !== 'open') ended = transaction;
  return transaction && trailOf(instant, transaction);
});
const transfer = $derived(
  trail && (transferOf(trail) ?? frame.transfers.find((one) => isSameTransaction(one, followed))),
);
const names = $derived(transfer ? [transfer.from, transfer.to].map(accountName) : []);
const steps = $derived(trail ? journeyOf(trail, instant.state) : []);
const step = $derived(
  steps.find(({ title }) => title === chosen) ??
    steps.findLast(({ status }) => status !== 'pending') ??
    steps[0],
);
const highlight = $derived({
  transaction: trail?.transaction,
  keys: Object.keys(frame.state.accounts).filter((key) => names.includes(accountName(key))),
  marks: (node === undefined ? step?.marks : trail && holdersOf(trail, instant.state)) ?? [],
});
const storage = $derived.by(() => {
  const unused = unusedSpares(frame.state, player.source.run.setup);
  return frame.state.storage.map((one) => one.node).filter((id) => !unused.includes(id));
});

const headline = $derived(transfer ? `${names.join(' pays ')} $${transfer.amount}` : 'Transaction');
const crumbs = $derived([
  ...(followed ? [{ label: headline, path: { transaction: followed } }] : []),
  ...(node === undefined ? [] : [{ label: letterOf(node), path: { transaction: followed, node } }]),
  ...(place ? [{ label: place.file, path }] : []),
]);

$effect(() => {
  void player.source.run.revision;
  timer ??= setTimeout(() => {
    timer = undefined;
    instant = capture(player.source.run);
  }, REFRESH_MS);
});

onMount(() => {
  resetStep();
  focusLevel();
  return () => clearTimeout(timer);
});

/** A finished transaction opens on its first step. */
function resetStep(): void {
  chosen = steps.at(-1)?.status === 'pending' ? undefined : steps[0]?.title;
}

function focusLevel(): void {
  if (root.clientWidth < STACKED_PX) root.scrollIntoView({ block: 'start', behavior: 'instant' });
  root.querySelector<HTMLElement>('[aria-current="location"]')?.focus();
}

/** If the pressed control disappears with its level, the focus moves to the breadcrumb. */
async function open(to: ZoomPath): Promise<void> {
  const isSame = isSameTransaction(to.transaction, followed);
  instant = capture(player.source.run);
  path = to;
  if (!isSame) resetStep();
  await tick();
  if (!root.contains(document.activeElement)) focusLevel();
}

/** Pressing the open server closes it. */
function onselect(pressed: number): void {
  if (pressed === node && !followed) onclose();
  else void open({ transaction: followed, node: pressed === node ? undefined : pressed });
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  event.preventDefault();
  event.stopPropagation();
  const outer = crumbs.at(-2);
  if (outer) void open(outer.path).then(focusLevel);
  else onclose();
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Escape bubbles up from the controls) -->
<section
  class={['zoom', { stacked: widthPx < STACKED_PX, opened: node !== undefined }]}
  aria-label="Zoom"
  tabindex="-1"
  bind:this={root}
  bind:clientWidth={widthPx}
  {onkeydown}
>
  <header class="ui-spread">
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
    <p class="total ui-note">Total balance <b>${moneyIn(frame.state) ?? 0}</b></p>
  </header>
  <ClusterMap
    state={frame.state}
    nowTicks={frame.atTicks}
    transfers={transfer ? [transfer, ...frame.transfers] : frame.transfers}
    hidesFaults={player.source.run.setup.hidesFaults ?? false}
    reusesElements={player.playing}
    isCompact={widthPx < STACKED_PX}
    selected={node}
    onfollow={(transaction) => open({ transaction, node })}
    {storage}
    {highlight}
    {isStill}
    {onselect}
  />
  {#if node === undefined}
    <JourneyLevel
      {player}
      {instant}
      {trail}
      {steps}
      {step}
      onopen={open}
      onstep={(title) => (chosen = title)}
    />
  {:else}
    {#key node}
      <OpenedServer state={frame.state} {node} {isStill}>
        {#if place}
          <BytesLevel
            {instant}
            {node}
            {place}
            {followed}
            onmove={(to) => open({ ...path, place: to })}
          />
        {:else if instant.world.nodes.coordinators.includes(node)}
          <RaftLevel {instant} {node} {followed} onopen={open} />
        {:else}
          <StoreLevel {instant} {node} {followed} onopen={open} />
        {/if}
      </OpenedServer>
    {/key}
  {/if}
</section>

<style>
.zoom {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr) 16rem;
  gap: var(--space-3) var(--space-6);
  align-items: start;
  isolation: isolate;
  outline: none;
  line-height: 1.35;
}

.opened {
  grid-template-columns: 20rem minmax(0, 1fr);
  column-gap: var(--space-8);
}

.stacked {
  grid-template-columns: minmax(0, 1fr);
  row-gap: var(--space-6);
}

/* Marks the data of the transaction that the reader follows. */
.zoom :global([data-followed]) {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.zoom :global(.action) {
  flex-shrink: 0;
  padding-inline: var(--space-2);
  font-size: var(--text-label);
}

header {
  grid-column: 1 / -1;
  margin-block: calc(-1 * var(--space-2));
}

.stacked header {
  flex-direction: column-reverse;
  margin-block-end: calc(-1 * var(--space-6));
}

.stacked .total {
  align-self: center;
  margin-block-end: calc(-1 * var(--space-2));
}

.total b {
  margin-inline-start: var(--space-1);
  font-size: 1.5rem;
  color: var(--ink);
}

ol {
  font-weight: 600;
}

.stacked :is(ol, li) {
  --gap: 0 var(--space-1);
  font-size: var(--text-label);
}

li :global(button) {
  min-width: var(--target);
}

li + li::before {
  content: '›' / '';
  color: var(--ink-soft);
}
</style>
