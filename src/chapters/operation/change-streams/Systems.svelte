<script lang="ts">
// Draws the systems that hold the prices, and the processes that write to them.
import Log from '../../../kit/draw/Log.svelte';
import Server from '../../../kit/draw/Server.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { FIRST_CLIENT } from '../../../kit/engine.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { settingsOf } from '../../../kit/play/settings.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { flightsAt } from './flights.ts';
import type { TrialAction } from './scenario.ts';
import { emailsOf, isFault } from './trials.ts';
import { dollarsText, priceText, type SyncView, staleIn } from './world.ts';

/** A trial has no application to kill. It starts at the change log, and sends emails too. */
let { player, onkill }: { player: AnyPlayer; onkill?: () => void } = $props();

const isTrial = $derived(!onkill);
const view: SyncView = $derived(player.state);
/** A trial starts with a cache that is behind, which is a fault only if it ends that way. */
const stale = $derived(isTrial && player.cursor < player.length ? [] : staleIn(view));
const hasKey = $derived(isTrial && (settingsOf(player) as TrialAction).key !== 'none');
const isLost = $derived(view.writes?.some(({ stage }) => stage === 'lost'));
const isInLeg = $derived(!!player.between && !!player.leg);
const flights = $derived(isInLeg ? flightsAt(player.entries, player.cursor) : []);
/** A card continues from the point that it had reached at the kill. */
const progress = $derived.by(() => {
  const { offset = 0 } = player.run.history.actions[player.between?.step.action ?? -1] ?? {};
  const start = player.entry?.event.type === 'sync.crash' ? offset / 100 : 0;
  return start + (1 - start) * (player.leg?.progress ?? 0);
});
/** A card that is about to land replaces the old price, instead of covering it. */
const landing = $derived(flights.find(({ route }) => (1 - progress) * (route.length - 1) < 0.45));
</script>

