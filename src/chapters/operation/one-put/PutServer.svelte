<script lang="ts">
// A server with a memory row, a disk row and a power switch. The put sinks from the first row to
// the second during a sync.
import Server from '../../../kit/draw/Server.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import Icon from '../../../kit/ui/Icon.svelte';
import { COORDINATORS } from './events.ts';
import { isLive, type PlacedCopy } from './projection.ts';
import type { onePut } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof onePut>;
  node: number;
  ontoggle: (node: number) => void;
}
let { player, node, ontoggle }: Props = $props();

const { key, began, leader, candidates, down, timers, copies } = $derived(player.state);
const isDown = $derived(down.includes(node));
const isStorage = $derived(!COORDINATORS.includes(node));
const own = $derived(copies.filter((copy) => copy.node === node));
/** The newest file on disk. Only a Raft entry remains visible once it has been deleted. */
const stored = $derived(
  own.findLast(
    ({ status, layer }) => status === 'durable' || (status === 'deleted' && layer === 'Raft log'),
  ),
);
const shown = $derived(own.filter((copy) => copy === stored || /volatile|lost/.test(copy.status)));
const nameOf = ({ layer }: PlacedCopy) => layer.split(' ')[0];
/** The kinds of files that have held the put before. */
const replaced = $derived(
  new Set(own.filter(({ status }) => status === 'deleted').map(nameOf)).difference(
    new Set([stored && nameOf(stored)]),
  ),
);
const hasMemtable = $derived(!isDown && own.some((copy) => copy.layer === 'log' && isLive(copy)));
const role = $derived(
  node === leader ? 'leader' : leader && !isStorage && !isDown ? 'follower' : '',
);
const timer = $derived(isDown ? undefined : timers[node]);

/** Returns 0 in memory and 1 on disk. A copy that a crash will erase stays in memory. */
function depthOf({ file, status, timeTicks }: PlacedCopy): number {
  if (status !== 'volatile') return Number(status !== 'lost');
  const next = player.entries
    .slice(player.cursor)
    .find(
      ({ event, ...on }) => on.node === node && event.type === 'put.copy' && event.file === file,
    );
  if (next?.event.type !== 'put.copy' || next.event.status !== 'durable') return 0;
  return ((player.nowTicks - timeTicks) / (next.timeTicks - timeTicks)) ** 4;
}

/** Only the leader knows of the commit at first. */
function conceptOf({ status }: PlacedCopy): string {
  if (status === 'deleted') return 'lost';
  return node === leader && status === 'durable' && began.majority ? 'committed' : status;
}
</script>

<div class={['server', { storage: isStorage, off: isDown }]}>
  <Server
    {node}
    {isDown}
    label={role || (timer ? 'timer' : '')}
    isLeader={node === leader}
    isCandidate={candidates.includes(node)}
    timerLeft={timer && Math.max(timer.deadlineTicks - player.nowTicks, 0) / timer.timeoutTicks}
    isTabStop={node === COORDINATORS[0]}
    description="{isDown ? 'Restart' : 'Crash'} {letterOf(node)}"
    onselect={() => ontoggle(node)}
  >
    <i class="switch ui-center"><Icon name="power" size={16} /></i>
    <div class="rows">
      <span class="memory">memory</span>
      <span>
        {#if isStorage && stored}
          {#each replaced as name (name)}<s>{name}</s>{' '}{/each}
          {nameOf(stored)}
        {:else}
          disk
        {/if}
      </span>
      {#each shown as copy (copy.file)}
        <b
          class="shape card ui-center"
          data-concept={conceptOf(copy)}
          data-part={copy.layer.toLowerCase().replace(' ', '-')}
          style:--depth={depthOf(copy).toFixed(2)}
        >
          <span>{key}</span>
          {#if copy.layer.endsWith('table')}<i class="entry-stripes"></i>{/if}
        </b>
      {/each}
      {#if hasMemtable}
        <b class="shape card ui-center" data-concept="volatile" data-part="memtable">{key}</b>
      {/if}
    </div>
  </Server>
</div>

<style>
.server {
  height: 100%;
}

/* The switch takes the place of the power light. */
.server :global(:is(.light, .vents)) {
  display: none;
}

.switch {
  position: absolute;
  inset: 0 0 auto auto;
  width: 1.6rem;
  height: calc(var(--panel-height) - 1px);
  background: var(--surface);
  border-inline-start: 1px solid var(--line-strong);
  border-radius: 0 4.5px 0 0;
  color: var(--accent);
}

/* The timer covers the edge between two rows, so that nothing moves when it appears. */
.server :global(.timer) {
  z-index: 1;
  margin-block: -0.2em;
}

.rows {
  position: relative;
  display: grid;
  grid-template-rows: 1fr 1fr;
  height: 100%;
  color: var(--ink-soft);
}

.rows > span {
  align-content: center;
  padding-inline: 5px;
}

.storage .rows {
  text-align: end;
}

@container (width < 34rem) {
  s {
    display: none;
  }
}

.memory {
  background: var(--c-volatile-wash);
  border-block-end: 1px dashed var(--c-volatile);
}

/* As in Medium.svelte. */
.off .memory {
  background: #080c0a;
  color: #a8b5ac;
}

.card {
  position: absolute;
  inset: 1px calc(9cqw - var(--card-width) / 2 - 1.5px) auto;
  margin-inline-start: auto;
  overflow: hidden;
  translate: 0 calc(var(--depth, 0) * (100% + 3px));
}

.storage .card {
  margin-inline-start: 0;
}

.entry-stripes {
  position: absolute;
  inset: auto 0 0;
  min-height: 3px;
}
</style>
