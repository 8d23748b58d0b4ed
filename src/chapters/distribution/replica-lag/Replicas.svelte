<script lang="ts">
// Draws a trial: three servers with their logs, the clients, and the messages between them.
import Cells from '../../../kit/draw/Cells.svelte';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { Spots } from '../../../systems/raft/draw/raft-layout.ts';
import type { DrawnServer, RaftView } from '../../../systems/raft/draw/raft-view.ts';
import { seesUpdate } from './check.ts';
import type { TrialView } from './projection.ts';
import { nameOf } from './story.ts';
import { A, ANN, B, BOB, C, type Call, NEW, OLD, SERVERS } from './trial.ts';

let { view, nowTicks }: { view: TrialView; nowTicks: number } = $props();

const hasBob = $derived(view.trial.story === 'partition');
const [top, middle] = $derived(hasBob ? [17, 55] : [23, 82]);
const spots: Spots = $derived({
  [A]: [17, top],
  [B]: [83, top],
  [ANN]: [17, middle],
  [C]: [83, middle],
  [BOB]: [83, 90],
});
/** The follower that a client reads from. In a failover, that is only the promoted one. */
const follower = $derived(view.trial.story === 'failover' ? view.leader : C);
const links = $derived([
  ...SERVERS.filter((id) => id !== view.leader).map((id) => [view.leader, id] as const),
  [ANN, A],
  ...(follower === A ? [] : [[hasBob ? BOB : ANN, follower] as const]),
] as const);
const isCut = $derived(view.network.severed.length > 0);

const cluster: RaftView = $derived({
  servers: SERVERS.map(serverOf),
  clients: (hasBob ? [ANN, BOB] : [ANN]).map((id) => ({
    id,
    name: nameOf(id),
    ...screenOf(view.calls[id]),
  })),
  messages: view.network.messages
    .filter(({ fate }) => fate === 'flying')
    .map((message) => ({ ...message, label: message.note })),
  severed: view.network.severed,
});

function serverOf(id: number): DrawnServer {
  const isDown = id === view.down;
  const role = id === view.leader && !isDown ? 'leader' : 'follower';
  const isBehind = (view.logs[id]?.length ?? 0) < (view.logs[view.leader]?.length ?? 0);
  return {
    id,
    name: nameOf(id),
    label: isDown ? undefined : role,
    machine: isDown ? 'down' : 'up',
    role,
    warning: isBehind ? 'behind' : undefined,
  };
}

function screenOf(call: Call | undefined) {
  if (!call) return { call: 'Profile', stage: `City: ${OLD}` };
  const { request, response, waitedMs } = call;
  const text = request.type === 'write' ? `Save ${NEW}` : 'Load profile';
  if (waitedMs === undefined) return { call: text, stage: 'waiting' };
  if (!response) return { call: text, stage: 'timed out', tone: 'trouble' } as const;
  if (response.type !== 'value') return { call: text, stage: 'saved', tone: 'success' } as const;
  const tone = seesUpdate(call) ? 'success' : 'trouble';
  return { call: text, stage: `City: ${response.value}`, tone } as const;
}
</script>

<div class={['replicas ui-narrow', { tall: hasBob }]}>
  <RaftCluster view={cluster} {nowTicks} layout={{ spots, links, clearance: 31 }}>
    {#snippet ground()}
      {#if isCut}<path class="wall" d="M100 35H56V100" />{/if}
    {/snippet}
    {#if isCut}<b class="ui-bad">network partition</b>{/if}
    {#snippet inside({ id })}
      {const log = $derived(view.logs[id] ?? [])}
      <div class="log ui-note">
        log
        <Cells
          label="Log of {nameOf(id)}"
          cells={log.map((detail, at) => ({
            key: `record-${id}-${at}`,
            label: at + 1,
            detail,
            concept: 'durable',
          }))}
        />
      </div>
    {/snippet}
  </RaftCluster>
</div>

<style>
.replicas {
  --scene-height: 15rem;
  --scene-height-wide: calc(17rem + var(--stage-spare));
  --server-width: clamp(5.75rem, 31cqw, 8.5rem);
  --server-height: 5.4rem;
  --client-width: var(--server-width);
  --client-height: 4rem;

  max-width: 36rem;
}

.tall {
  --scene-height: 20rem;
  --scene-height-wide: calc(20rem + var(--stage-spare));
}

.log {
  width: calc(var(--server-width) - 3px);
  text-align: start;
  padding: 1px 3px;
}

b {
  inset: auto 46% 0 auto;
}

.wall {
  fill: none;
  stroke: var(--c-corrupt);
  stroke-width: 3;
}
</style>
