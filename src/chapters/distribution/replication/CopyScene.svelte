<script lang="ts">
// Draws one write: the waiting client, the leader and its followers, and on each server the
// entry's copy in the log and the value in the state machine.
import type { ComponentProps } from 'svelte';
import { FIRST_CLIENT, majority } from '../../../kit/engine.ts';
import { appliedOn } from '../../../systems/raft/draw/logs/layout.ts';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { Spots } from '../../../systems/raft/draw/raft-layout.ts';
import Tally from '../../../systems/raft/draw/Tally.svelte';
import { labeledView } from '../../../systems/raft/draw/view.ts';
import { entryAt } from '../../../systems/raft/projection/log.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { copyOn, entryOn, labelOf, latestWrite } from './story.ts';

interface Props extends Pick<
  ComponentProps<typeof RaftCluster>,
  'selected' | 'onselect' | 'children'
> {
  state: RaftState;
  nowTicks: number;
}
let { state: now, nowTicks, ...selecting }: Props = $props();

const WHERE = { none: 'no copy', volatile: 'in memory', durable: 'on disk' } as const;

const write = $derived(latestWrite(now));
/** The server drawn on top: the leader, or the last server that led. */
const head = $derived(
  leadersOf(now)[0]?.id ?? now.terms.findLast(({ leader }) => leader)?.leader ?? 3,
);
const followers = $derived([1, 2, 3, 4, 5].filter((id) => id !== head));
const spots: Spots = $derived({
  [FIRST_CLIENT]: [12, 24],
  [head]: [63, 24],
  ...Object.fromEntries(followers.map((id, at) => [id, [12 + 25.3 * at, 81]])),
});
const links = $derived([FIRST_CLIENT, ...followers].map((id) => [head, id] as const));

/** Reports whether any server knows that this server's entry for the write is committed. */
function isCommitted(node: NodeView): boolean {
  const { index = 0, term } = entryOn(node, write) ?? {};
  return now.nodes.some(
    ({ log }) => log.commitIndex >= index && entryAt(log, index)?.term === term,
  );
}
</script>

<Tally
  label="Confirmed copies"
  counted={write?.confirmed ?? []}
  needed={majority(now.nodes.length)}
/>
<div class="copies ui-narrow">
  <RaftCluster
    view={labeledView(now, labelOf)}
    {nowTicks}
    layout={{ spots, links, clearance: 21 }}
    hasTimers={false}
    {...selecting}
  >
    {#snippet inside({ id })}
      {const node = $derived(now.nodes[id - 1] as NodeView)}
      {const copy = $derived(copyOn(node, write))}
      {const applied = $derived(appliedOn(now, node))}
      {const value = $derived(
        typeof applied === 'object' && node.machine !== 'down' ? applied.value : '',
      )}
      <span
        class={['ui-cell', { shape: copy !== 'none' }]}
        data-concept={copy === 'durable' && isCommitted(node) ? 'committed' : copy}
      >
        {copy === 'none' ? '' : write?.text}
      </span>
      {WHERE[copy]}
      <span class="data">store <b class={{ filled: value }}>{value}</b></span>
    {/snippet}
  </RaftCluster>
</div>

<style>
.copies {
  --scene-height: 17.5rem;
  --scene-height-wide: calc(16.75rem + var(--stage-spare));
  --server-width: 5.6em;
  --server-height: 7.2em;
}

.copies :global(.server-menu .figure-actions) {
  grid-auto-flow: column;
}

.ui-cell {
  width: 4.4em;
  margin-inline: auto;
  font-size: inherit;
}

.data {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  justify-content: center;
  height: 1.7em;
  border-top: 1px solid var(--line-strong);
}

.data b {
  width: 1.7em;
  height: 1.35em;
  overflow: hidden;
  box-shadow: inset 0 0 0 1px var(--line-strong);
  border-radius: var(--radius);
  line-height: 1.35;
}

.data .filled {
  background: var(--s-committed);
  box-shadow: none;
  color: var(--on-solid);
}
</style>
