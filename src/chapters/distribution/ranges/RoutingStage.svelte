<script lang="ts">
// The stage of the ranges figures: a coordinator and three storage servers, one range that moves
// between them, and the requests of a client that follows its cached map.

import Laptop from '../../../kit/draw/Laptop.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { type KeyRange, rangeAt } from '../../../kit/worlds/database/key-range.ts';
import { STORAGE } from '../../../kit/worlds/database/small-cluster.ts';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import { type ClientRequest, holderIn, joiningIn, type RangesState } from './projection.ts';
import { KEY, KEYS, type RangesAction } from './world.ts';

interface Props {
  state: RangesState;
  /** If set, a press on a key reads it, and a press on a server moves the range of `KEY` there. */
  isPressable?: boolean;
}
let { state: now, isPressable = false }: Props = $props();

const actionOf = (action: RangesAction) => (isPressable ? JSON.stringify(action) : undefined);

const COORDINATOR = 1;

const holder = $derived(holderIn(now.ranges));
const owner = $derived(holderIn(now.ranges, now.key));
const cached = $derived(holderIn(now.cached, now.key));
const isStale = $derived(cached !== 0 && cached !== owner);
const moving = $derived(rangeAt(now.ranges, KEY));
const joining = $derived(joiningIn(now.ranges));

const columnOf = (node: number) => STORAGE.indexOf(node);
/** Returns the center of a storage server, as a percentage of the width. */
const centerOf = (node: number) => ((columnOf(node) + 0.5) * 100) / STORAGE.length;

function textOf({ response }: ClientRequest): string {
  if (response === 'map') return `${now.key} is on ${letterOf(cached)}`;
  if (response !== 'value') return response ?? `${now.key}?`;
  if (now.read?.value === null) return 'no such key';
  return `${now.key} = ${now.read?.value}${now.read?.isOld ? ', old' : ''}`;
}
</script>

