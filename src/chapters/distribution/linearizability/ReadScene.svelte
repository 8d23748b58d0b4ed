<script lang="ts">
// Draws three servers, each with its value of x, and their clients.
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { RaftLayout } from '../../../systems/raft/draw/raft-layout.ts';
import { labeledView } from '../../../systems/raft/draw/view.ts';
import { isStale } from '../../../systems/raft/narrate-pair.ts';
import { nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';

interface Props {
  state: RaftState;
  nowTicks: number;
  partPrefix?: string;
}
let { state: now, nowTicks, partPrefix = '' }: Props = $props();

const LAYOUT: RaftLayout = {
  spots: { 100: [24, 12], 101: [76, 12], 1: [18, 49], 2: [18, 88], 3: [82, 68] },
  links: [
    [1, 2],
    [1, 3],
    [2, 3],
  ],
};

const view = $derived(
  labeledView(now, ({ kind, isReply }) =>
    kind !== 'client' ? '' : isReply ? 'response' : 'request',
  ),
);

/** A read's result is cleared by the next put, so that it isn't mistaken for a later one. */
const clients = $derived(
  view.clients.map((client) => {
    const last = now.operations.at(-1);
    if (client.call !== 'get' || !last) return client;
    if (last.call === 'put') return { ...client, call: '', stage: 'idle', tone: undefined };
    return isStale(last, now)
      ? { ...client, stage: `${client.stage}, stale`, tone: 'trouble' as const }
      : client;
  }),
);

/** Returns the value of the last put that a server has applied. */
function valueOn(id: number): string {
  const applied = nodeOf(now, id)?.log.appliedIndex ?? 0;
  const put = now.operations.findLast(
    ({ call, appliedIndex }) => call === 'put' && appliedIndex > 0 && appliedIndex <= applied,
  );
  return put ? `x = ${put.value}` : 'no x';
}
</script>

<div>
  <RaftCluster
    view={{ ...view, clients }}
    {nowTicks}
    {partPrefix}
    layout={LAYOUT}
    hasTimers={false}
  >
    {#snippet inside({ id })}<b>{valueOn(id)}</b>{/snippet}
  </RaftCluster>
</div>

<style>
/* A leader's slow-clock tag would otherwise cover its crown. */
div :global(.leader .tag) {
  translate: 0 -1.1rem;
}
</style>
