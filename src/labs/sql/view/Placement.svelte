<script lang="ts">
// Loads the reader's file again, on the cluster instead of one store or the other way around.
import { LAB_ACTIONS, type LabAction, type OpenAction } from '../actions.ts';
import { CLUSTER_BYTES_MAX, CLUSTER_LIMITS_TEXT, CLUSTER_ROWS_MAX } from '../limits.ts';
import type { LabState } from '../state.ts';

interface Props {
  lab: LabState;
  file: OpenAction;
  fileBytes: number;
  onact: (action: LabAction) => void;
}
let { lab, file, fileBytes, onact }: Props = $props();

const rowCount = $derived(lab.schema.reduce((sum, table) => sum + table.rowCount, 0));
const isTooLarge = $derived(
  lab.isOnStore && (fileBytes > CLUSTER_BYTES_MAX || rowCount > CLUSTER_ROWS_MAX),
);

function move(): void {
  const isOnStore = lab.isOnStore ? undefined : true;
  onact(LAB_ACTIONS.parse({ ...file, timeMs: Date.now(), isOnStore }) as LabAction);
}
</script>

<div class="ui-row">
  <button
    class="action"
    type="button"
    data-primary={lab.isOnStore ? '' : undefined}
    disabled={isTooLarge}
    onclick={move}
  >
    {lab.isOnStore ? 'Load on three servers' : 'Load on one store'}
  </button>
  <span class="ui-note">
    {#if isTooLarge}
      This database is too large for the cluster, which takes up to {CLUSTER_LIMITS_TEXT}.
    {:else}
      This loads the file again, without your changes. The cluster takes up to {CLUSTER_LIMITS_TEXT}.
    {/if}
  </span>
</div>
