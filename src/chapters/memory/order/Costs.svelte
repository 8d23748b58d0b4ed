<script lang="ts">
// The cost of the current call in one of the two structures, counted from events.
import type { Effort } from './projection.ts';
import type { Side } from './world.ts';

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

<dl>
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
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  margin: 0;
  font-size: var(--text-label);
}

div {
  display: flex;
  gap: var(--space-1);
  align-items: baseline;
}

.answer {
  flex: 1 0 100%;
  min-height: 1.4rem;
}

@container figure (width < 34rem) {
  .answer {
    min-height: 2.8rem;
  }
}

dt {
  font-weight: 400;
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}
</style>
