<script lang="ts">
// One transaction's steps through the layers. Each server that took part opens its own level.

import { letterOf } from '../../../kit/draw/nodes.ts';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import type { TransactionName, TransactionView } from '../../../kit/worlds/database/state.ts';
import ChapterLink from './ChapterLink.svelte';
import type { Instant, ZoomPath } from './instant.ts';
import { headlineOf, journeyOf } from './journey.ts';
import { trailOf } from './trail.ts';
import { isSameTransaction } from './writes.ts';

interface Props {
  instant: Instant;
  followed: TransactionName;
  onopen: (path: ZoomPath) => void;
}
let { instant, followed, onopen }: Props = $props();

const SPOKEN = { done: '', pending: 'Pending. ', aborted: '' } as const;

/** The state lists only recent transactions, so the followed one is kept here once it has ended. */
let ended: TransactionView | undefined;

const recent = $derived(instant.state.transactions);
const at = $derived(recent.findIndex((one) => isSameTransaction(one, followed)));
const trail = $derived.by(() => {
  const isOlder = (ended?.beganAtTicks ?? 0) < (recent[0]?.beganAtTicks ?? 0);
  const transaction =
    recent[at] ?? (isOlder && isSameTransaction(ended, followed) ? ended : undefined);
  if (transaction && transaction.outcome !== 'open') ended = transaction;
  return transaction && trailOf(instant, transaction);
});
const earlier = $derived(recent[at - 1]);
const later = $derived(at < 0 ? recent.at(-1) : recent[at + 1]);
</script>

{#snippet other(label: string, transaction: TransactionName | undefined)}
  <LiveButton
    aria-label="{label} transaction"
    isAvailable={transaction !== undefined}
    onpress={() => onopen({ transaction })}
  >
    {label}
  </LiveButton>
{/snippet}

<div class="ui-field">
  <p class="headline">
    <b aria-live="polite">{trail ? headlineOf(trail) : 'No such transaction'}</b>
    <span class="ui-note">Select a server to zoom in.</span>
  </p>
  {@render other('Earlier', earlier)}
  {@render other('Later', later)}
</div>
{#if trail}
  <ol aria-label="Steps of the transaction">
    {#each journeyOf(trail, instant.state) as { title, chapter, status, text, links } (title)}
      <li data-status={status}>
        <p>
          <ChapterLink {chapter} text={title} /> <span class="sr-only">{SPOKEN[status]}</span>{text}
        </p>
        {#if links.length > 0}
          <div class="links ui-row">
            {#each links as { node, label, concept, place }, index (index)}
              <button
                class="action"
                type="button"
                onclick={() => onopen({ transaction: followed, node, place })}
              >
                <b>{letterOf(node)}</b>
                <span class="shape" data-concept={concept ?? 'aborted'}>{label}</span>
                {#if concept === 'volatile' && label !== 'not synced'}<span class="sr-only">
                    not synced
                  </span>{/if}
              </button>
            {/each}
          </div>
        {/if}
      </li>
    {/each}
  </ol>
{:else}
  <p class="ui-note">At this instant, the transaction has not begun or is too old to follow.</p>
{/if}

<style>
.headline {
  display: grid;
  flex: 1;
  font-size: var(--text-prose);
  line-height: 1.2;
}

/* The steps hang on a line, which is solid as far as the transaction has come. */
li {
  position: relative;
  margin: 0 0 0 6px;
  padding: 0 0 var(--space-2) var(--space-4);
  border-inline-start: 2px solid var(--s-committed);
  font-size: var(--text-label);
}

li:has(+ [data-status='pending']) {
  border-inline-start: 2px dashed var(--line-strong);
}

li:last-child {
  border-color: transparent;
}

li::before {
  position: absolute;
  inset: 0 auto auto -8px;
  box-sizing: border-box;
  width: 14px;
  height: 14px;
  background: var(--s-committed);
  border-radius: 50%;
  content: '';
}

li p {
  translate: 0 -3px;
}

li :global(a) {
  margin-inline-end: var(--space-1);
}

li[data-status='pending'] {
  color: var(--ink-soft);
}

li[data-status='pending']::before {
  background: var(--surface);
  border: 2px solid var(--line-strong);
}

li[data-status='aborted']::before {
  background: var(--surface);
  font: 700 1.5rem / 14px var(--font-ui);
  color: var(--wrong);
  content: '×' / '';
}

.links {
  --gap: var(--space-1);
}

.action {
  border-color: var(--line-strong);
}

.links .shape {
  padding: 0.1em 0.4em;
  font-weight: 600;
}

@container figure (width >= 40rem) {
  li {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: var(--space-4);
    font-size: var(--text-ui);
  }
}
</style>
