<script lang="ts">
// Follows one transaction of a running cluster through every layer.
import { untrack } from 'svelte';
import type { TransactionName } from '../../../kit/worlds/database/state.ts';
import type { Instant } from './instant.ts';
import Levels from './Levels.svelte';

interface Props {
  run: Instant;
  /** Defaults to the newest transfer that a storage server has applied. */
  transaction?: TransactionName | undefined;
  /** Any value that changes whenever the run's machine has moved. */
  revision: unknown;
  onclose: () => void;
}
let { run, transaction, revision, onclose }: Props = $props();

function newest({ state }: Instant): TransactionName | undefined {
  const applied = Math.max(...state.storage.map((server) => server.applied));
  const stored = state.log.findLast((one) => one.transaction && one.version <= applied);
  return stored?.transaction ?? state.transactions.at(-1);
}

/** Chosen once, so that the view stays with this transfer while the run plays. */
const fallback = untrack(() => newest(run)) ?? { client: 0, id: 0 };
const followed = $derived(transaction ?? fallback);
</script>

{#key `${followed.client}.${followed.id}`}
  <Levels {run} {revision} start={{ transaction: followed }} {onclose} />
{/key}
