<script lang="ts">
// The stage of the ranges figures: two clients and the coordinator above three storage servers. Each
// range has its own row in the maps and on every server. A press on a key reads it, and a press on
// an empty place moves that row's range there.

import Laptop from '../../../kit/draw/Laptop.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { rovingStop } from '../../../kit/ui/roving-stop.ts';
import { STORAGE } from '../../../systems/database/small-cluster.ts';
import { existingKey, RANGES, rangeName, rangeOf } from './keys.ts';
import { flightsOf, MAP, messageAt } from './messages.ts';
import type { ranges } from './scenario.ts';
import type { RangesAction } from './world.ts';

let { player, hasTraffic = false }: { player: PlayerOf<typeof ranges>; hasTraffic?: boolean } =
  $props();

/** The events whose effect appears when their message arrives, instead of when it leaves. */
const ON_ARRIVAL = ['client.ask', 'client.locate', 'range.write', 'map.switch'];
const HUES = [45, 160, 265];

const progress = () => player.leg?.progress;
/** The part of a leg in which an object travels. The rest shows its effect. */
const span = $derived([0, player.entry?.event.type === 'map.switch' ? 0.5 : 0.85]);
/** The event whose objects are in flight. */
const event = $derived((progress() ?? 1) < span[1]! ? player.entry?.event : undefined);
const before = $derived(player.stateAt(Math.max(player.cursor - 1, 0)));
const now = $derived(event && ON_ARRIVAL.includes(event.type) ? before : player.state);
const flights = $derived(event ? flightsOf(event, player.state) : []);
const written = $derived(now.write ? `${now.key} = ${now.write.value}` : '');
const isStale = $derived(now.cached.some((node, range) => node && node !== now.owners[range]));
const selected = $derived(existingKey(now.key));

const joinerOf = (range: number) =>
  now.joining && rangeOf(now.joining.key) === range ? now.joining.node : undefined;
const moveOf = (key: string, to: number): RangesAction => ({ do: 'move', key, to, hasTraffic });
</script>

