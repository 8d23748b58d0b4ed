<script lang="ts">
// The alert of an incident. It is separate from the panel, so that the map can follow it directly.
import type { LiveRun } from '../run/live-run.ts';
import { driverOf } from './incident-driver.ts';

let { run, text }: { run: LiveRun; text: string } = $props();

const isResolved = $derived(driverOf(run.machine).report?.resolved !== undefined);
</script>

<p class="ui-panel" class:resolved={isResolved}>
  <b>{isResolved ? 'Resolved' : 'Alert'}</b>
  {text}
</p>

<style>
p {
  border-left: 4px solid var(--wrong);
}

.resolved {
  border-color: var(--right);
}
</style>
