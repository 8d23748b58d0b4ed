<script lang="ts">
// One transaction's steps. The map highlights the machines of the selected step.

import type { LivePlayer } from '../../../kit/play/live-player.svelte.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import type { TransactionName } from '../../../systems/database/state.ts';
import ChapterLink from './ChapterLink.svelte';
import type { Instant, ZoomPath } from './instant.ts';
import type { JourneyStep } from './journey.ts';
import type { Trail } from './trail.ts';

interface Props {
  player: LivePlayer;
  instant: Instant;
  trail: Trail | undefined;
  steps: readonly JourneyStep[];
  step: JourneyStep | undefined;
  /** Without a title, the selection keeps up with the transaction. */
  onstep: (title: string | undefined) => void;
  onopen: (path: ZoomPath) => void;
}
let { player, instant, trail, steps, step, onstep, onopen }: Props = $props();

/** Set while playback should stop once every running replica has the writes. */
let isWatching = $state(false);

const recent = $derived(instant.state.transactions);
const at = $derived(trail ? recent.indexOf(trail.transaction) : -1);
const isPending = $derived(steps.at(-1)?.status === 'pending');
/** A server whose files contain the writes, preferably one that took part in the selected step. */
const holder = $derived.by(() => {
  const holders = [
    ...(trail?.stores.filter(({ wal, table }) => wal ?? table) ?? []),
    ...(trail?.replicas.filter(({ entry }) => entry?.place) ?? []),
  ].map(({ node }) => node);
  return holders.find((id) => step?.marks.some(({ node }) => node === id)) ?? holders[0];
});

$effect(() => {
  const isSettled = !isPending && trail?.stores.every((one) => one.hasApplied || one.isDown);
  if (isWatching && isSettled !== false) player.pause();
  if (!player.playing) isWatching = false;
});

function proceed(): void {
  if (isPending) {
    onstep(undefined);
    player.play();
    isWatching = true;
  } else {
    player.pause();
    onopen({ transaction: trail?.transaction, node: holder });
  }
}
</script>

{#snippet other(label: string, transaction: TransactionName | undefined)}
  <LiveButton isAvailable={transaction !== undefined} onpress={() => onopen({ transaction })}>
    {label} transfer
  </LiveButton>
{/snippet}

<div class="ui-stack">
  <ol aria-label="Steps of the transaction">
    {#each steps as { title, status } (title)}
      <li data-status={status}>
        <button
          class="ui-pressable"
          type="button"
          aria-pressed={title === step?.title}
          onclick={() => onstep(title)}
        >
          {title}{#if status !== 'done'}<span class="sr-only">, {status}</span>{/if}
        </button>
      </li>
    {/each}
  </ol>
  <p class="sentence" aria-live="polite">
    {#if step}<ChapterLink chapter={step.chapter} text={step.title} /><Prose text=": {step.text}" />
    {:else}<span>At this instant, the transaction has not begun or is too old to follow.</span>{/if}
    {#if step && !isPending && ['Begin', 'Read'].includes(step.title)}
      <span class="ui-note">The transfer has since ended, and the map shows the result.</span>
    {/if}
  </p>
  {#if isPending || holder !== undefined}
    <button class="action" type="button" data-primary onclick={proceed}>
      {isPending ? 'Play until it is stored' : `Look inside ${letterOf(holder ?? 0)}`}
    </button>
  {/if}
  <div class="ui-row">
    {@render other('Earlier', recent[at - 1])}
    {@render other('Later', at < 0 ? recent.at(-1) : recent[at + 1])}
  </div>
  <p class="ui-note">Select a step, or any server to look inside it.</p>
</div>

<style>
ol {
  display: grid;
  grid-template-columns: repeat(6, 1fr);
}

/* The steps hang on a line, which is solid as far as the transaction has come. */
li {
  position: relative;
  margin: 7px 0 0;
  border-block-start: 2px solid var(--s-committed);
}

li::before {
  position: absolute;
  inset: -8px auto auto calc(50% - 7px);
  width: 14px;
  height: 14px;
  background: var(--s-committed);
  border-radius: 50%;
  content: '';
  pointer-events: none;
}

li[data-status='pending'] {
  border-block-start: 2px dashed var(--line-strong);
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

li button {
  width: 100%;
  height: var(--target);
  padding: 0 2px;
  border-radius: var(--radius);
  font-size: var(--text-min);
}

li button:hover {
  background: var(--band);
}

li button[aria-pressed='true'] {
  background: var(--band);
  box-shadow: inset 0 -3px var(--ink);
  font-weight: 700;
}

.sentence {
  min-height: 3lh;
}

div > :global(button.action) {
  flex-grow: 1;
  justify-content: center;
}

@container figure (width >= 48rem) {
  ol {
    grid-template-columns: repeat(3, minmax(0, 1fr));
    row-gap: var(--space-2);
  }

  li button {
    font-size: var(--text-ui);
  }

  .sentence {
    min-height: 6lh;
  }
}
</style>
