<script lang="ts">
// The log as a tape, and what the lines below it are.
import type { DatabaseState } from '../../shared/database/state.ts';
import Tape from '../../shared/database/Tape.svelte';
import { tapeOf } from '../../shared/database/tape.ts';

let { state }: { state: DatabaseState } = $props();

/** The last two transactions have room above it. */
const TRANSACTIONS = 2;
</script>

<Tape {...tapeOf(state, TRANSACTIONS)} />
<p>The log, and how far each storage server has followed it</p>

<style>
  p {
    margin: var(--space-1) 0 0;
    font-size: var(--text-label);
    color: var(--ink-soft);
  }
</style>