{#snippet arrow(area: string, label: string, isShown = true)}
  {const isBroken = $derived(area === 'write' && isLost)}
  <p class={['arrow', area, 'ui-note', { hidden: !isShown }]} style:grid-area={area}>
    {#if isBroken}<b class="ui-bad">never sent</b>{:else}{label}{/if}
    <svg viewBox="0 0 12 20" aria-hidden="true">
      <path d={isBroken ? 'M0 4l12 12M12 4L0 16' : 'M6 0v19M1 13l5 6 5-6'} />
    </svg>
  </p>
{/snippet}

{#snippet pending(store: string)}
  {const part = $derived(`for-${store}`)}
  {const write = $derived(view.writes?.find(({ to }) => to === store))}
  <span class="slot" style:grid-area="application / {store}" data-part={part}>
    {#if write && (write.stage === 'lost') === !!view.down && !flights[0]?.route.includes(part)}
      {const key = $derived(write.stage === 'done' ? 'OK' : dollarsText(write.price))}
      <Card entry={key === 'OK' ? { key } : { key, record: view.down ? 'lost' : 'volatile' }} />
    {/if}
  </span>
{/snippet}

{#snippet process(part: string, name: string, onselect?: () => void)}
  {const isDown = $derived(view.down === part)}
  {const description = $derived(`Kill the ${part}`)}
  <div class={{ hidden: !onselect && !view.isStreaming }} style:grid-area={part}>
    <Server node={FIRST_CLIENT} {name} {part} {isDown} isKilled={isDown} {onselect} {description}>
      <p class="line">
        {onselect ? 'In memory' : `${isTrial ? 'saved ' : ''}position: ${view.saved}`}
      </p>
    </Server>
  </div>
{/snippet}

{#snippet prices(part: 'database' | 'cache', name: string, use: string)}
  {const style = $derived(landing?.route.includes(`${part}-tea`) ? 'opacity: 0' : '')}
  <div style:grid-area={part}>
    <Table {name} {part}>
      {#each view[part].filter(([product]) => isTrial || product === 'tea') as row (row[0])}
        {const isStale = $derived(stale.includes(row))}
        {const action = $derived(onkill && JSON.stringify(player.buttons[1]?.action))}
        <p class={['line ui-spread', { fault: isStale, price: !isTrial }]} data-action={action}>
          <span>{isTrial ? priceText(row) : use} <b>{isStale ? 'stale' : ''}</b></span>
          {#if !isTrial}<Card entry={{ key: dollarsText(row) }} part="{part}-tea" {style} />{/if}
        </p>
      {/each}
    </Table>
  </div>
  <i class="slot door" style:grid-area={part} data-part="{part}-door"></i>
{/snippet}

<div class={['systems ui-narrow', { trial: isTrial }]}>
  {#if !isTrial}
    {@render process('application', 'Application', onkill)}
    {@render pending('database')}
    {@render pending('cache')}
    {@render arrow('commit', view.isStreaming ? 'commit' : '1. commit')}
    {@render arrow('write', '2. write', !view.isStreaming)}
    {@render prices('database', 'Database', 'Customers pay')}
    {@render arrow('logs', 'every commit')}
  {/if}
  <div style:grid-area="log">
    <Log name="Change log">
      <ol class="ui-cells" aria-label="Change log">
        {#each view.log as prices, index (index)}
          <li class="ui-cell shape" data-concept="committed" data-part="commit-{index + 1}">
            <b>{index + 1}</b>{prices.map(isTrial ? priceText : dollarsText).join(', ')}
            <i class="slot below" data-part="below-{index + 1}"></i>
          </li>
        {/each}
      </ol>
    </Log>
  </div>
  {@render arrow('read', '', view.isStreaming)}
  {@render process('consumer', 'Consumer')}
  <i class="slot" style:grid-area="consumer" data-part="out-cache"></i>
  {@render arrow('apply', 'apply', view.isStreaming)}
  {@render prices('cache', 'Cache', 'Customers see')}
  {#if isTrial}
    <i class="slot" style:grid-area="consumer / inbox" data-part="out-inbox"></i>
    <i class="slot door" style:grid-area="inbox" data-part="inbox-door"></i>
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
  {#each flights as { text, route }}
    {const position = $derived(progress * (route.length - 1))}
    {const hop = $derived(Math.floor(position))}
    {const trip = $derived({ from: route[hop], to: route[hop + 1] })}
    <Card entry={{ key: text }} {@attach travel(() => position - hop, trip)} />
  {/each}
</div>

<style>
.systems {
  --card-height: 1.9rem;
  --card-text: 1.0625rem;
  --log-height: 5.6rem;
  display: grid;
  grid-template:
    'application application application' 4.1rem
    'commit . write' calc(2.4rem + var(--stage-spare) / 2)
    'database . cache'
    'logs . apply' 1.5rem
    'log read consumer' / minmax(0, 1fr) 1.5rem minmax(0, 1fr);
  max-width: 36rem;
  padding-block-start: var(--space-2);
}

.trial {
  --card-height: 1.3rem;
  --card-text: var(--text-label);
  --log-height: 0;
  grid-template:
    'log log log'
    'read read read' 1.5rem
    'consumer consumer consumer'
    'email . apply' 1.5rem
    'inbox . cache' minmax(8.6rem, auto) / minmax(0, 3fr) 0.75rem minmax(0, 2fr);
  padding: 0;
}

.hidden {
  visibility: hidden;
}

/* Cards travel along the right edge of each column, where there is no text. */
.slot {
  place-self: end;
  width: 3.75rem;
  height: var(--card-height);
  margin: 0 9px 5px;
}

.door {
  align-self: start;
}

li {
  position: relative;
  font-family: inherit;
}

.below {
  position: absolute;
  inset: calc(100% + 2px) auto auto -9px;
}

.line {
  padding-inline: var(--space-1);
  line-height: 1.25rem;
}

.price {
  display: grid;
  grid-template: 2.6rem / 1fr auto;
  gap: 0;
  align-items: center;
}

.fault {
  --ink-soft: var(--on-solid);
  background: var(--wrong);
  color: var(--on-solid);
}

.arrow {
  display: flex;
  align-items: center;
  justify-content: end;
}

.read {
  justify-content: center;
}

svg {
  width: 4.9rem;
  height: 20px;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}

.systems:not(.trial) {
  & .apply svg {
    rotate: 180deg;
  }

  & .read svg {
    margin-block-start: 3rem;
    rotate: -90deg;
  }

  /* The name goes above the records, which need the whole width on a phone. */
  & :global(.log) {
    grid-template-columns: minmax(0, 1fr);
    gap: 0;
    align-content: start;
  }
}
</style>
