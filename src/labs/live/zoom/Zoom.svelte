<script lang="ts">
// Zooms into one server of a running cluster, or follows one transaction through every layer.
import { untrack } from 'svelte';
import type { TransactionName } from '../../../kit/worlds/database/state.ts';
import type { Instant, ZoomPath } from './instant.ts';
import Levels from './Levels.svelte';

interface Props {
  run: Instant;
  /** An empty path follows the newest transfer that a storage server has applied. */
  path: ZoomPath;
  /** Any value that changes whenever the run's machine has moved. */
  revision: unknown;
  onclose: () => void;
}
let { run, path, revision, onclose }: Props = $props();

function newest({ state }: Instant): TransactionName | undefined {
  const applied = Math.max(...state.storage.map((server) => server.applied));
  const stored = state.log.findLast((one) => one.transaction && one.version <= applied);
  return stored?.transaction ?? state.transactions.at(-1);
}

/** Chosen once, so that the view stays with this transfer while the run plays. */
const fallback = untrack(() => newest(run)) ?? { client: 0, id: 0 };
const start = $derived(
  path.node === undefined && !path.transaction ? { transaction: fallback } : path,
);
</script>

<Levels {run} {revision} {start} {onclose} />
