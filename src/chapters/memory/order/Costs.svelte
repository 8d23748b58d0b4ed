<script lang="ts">
// The cost of the current call in one of the two structures, counted from events.
import type { Side } from './keys.ts';
import type { Effort } from './projection.ts';

let { effort, side }: { effort: Effort; side: Side } = $props();

const rows = $derived(
  side === 'hash'
    ? [
        ['keys hashed', effort.hashed],
        ['buckets', effort.buckets.size],
        ['entries checked', effort.compared + effort.looked],
      ]
    : [
        ['keys compared', effort.compared],
        ['entries checked', effort.looked],
      ],
);
</script>

<dl class="sums">
  {#each rows as [what, count] (what)}
    <div>
      <dt>{what}</dt>
      <dd>{count}</dd>
    </div>
  {/each}
  <div class="answer">
    <dt>result</dt>
    <dd>{effort.answer === undefined ? '' : effort.answer.join(' ') || 'nothing'}</dd>
  </div>
</dl>

<style>
.answer {
  flex-basis: 100%;
}
</style>
