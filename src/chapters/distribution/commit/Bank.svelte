<script lang="ts">
// The state of the bank: the coordinators, the balances on each storage server, and the total
// according to the log.
import { letterOf } from '../../../kit/draw/nodes.ts';
import { coordinatorsIn, type DatabaseState, moneyIn } from '../../../kit/worlds/database/state.ts';
import { ACCOUNTS, balancesOf } from './transfer.ts';

let { state }: { state: DatabaseState } = $props();

const money = $derived(moneyIn(state));
</script>

<div class="bank">
  <div class="account">
    <span>Log</span>
    {#each coordinatorsIn(state) as { id, machine, role } (id)}
      <span class="copy coordinator" data-down={machine === 'down' ? '' : undefined}>
        <span class="node" data-node={id}>{letterOf(id)}</span>
        {#if machine === 'down'}<s>down</s>{:else if role === 'leader'}leader{/if}
      </span>
    {/each}
  </div>
  {#each ACCOUNTS as { name, key } (key)}
    <div class="account">
      <span>{name}</span>
      {#each balancesOf(state, key) as { node, isDown, balance } (node)}
        <span class="copy" data-down={isDown ? '' : undefined}>
          <span class="node" data-node={node}>{letterOf(node)}</span>
          <b>{balance ?? '–'}</b>
        </span>
      {/each}
    </div>
  {/each}
  <p class="sum">in the log <b>{money ?? '–'}</b></p>
</div>

<style>
.bank {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  margin-block: var(--space-3);
  padding-block: var(--space-2);
  border-block: 1px solid var(--line);
}

/* As the first child, it needs no border in addition to the figure's. */
.bank:first-child {
  margin-block-start: 0;
  padding-block-start: 0;
  border-block-start: 0;
}

.account,
.copy {
  display: flex;
  gap: var(--space-2);
  align-items: center;
}

.copy {
  min-width: 4.5rem;
  min-height: 1.9rem;
  padding: 0 var(--space-2);
  border: var(--stroke) solid var(--line-strong);
  font-family: var(--font-mono);
}

.coordinator {
  gap: var(--space-1);
  min-width: 4.9rem;
  padding: 0 var(--space-1);
  font-size: var(--text-label);
}

.copy b {
  margin-inline-start: auto;
}

.copy[data-down] {
  border-style: dashed;
  text-decoration: line-through;
  color: var(--ink-soft);
}

.sum {
  margin: 0 0 0 auto;
  font-family: var(--font-mono);
}

.sum b {
  font-size: 1.25rem;
}

@container figure (width < 40rem) {
  .coordinator {
    min-width: 4.5rem;
  }

  .sum {
    margin-inline-start: 0;
  }
}
</style>
