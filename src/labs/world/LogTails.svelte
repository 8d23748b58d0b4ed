<script lang="ts">
// The newest entries of each log, beside the ring. An entry shows its term, as in the Raft paper.

import { letterOf } from '../../kit/text/nodes.ts';
import { colorOfTerm } from '../../systems/raft/draw/logs/layout.ts';
import { lastIndex } from '../../systems/raft/projection/log.ts';
import type { NodeView } from '../../systems/raft/projection/node.ts';

let { nodes }: { nodes: readonly NodeView[] } = $props();

const COLUMNS = 8;

const skipped = $derived(Math.max(0, ...nodes.map(({ log }) => lastIndex(log) - COLUMNS)));
</script>

<div class="tails ui-small" style:--columns={COLUMNS}>
  Terms in each log, from index {skipped + 1}
  {#each nodes as { id, log } (id)}
    <p>
      <span class="node" data-node={id}>{letterOf(id)}</span>
      {#each log.entries.filter(({ index }) => index > skipped) as { index, term } (index)}
        <b
          class={{ committed: index <= log.commitIndex }}
          style:grid-column={index - skipped + 1}
          style:--term={colorOfTerm(term)}
        >
          {term}
        </b>
      {:else}
        <span style:grid-column="2 / -1">log ends at {lastIndex(log)}</span>
      {/each}
    </p>
  {/each}
</div>

<style>
p {
  display: grid;
  grid-template-columns: repeat(calc(var(--columns) + 1), 1.4rem);
  gap: 2px;
  padding-top: 2px;
}

b {
  border: 1px solid var(--term);
  text-align: center;
  color: var(--term);
}

.committed {
  background: var(--term);
  color: var(--on-solid);
}

@media (width < 40rem) {
  .tails {
    display: none;
  }
}
</style>
