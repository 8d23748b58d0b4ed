<script lang="ts">
// The browser tabs lab, in which each open tab is a server. It shows the tabs, their replicas, the
// accounts, and how long the database was unavailable after a tab closed.
import { onMount } from 'svelte';
import { letterOf } from '../../kit/draw/nodes.ts';
import Accounts from './Accounts.svelte';
import { situationOf } from './situation.ts';
import { SERVERS } from './slots.ts';
import TabCard from './TabCard.svelte';
import { SERVING, tab } from './tab.svelte.ts';

let ready = $state(false);
let deleting = $state(false);

onMount(() => {
  ready = true;
  const ended = new AbortController();
  const { signal } = ended;
  let wasServing = false;
  addEventListener('pagehide', () => (wasServing = tab.leave()), { signal });
  addEventListener('pageshow', ({ persisted }) => persisted && wasServing && tab.start(), {
    signal,
  });
  document.addEventListener('visibilitychange', () => tab.setSeen(!document.hidden), { signal });
  if (location.hash === SERVING) void tab.start();
  return () => {
    ended.abort();
    tab.leave();
  };
});

const { phase, report } = $derived(tab);
const isIn = $derived(phase === 'serves');
const isMoving = $derived(report?.bank?.isMoving ?? false);
const newest = $derived(Math.max(0, ...(report?.tabs ?? []).map(({ version }) => version)));
const slots = $derived([...new Set([...SERVERS, ...(report?.taken ?? [])])].sort((a, b) => a - b));

/** The slot that the next tab will get. */
const next = $derived(report && slots.find((slot) => !report.taken.includes(slot)));

const SITUATIONS = {
  out: 'Each open tab can be a server. Start with this one.',
  starts: 'This tab is opening its files.',
  waits: 'All seven slots are taken. This tab will take over as soon as another one closes.',
  deletes: 'The tabs are closing their files so that the files can be deleted.',
};
const situation = $derived(
  phase !== 'serves'
    ? tab.status || SITUATIONS[phase]
    : report
      ? situationOf(report)
      : SITUATIONS.starts,
);

/** Ignores the second click of a double click, which must not confirm the deletion. */
async function remove({ detail: clicks }: MouseEvent): Promise<void> {
  if (clicks > 1) return;
  if (!deleting) {
    deleting = true;
    return;
  }
  deleting = false;
  await tab.deleteFiles();
}

const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
</script>

<section
  class="figure tabs not-content"
  data-width="full"
  aria-label="A cluster in browser tabs"
  data-opens="tabs"
  data-tabs
  data-state={ready ? 'ready' : 'loading'}
  data-phase={phase}
  data-slot={tab.slot}
>
  <header class="figure-head">
    <p class="figure-question">What is lost when a tab is closed?</p>
  </header>
  <div class="part">
    <p class="situation" role="status" data-failed={tab.failed}>{situation}</p>
    <div class="actions">
      {#if phase === 'out'}
        <button class="action first" type="button" onclick={() => tab.start()}>
          Make this tab a server
        </button>
      {:else}
        <button
          class="action first"
          type="button"
          disabled={!isIn || !report?.bank}
          onclick={() => tab.setMoving(!isMoving)}
        >
          {isMoving ? 'Stop transfers' : 'Start transfers'}
        </button>
        <a class="action" href={SERVING} target="_blank">Open another tab</a>
      {/if}
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={phase === 'deletes'}
        onclick={remove}
        onblur={() => (deleting = false)}
      >
        {deleting ? 'Really delete them?' : 'Delete all files'}
      </button>
    </div>
  </div>

  <div class="part">
    <h2>Servers</h2>
    <ul class="servers">
      {#each slots as slot (slot)}
        <TabCard
          {slot}
          {newest}
          isThis={slot === tab.slot}
          isHere={report?.taken.includes(slot) ?? false}
          isNext={slot === next}
          view={report?.tabs.find((one) => one.slot === slot)}
        />
      {/each}
    </ul>
  </div>

  <div class="part"><Accounts bank={report?.bank} /></div>

  <div class="part">
    <div class="line">
      <h2>Failover</h2>
      {#if report && report.usualMs > 0}
        <p>typical latency: <b>{seconds(report.usualMs)}</b></p>
      {/if}
    </div>
    <ul class="departures">
      {#each report?.departures ?? [] as { slot, led, longestMs, isOver }, i (i)}
        <li>
          <span class="node" data-node={slot}>{letterOf(slot)}</span>
          {led ? 'The leader closed.' : 'A follower closed.'} The longest wait for a response
          {isOver ? 'was' : 'is'} <b>{seconds(longestMs)}</b>{isOver ? '' : ' so far'}.
        </li>
      {:else}
        <li class="none">
          Close one of the tabs to see how long the others have to wait for a response.
        </li>
      {/each}
    </ul>
  </div>
</section>

<style>
.part {
  padding: var(--space-3) var(--figure-pad) var(--space-4);
  border-top: 1px solid var(--line);
}

.figure-head + .part {
  border-top: 0;
}

.situation {
  min-height: 1.4em;
  margin: 0 0 var(--space-3);
  font-size: var(--text-prose);
  text-wrap: pretty;
}

.situation[data-failed='true'] {
  color: var(--wrong);
  font-weight: 600;
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

.actions a {
  text-decoration: none;
}

/* A button's replacement has the same size, so a second click cannot hit another control. */
.first {
  justify-content: center;
  min-width: 13rem;
}

.line {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-6);
  align-items: baseline;
  justify-content: space-between;
}

.line p {
  margin: 0;
  color: var(--ink-soft);
}

h2 {
  margin: 0 0 var(--space-2);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  font-weight: 600;
}

ul {
  margin: 0;
  padding: 0;
  list-style: none;
}

.servers {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-3);
}

.departures {
  min-height: 5.1em;
  line-height: 1.7;
}

.none {
  color: var(--ink-soft);
}

b {
  font-family: var(--font-mono);
}

@container figure (width < 40rem) {
  .servers {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }

  .part {
    padding-inline: var(--space-3);
  }

  .situation {
    min-height: 2.8em;
    font-size: var(--text-ui);
  }

  .actions .action {
    flex: 1 1 auto;
    justify-content: center;
  }
}
</style>
