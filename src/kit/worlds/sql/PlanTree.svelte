<script lang="ts">
// A query plan as an indented tree, like the output of EXPLAIN. Rows flow upward.
import type { PlanNode } from '../../../../engine/sql/plan/plan-node.ts';
import { plural } from '../../ui/format.ts';

let { plan }: { plan: PlanNode } = $props();
</script>

{#snippet branch({ operator, detail, actual, children }: PlanNode)}
  <li>
    <div class="operator">
      <span><b>{operator}</b> <span class="detail ui-break">{detail}</span></span>
      {#if actual}
        <span class="actual">
          {#if actual.keys > 0}{plural(actual.keys, 'key')} →{/if}
          {plural(actual.rows, 'row')}
        </span>
      {/if}
    </div>
    {#if children.length > 0}
      <ul class="ui-list">
        {#each children as child, index (index)}{@render branch(child)}{/each}
      </ul>
    {/if}
  </li>
{/snippet}

<ul class="ui-list" aria-label="Query plan">{@render branch(plan)}</ul>

<style>
ul {
  font: var(--text-label) / 1.35 var(--font-ui);
}

li li {
  position: relative;
  padding-inline-start: var(--space-4);
}

li li::before {
  position: absolute;
  top: 0;
  left: 0.25rem;
  width: 0.5rem;
  height: 0.75em;
  content: '';
  border: solid var(--line-strong);
  border-width: 0 0 var(--stroke) var(--stroke);
}

.operator {
  display: flex;
  gap: var(--space-3);
  justify-content: space-between;
  padding-block: 1px;
}

.detail {
  color: var(--ink-soft);
  font: var(--text-min) var(--font-mono);
  font-variant-ligatures: none;
}

.actual {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
</style>
