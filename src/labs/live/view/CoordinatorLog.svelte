<script lang="ts">
// The inside of a coordinator: its role, and the newest entries of its Raft log. An entry is solid
// once this coordinator knows that it is committed.
import type { NodeView } from '../../../projections/cluster-node.ts';

let { node }: { node: NodeView } = $props();

const ENTRIES_SHOWN = 6;

const log = $derived(node.log);
const entries = $derived(log.entries.slice(-ENTRIES_SHOWN));
const role = $derived(node.machine === 'up' ? node.role.replace('pre-', '') : node.machine);
</script>

<div class="inside">
  <span data-role={role}>{role}</span>
  <div class="log">
    {#each entries as { index }, place (place)}
      <i class:committed={index <= log.commitIndex}></i>
    {/each}
  </div>
</div>

<style>
  .inside {
    display: grid;
    align-content: space-evenly;
    height: 100%;
    padding-inline: 0.45em;
    contain: strict;
    text-align: center;
  }

  [data-role='leader'] {
    font-weight: 700;
  }

  [data-role='candidate'] {
    font-weight: 700;
    color: var(--r-candidate);
  }

  .log {
    display: grid;
    grid-template-columns: repeat(6, 1fr);
    gap: 2px;
    height: 0.75em;
  }

  i {
    background: var(--f-value);
    border: 1px dashed var(--x-intent);
    border-radius: 2px;
  }

  .committed {
    background: var(--x-committed);
    border: 0;
  }

  [data-role='down'] + .log {
    opacity: 0.3;
  }
</style>