{#snippet keys(range: KeyRange)}
  {#each KEYS.filter((key) => rangeAt([range], key)) as key (key)}
    <span class={{ followed: key === now.key }} data-action={actionOf({ do: 'read', key })}>
      {key}
    </span>
  {/each}
{/snippet}

<div class="routing ui-narrow">
  <svg class="up" aria-hidden="true">
    <line
      x1="50%"
      x2="50%"
      y2="100%"
      class={{ used: now.requests.some(({ node }) => node === undefined) }}
    />
  </svg>
  <svg class="down" aria-hidden="true">
    {#each STORAGE as node (node)}
      {const isUsed = $derived(now.requests.some((one) => one.node === node))}
      <line
        x1="50%"
        x2="{centerOf(node)}%"
        y2="100%"
        class={{ used: isUsed, cached: !isUsed && node === cached }}
      />
    {/each}
  </svg>
  <div class="coordinator">
    <Server node={COORDINATOR} label="coordinator">
      <p>
        {#if owner}range map: {now.key} is on <b>{letterOf(owner)}</b>{/if}{joining
          ? `, ${letterOf(joining)} joining`
          : ''}
      </p>
    </Server>
  </div>
  <div class="client">
    <Laptop
      name="Client k"
      call={cached
        ? `cached: ${now.key} is on ${letterOf(cached)}`
        : `nothing cached for ${now.key}`}
      stage={cached ? (isStale ? 'stale' : 'up to date') : ''}
      tone={isStale ? 'trouble' : undefined}
    />
  </div>
  <div class="servers">
    {#each STORAGE as node (node)}
      <div data-action={actionOf({ do: 'move', to: node })}>
        <Server {node} label={node === holder ? `${KEY} = ${now.value}` : undefined}>
          {#each now.ranges.filter((range) => range !== moving && range.copies[0]?.node === node) as range (range.start)}
            <p class="range own">{@render keys(range)}</p>
          {/each}
        </Server>
      </div>
    {/each}
    {#if moving}
      {#if joining}
        <p class="slot" style:--column={columnOf(joining)}>
          <span class="range shape" data-concept="volatile" data-part="copy">copying</span>
        </p>
      {/if}
      <p class="slot" data-moves data-holder={letterOf(holder)} style:--column={columnOf(holder)}>
        <span class="range shape" data-concept="durable" data-part="range">
          {@render keys(moving)}
        </span>
      </p>
    {/if}
  </div>
  <ol aria-label="Client k’s requests">
    {#each now.requests as one, i (i)}
      <li
        data-response={one.response === 'value' && now.read?.isOld ? 'stale' : one.response}
        data-to={one.node === undefined ? 'coordinator' : 'storage'}
        style:--x={one.node === undefined ? 50 : 50 + (centerOf(one.node) - 50) * 0.92}
      >
        <i aria-hidden="true">{i + 1}</i><span class="sr-only">
          {one.node === undefined ? 'the coordinator' : letterOf(one.node)}
        </span>
        {textOf(one)}
      </li>
    {/each}
  </ol>
</div>

<style>
/* The rows: coordinator, cable, client, cables, storage servers. */
.routing {
  --motion-step: calc(var(--motion-quick) * 4);
  position: relative;
  display: grid;
  grid-template: 3.7rem 2.6rem 3.7rem 3.6rem 6.4rem / minmax(0, 1fr);
  max-width: 42rem;
  text-align: center;
  white-space: nowrap;
  container: routing / inline-size;
}

svg {
  width: 100%;
  height: 100%;
}

.up {
  grid-row: 2;
}

.down {
  grid-row: 4;
}

line {
  stroke: var(--line);
  stroke-width: 1.5;
}

.used,
.cached {
  stroke: var(--ink-soft);
  stroke-width: 3;
}

.cached {
  stroke-dasharray: 6 5;
}

.coordinator,
.client {
  justify-self: center;
  width: 14rem;
}

.coordinator {
  grid-row: 1;
}

.coordinator p {
  line-height: 1.8rem;
}

.client {
  grid-row: 3;
}

.servers {
  position: relative;
  display: grid;
  grid-row: 5;
  grid-template-columns: repeat(3, minmax(0, 1fr));
}

.servers > div {
  padding-inline: 3%;
}

.range {
  display: flex;
  justify-content: space-evenly;
  border-radius: var(--radius);
  font-size: var(--text-label);
  line-height: 1.65rem;
}

.range > span {
  flex: 1;
}

.followed {
  font-weight: 700;
  text-decoration: underline;
}

.own {
  margin: 2.4rem 3.5% 0;
  background: var(--c-durable-wash);
}

.slot {
  position: absolute;
  top: 2.1rem;
  width: calc(100% / 3);
  padding-inline: 2.4%;
  transform: translateX(calc(var(--column) * 100%));
}

/* A request starts at the client and travels along its cable, where it stays as a label. */
li {
  position: absolute;
  top: 0;
  left: 0;
  padding-inline: 0.2rem 0.5rem;
  background: var(--surface);
  border: 2px solid var(--ink-soft);
  border-radius: 1rem;
  font-size: var(--text-label);
  font-weight: 700;
  line-height: 1.5rem;
  transform: translate(calc(var(--x) * 1cqw - 50%), 11.6rem);
  animation: send var(--motion-step) var(--motion-ease);
}

li[data-to='coordinator'] {
  transform: translate(calc(50cqw - 50%), 4.15rem);
}

li i {
  display: inline-block;
  width: 1.1rem;
  background: var(--ink);
  border-radius: 50%;
  font-style: normal;
  line-height: 1.1rem;
  color: var(--on-solid);
}

li:is([data-response='moved'], [data-response='stale']) {
  background: var(--c-corrupt-wash);
  border-color: var(--c-corrupt);
}

li[data-response='value'] {
  background: var(--s-committed);
  border-color: var(--s-committed);
  color: var(--on-solid);
}

@keyframes send {
  from {
    opacity: 0;
    transform: translate(calc(50cqw - 50%), 7.2rem);
  }
}
</style>
