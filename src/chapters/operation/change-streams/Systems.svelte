<script lang="ts">
// Draws the systems that hold the prices, and the processes that write to them.
import Log from '../../../kit/draw/Log.svelte';
import Server from '../../../kit/draw/Server.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { FIRST_CLIENT } from '../../../kit/engine.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { settingsOf } from '../../../kit/play/settings.ts';
import { CHANGE, CRASH, type TrialAction } from './scenario.ts';
import { emailsOf, isFault } from './trials.ts';
import { type Price, priceText, type SyncView, staleIn } from './world.ts';

/** A trial starts at the change log, and has emails in place of the application and the database. */
let { player, isTrial = false }: { player: AnyPlayer; isTrial?: boolean } = $props();

const view: SyncView = $derived(player.state);
/** A trial starts with a cache that is behind, which is a fault only if it ends that way. */
const stale = $derived(isTrial && player.cursor < player.length ? [] : staleIn(view));
const hasKey = $derived(isTrial && (settingsOf(player) as TrialAction).key !== 'none');
/** The objects answer a press for as long as the first button can change a price. */
const actionOf = (action: object) =>
  isTrial || player.buttons[0]?.unavailable ? undefined : JSON.stringify(action);
const commits = $derived(
  view.log.map((prices, index) => ({
    key: `commit-${index + 1}`,
    label: index + 1,
    detail: prices.map(priceText).join(', '),
    concept: 'committed' as const,
  })),
);
</script>

{#snippet arrow(area: string, label: string, isShown = true)}
  <p class={['arrow', area, 'ui-note', { hidden: !isShown }]} style:grid-area={area}>
    <svg viewBox="0 0 12 20" aria-hidden="true"><path d="M6 0v19M1 13l5 6 5-6" /></svg>{label}
  </p>
{/snippet}

{#snippet process(part: string, name: string, note: string, isShown = true)}
  {const isDown = $derived(view.down === part)}
  {const action = $derived(part === 'application' ? actionOf(CRASH) : undefined)}
  <div class={{ hidden: !isShown }} style:grid-area={part} data-action={action}>
    <Server node={FIRST_CLIENT} {name} {part} {isDown} isKilled={isDown}>
      <p class="line">{note}</p>
    </Server>
  </div>
{/snippet}

{#snippet prices(part: string, name: string, rows: readonly Price[])}
  <div style:grid-area={part}>
    <Table {name} {part}>
      {#each rows as row (row[0])}
        {const isStale = $derived(stale.includes(row))}
        <p
          class={['line ui-spread', { fault: isStale }]}
          data-part="{part}-{row[0]}"
          data-action={actionOf({ ...CHANGE, product: row[0] })}
        >
          {priceText(row)}{#if isStale}<b>stale</b>{/if}
        </p>
      {/each}
    </Table>
  </div>
{/snippet}

<div class={['systems ui-narrow', { trial: isTrial }]}>
  {#if !isTrial}
    {const job = $derived(view.isStreaming ? 'writes to the database' : 'writes to both systems')}
    {@render process('application', 'Application', job)}
    {@render arrow('commit', view.isStreaming ? 'commit' : '1. commit')}
    {@render arrow('write', view.down ? 'never sent' : '2. write', !view.isStreaming)}
    {@render prices('database', 'Database', view.database)}
    {@render arrow('logs', 'every commit')}
  {/if}
  <div style:grid-area="log"><Log name="Change log" records={commits} /></div>
  {@render arrow('read', '', view.isStreaming)}
  {@render process('consumer', 'Consumer', `saved position: ${view.saved}`, view.isStreaming)}
  {@render arrow('apply', 'apply', view.isStreaming)}
  {@render prices('cache', 'Cache', view.cache)}
  {#if isTrial}
    {@render arrow('email', hasKey ? 'email with a key' : 'email')}
    <div style:grid-area="inbox">
      <Table name="Emails to Ann" part="inbox">
        {#each emailsOf(player.entries.slice(0, player.cursor)) as email}
          <p class={['line ui-spread', { fault: isFault(email) }]}>
            {email.price}<b class="ui-note">{email.fate}</b>
          </p>
        {:else}
          <p class="line ui-note">none yet</p>
        {/each}
      </Table>
    </div>
  {/if}
</div>

<style>
.systems {
  --log-height: 6.25rem;
  display: grid;
  grid-template:
    'application application application'
    'commit . write'
    'database . cache'
    'logs . apply'
    'log read consumer' / minmax(0, 3fr) 1.5rem minmax(0, 2fr);
  max-width: 36rem;
  padding-block-start: var(--space-2);
}

.trial {
  --stage-spare: 0rem;
  --log-height: 0;
  grid-template:
    'log log log'
    'read read read'
    'consumer consumer consumer'
    'email . apply'
    'inbox . cache' minmax(8.6rem, auto) / minmax(0, 3fr) 0.75rem minmax(0, 2fr);
  padding: 0;
}

.hidden {
  visibility: hidden;
}

.line {
  padding-inline: var(--space-1);
  line-height: calc(1.25rem + var(--stage-spare) / 12);
}

/* An outline around a row would cover its neighbors. */
.systems p.line:global(:is([data-focus], [data-pointed])) {
  outline-width: 2px;
  outline-offset: -1px;
}

.fault {
  --ink-soft: var(--on-solid);
  background: var(--wrong);
  color: var(--on-solid);
}

.arrow {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  justify-content: center;
  padding-block: calc(2px + var(--stage-spare) / 12);
}

svg {
  width: 12px;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}

.systems:not(.trial) {
  & .apply svg {
    rotate: 180deg;
  }

  & .read svg {
    rotate: -90deg;
  }

  /* The name goes above the records, which need the whole width on a phone. */
  & :global(.log) {
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    align-content: start;
  }
}

.systems :global(.ui-cell) {
  font-family: inherit;
}
</style>
