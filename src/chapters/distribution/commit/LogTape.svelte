<script lang="ts">
// The log drawn as a tape, with a legend for the lines below it.
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import Tape from '../../../kit/worlds/database/Tape.svelte';
import { tapeOf } from '../../../kit/worlds/database/tape.ts';

let { state }: { state: DatabaseState } = $props();

/** The number of recent transactions shown above the tape. */
const TRANSACTIONS = 2;
</script>

<Tape {...tapeOf(state, TRANSACTIONS)} />
<p>The log, and each storage server’s position in it</p>

<style>
p {
  margin: var(--space-1) 0 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>