{#snippet button(action: RangesAction)}
  <button
    class="cover ui-pressable"
    type="button"
    tabindex="-1"
    aria-label={player.scenario.label(action)}
    onclick={() => player.act(action)}
  ></button>
{/snippet}

{#snippet pill(message: ReturnType<typeof messageAt>)}
  {#if message}
    <b class={['pill shape', { dot: !message.text }]} data-concept={message.concept}>
      {#if message.number}<i>{message.number}</i>{/if}
      {message.text}
    </b>
  {/if}
{/snippet}

{#snippet map(part: 'map' | 'cache', nodes: readonly number[])}
  {#each RANGES as [key], range (key)}
    {const node = $derived(nodes[range])}
    {const joiner = $derived(part === 'map' && joinerOf(range))}
    <div
      class={['row entry-card', { stale: !!node && node !== now.owners[range] }]}
      data-part="{part}-{range}"
      style:--hue={HUES[range]}
    >
      <span>{rangeName(key)}</span>
      <b>{node ? letterOf(node) : '?'}{joiner ? `+${letterOf(joiner)}` : ''}</b>
    </div>
  {/each}
{/snippet}

{#snippet slot(node: number, range: number)}
  {const keys = $derived(RANGES[range]!)}
  {const isOwner = $derived(now.owners[range] === node)}
  {const isJoining = $derived(joinerOf(range) === node)}
  {const isCopying = $derived(isJoining && player.entry?.event.type === 'range.copy')}
  <div
    class={['slot', { shape: isOwner || isJoining }]}
    data-concept={isOwner ? 'durable' : isJoining ? 'volatile' : undefined}
    data-part="slot-{node}-{range} {isOwner ? `owned-${range}` : isJoining ? 'copy' : ''}"
    style:--hue={HUES[range]}
  >
    <div class="tiles ui-equal">
      {#each keys.filter((key) => now.stores[node]?.[key]) as key, nth (key)}
        <span
          class="tile entry-card ui-center"
          data-part={isOwner ? `tile-${key}` : undefined}
          {@attach isCopying &&
            travel(progress, { from: `tile-${key}`, span: [(2 - nth) / 4, (4 - nth) / 4] })}
        >
          <b>{key}</b>{now.stores[node]?.[key]}
          {#if isOwner || isJoining}{@render button({ do: 'read', key })}{/if}
        </span>
      {/each}
    </div>
    {#if !isOwner && !isJoining}
      {@render button(moveOf(rangeOf(selected) === range ? selected : keys[2], node))}
    {/if}
  </div>
{/snippet}

<div class="move ui-narrow" {@attach rovingStop}>
  <div class="reader">
    <Laptop name="Client k" call="" stage="" />
    <div class="map">
      <span class={isStale ? 'ui-bad' : 'ui-soft'}>
        {isStale ? 'stale cache' : 'cached map'}
      </span>{@render map('cache', now.cached)}
    </div>
    {@render button({ do: 'read', key: selected })}
  </div>
  <div class="coordinator">
    <Server node={1} label="coordinator">
      <div class="map"><span class="ui-soft">range map</span>{@render map('map', now.owners)}</div>
    </Server>
  </div>
  <div class="writer">
    <Laptop name="Client m" call={written} stage="writer" />
    {@render button({ do: 'write', key: selected })}
  </div>
  <svg aria-hidden="true">
    <line class="bus" x1="16%" x2="84%" y1="17" y2="17" />
    {#each ['16%', '50%', '84%'] as x (x)}<line class="bus" x1={x} x2={x} y2="17" />{/each}
    {#if messageAt(MAP, player.state)}<line x1="16%" x2="50%" y1="17" y2="17" />{/if}
    {#each STORAGE as node, column (node)}
      {const message = $derived(messageAt(node, now) ?? messageAt(node, player.state))}
      {const x1 = $derived(message?.concept === 'durable' ? '50%' : '16%')}
      {#if message}<line {x1} y1="17" x2="{16 + 34 * column}%" y2="100%" />{/if}
    {/each}
  </svg>
  <p data-part="port-reader" style:grid-area="2 / 1"></p>
  <p data-part="port-writer" style:grid-area="2 / 3"></p>
  {#each [MAP, ...STORAGE] as node, nth (node)}
    <p
      class="ui-center"
      data-part="port-{node}"
      style:grid-area={node === MAP ? '2 / 2' : `4 / ${nth}`}
    >
      {@render pill(event?.type === 'map.switch' ? undefined : messageAt(node, now))}
    </p>
  {/each}
  {#each STORAGE as node (node)}
    <Server
      {node}
      label={now.joining?.node === node ? 'joining' : undefined}
      description={player.scenario.label(moveOf(selected, node))}
      isTabStop={node === STORAGE[0]}
      onselect={() => player.act(moveOf(selected, node))}
    >
      {#each RANGES.keys() as range (range)}{@render slot(node, range)}{/each}
    </Server>
  {/each}
  {#each flights as { from, to, ...message } (from + to)}
    <p class="ui-center" aria-hidden="true" {@attach travel(progress, { from, to, span })}>
      {@render pill(message)}
    </p>
  {/each}
</div>

<style>
.move {
  position: relative;
  display: grid;
  grid-template: 7.1rem 2.1rem var(--lane-gap, 2rem) 1.8rem 10.2rem / repeat(3, minmax(0, 1fr));
  column-gap: 2%;
  font-size: var(--machine-text, var(--text-label));
  text-align: center;
  white-space: nowrap;
}

.reader,
.writer,
.slot,
.tile {
  position: relative;
}

.cover {
  position: absolute;
  z-index: 2;
  inset: 0;
}

.cover:hover {
  outline: 2px solid var(--accent);
}

.coordinator {
  margin-inline: -2px -8px;
}

.writer {
  margin: 2.6rem 8% 0;
}

.map {
  display: grid;
  gap: 2px;
  padding: 2px 4px;
  line-height: 1.1rem;
}

.reader .map {
  position: absolute;
  inset: 0.3rem 4% auto;
}

.row {
  display: flex;
  justify-content: space-between;
  padding-inline: 3%;
}

.stale {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

svg {
  grid-area: 2 / 1 / 5 / -1;
  width: 100%;
  height: 100%;
  stroke: var(--line-strong);
  stroke-width: 2.5;
}

.bus {
  stroke-width: 1;
}

.pill i {
  padding-inline: 0.35em;
  background: var(--ink);
  border-radius: 1em;
  font-style: normal;
  color: var(--surface);
}

.pill.dot {
  width: 0.9rem;
  height: 0.9rem;
  padding: 0;
  background: var(--tone, var(--ink));
}

.pill {
  position: relative;
  z-index: 4;
  padding-inline: 0.4em;
  border-width: 2px;
  border-radius: 1rem;
  line-height: 1.35rem;
  white-space: nowrap;
}

.slot {
  height: 2.55rem;
  margin: 2px;
  padding: 2px;
  border-radius: var(--radius);
}

.slot:not(.shape) {
  border: var(--stroke) dotted var(--line-strong);
}

/* A server keeps the data of a range that it has given up. */
.slot:not(.shape) .tile {
  background: none;
  border-color: transparent;
  color: var(--ink-soft);
  text-decoration: line-through;
}

.tiles {
  position: relative;
  gap: 2px;
  height: 100%;
  line-height: 1.05;
}

@container figure (width >= 34rem) {
  .move {
    --machine-text: var(--text-ui);
    --panel-height: 1.5rem;
    --lane-gap: 0.1rem;
  }
}
</style>
