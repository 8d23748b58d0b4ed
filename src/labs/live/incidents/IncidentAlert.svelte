<script lang="ts">
// The alert of an incident. It is separate from the panel, so that the map can follow it directly.
import type { LiveRun } from '../run/live-run.ts';
import { driverOf } from './incident-driver.ts';

let { run, text }: { run: LiveRun; text: string } = $props();

const isResolved = $derived(driverOf(run.machine).report?.resolved !== undefined);
</script>

<p class:resolved={isResolved}><b>{isResolved ? 'Resolved' : 'Alert'}</b> {text}</p>

<style>
p {
  margin: 0;
  padding: var(--space-2) var(--space-3);
  background: var(--band);
  border-left: 4px solid var(--wrong);
}

b {
  margin-right: var(--space-1);
}

.resolved {
  border-color: var(--right);
}
</style>
