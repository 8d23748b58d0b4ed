<script lang="ts">
// Selects how Ann's transaction reads the calendar.
import { READ_NAMES, type ReadName } from './reads.ts';
import { replan, type ValidationPlayer } from './replan.ts';

let { player }: { player: ValidationPlayer } = $props();
</script>

<label>
  Ann reads
  <select
    class="control"
    value={player.state.plan.read}
    onchange={({ currentTarget }) => replan(player, { read: currentTarget.value as ReadName })}
  >
    {#each READ_NAMES as name (name)}<option>{name}</option>{/each}
  </select>
</label>

<style>
label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  margin-bottom: var(--space-3);
  white-space: nowrap;
}

select {
  min-width: 0;
}
</style>
