<script lang="ts">
// The cost of the current call in one of the two structures, counted from events.
import Sums from '../../../kit/ui/Sums.svelte';
import type { Side } from './keys.ts';
import type { Effort } from './projection.ts';

let { effort, side }: { effort: Effort; side: Side } = $props();

const { hashed, buckets, compared, looked, answer } = $derived(effort);
</script>

{#if side === 'hash'}
  <Sums
    sums={{ 'keys hashed': hashed, buckets: buckets.size, 'entries checked': compared + looked }}
  />
{:else}
  <Sums sums={{ 'keys compared': compared, 'entries checked': looked }} />
{/if}
<Sums sums={{ result: answer === undefined ? '' : answer.join(' ') || 'nothing' }} />
