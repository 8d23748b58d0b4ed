<script lang="ts">
// The browser tabs lab, in which each open tab is a server. It shows the tabs, their replicas, the
// accounts, and how long the database was unavailable after a tab closed.

import { onMount } from 'svelte';
import { letterOf } from '../../kit/text/nodes.ts';
import ConfirmButton from '../../kit/ui/ConfirmButton.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import Accounts from './Accounts.svelte';
import { situationOf } from './situation.ts';
import { SERVERS, takenSlots } from './slots.ts';
import TabCard from './TabCard.svelte';
import { SERVING, tab } from './tab.svelte.ts';

let ready = $state(false);
/** Whether other tabs are serving, although this one is not. */
let isElsewhere = $state(false);

onMount(() => {
  ready = true;
  keepServing();
  if (tab.phase === 'out') findOthers();
  return () => tab.stop();
});

/** Only the fragment starts a server after a reload, so it replaces that of a section link. */
function keepServing(): void {
  if (tab.phase !== 'out') history.replaceState(history.state, '', SERVING);
  else if (location.hash === SERVING) void tab.start();
}

function findOthers(): void {
  // If locks are missing or blocked, starting the server reports the cause.
  takenSlots().then(
    (taken) => (isElsewhere = taken.length > 0),
    () => {},
  );
}

const { phase, report } = $derived(tab);
const isOutside = $derived(phase === 'out' && isElsewhere && !tab.status);
const isFull = $derived(SERVERS.every((slot) => report?.taken.includes(slot)));
const isMoving = $derived(report?.bank?.isMoving ?? false);
const newest = $derived(Math.max(0, ...(report?.tabs ?? []).map(({ version }) => version)));
const slots = $derived([...new Set([...SERVERS, ...(report?.taken ?? [])])].sort((a, b) => a - b));

/** The slot that the next tab will get. */
const next = $derived(report && slots.find((slot) => !report.taken.includes(slot)));

const SITUATIONS = {
  out: 'Each open tab can be a server, which keeps its files between visits. Start with this one.',
  outside: 'Your cluster is running in other tabs. Make this tab a server to see it.',
  starts: 'This tab is opening its files.',
  waits: 'All seven slots are taken. This tab will take over as soon as another one closes.',
  deletes: 'The tabs are closing their files so that the files can be deleted.',
};
const situation = $derived(
  phase !== 'serves'
    ? tab.status || SITUATIONS[isOutside ? 'outside' : phase]
    : report
      ? situationOf(report)
      : SITUATIONS.starts,
);

// The browser's tab strip shows which tab to close.
const role = $derived(report?.tabs.find(({ slot }) => slot === tab.slot)?.raft?.role ?? 'server');
$effect(() => {
  if (phase !== 'serves' || tab.slot === undefined) return;
  const { title } = document;
  document.title = `${letterOf(tab.slot)}: ${role} | ${title}`;
  return () => (document.title = title);
});

const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
</script>

<svelte:window onhashchange={keepServing} onpageshow={keepServing} onpagehide={() => tab.stop()} />
<svelte:document onvisibilitychange={() => tab.setSeen(!document.hidden)} />

<Panel
  style="margin-top: 0"
  question="What is lost when a tab is closed?"
  aria-label="A cluster in browser tabs"
  data-opens="tabs"
  data-tabs
  data-state={ready ? 'ready' : 'loading'}
  data-phase={phase}
  data-slot={tab.slot}
>
  <p class={['situation', { 'ui-bad': tab.failed }]} role="status"><Prose text={situation} /></p>
  <div class="ui-row full-rows">
    {#if phase === 'out'}
      <button class="action first" type="button" data-primary onclick={() => tab.start()}>
        Make this tab a server
      </button>
    {:else}
      <button
        class="action first"
        type="button"
        data-primary={isFull && !isMoving ? '' : undefined}
        disabled={phase !== 'serves' || !report?.bank}
        onclick={() => tab.setMoving(!isMoving)}
      >
        {isMoving ? 'Stop transfers' : 'Start transfers'}
      </button>
      <button
        class="action"
        type="button"
        data-primary={isFull ? undefined : ''}
        onclick={() => window.open(SERVING, '_blank', 'noopener')}
      >
        Open another tab
      </button>
    {/if}
  </div>

  <ul class="servers ui-stack">
    {#each isOutside ? [] : slots as slot (slot)}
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

  <Accounts bank={report?.bank} />
  <ul class="departures">
    {#each report?.departures ?? [] as { slot, led, longestMs, isOver }, i (i)}
      <li>
        <span class="node" data-node={slot}>{letterOf(slot)}</span>
        closed as {led ? 'the leader' : 'a follower'}. The longest wait for a response
        {isOver ? 'was' : 'is'} <b class="ui-mono">{seconds(longestMs)}</b>{isOver
          ? ''
          : ' so far'}.
      </li>
    {:else}
      <li class="ui-note">
        Close one of the tabs to see how long the others have to wait for a response.
      </li>
    {/each}
  </ul>
  <div class="ui-spread">
    <p class="ui-note">
      Typical latency: <b class="ui-mono">{report?.usualMs ? seconds(report.usualMs) : '–'}</b>
    </p>
    <ConfirmButton
      label="Delete all files"
      question="Really delete them?"
      disabled={phase === 'deletes'}
      onconfirm={() => tab.deleteFiles()}
    />
  </div>
</Panel>

<style>
.situation {
  min-height: 2lh;
  font-size: 1rem;
}

/* A button's replacement has the same size, so a second click cannot hit another control. */
.first {
  justify-content: center;
  min-width: 11rem;
}

.servers {
  grid-template-columns: repeat(3, minmax(0, 1fr));
  padding-block-start: var(--space-2);
}

.departures {
  min-height: 2lh;
  line-height: 1.7;
}
</style>
