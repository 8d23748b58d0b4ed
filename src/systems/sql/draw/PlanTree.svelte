<script lang="ts">
// A query plan as an indented tree, like the output of EXPLAIN. Rows flow upward.
import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import { counted, grouped } from '../../../kit/text/format.ts';
import { firstMisestimate } from '../misestimate.ts';

interface Props {
  plan: PlanNode;
  /** Adds the estimated rows of each operator, and marks the first that is badly wrong. */
  hasEstimates?: boolean;
}
let { plan, hasEstimates = false }: Props = $props();

const wrong = $derived(hasEstimates ? firstMisestimate(plan)?.node : undefined);
</script>

{#snippet branch(node: PlanNode)}
  {const { operator, detail, actual, children } = $derived(node)}
  {const estimated = $derived(hasEstimates ? node.estimatedRows : undefined)}
  <li>
    <div class={['operator', { wraps: hasEstimates, wrong: node === wrong }]}>
      <span><b>{operator}</b> <span class="detail ui-break">{detail}</span></span>
      {#if actual}
        <span class="actual">
          {#if node === wrong}<span role="img" aria-label="Wrong estimate:">✗</span>{/if}
          {#if actual.keys > 0}{counted(actual.keys, 'key')} →{/if}
          {counted(actual.rows, 'row')}
          {#if estimated !== undefined}(estimated {grouped(estimated)}){/if}
        </span>
      {:else if estimated !== undefined}
        <span class="actual">estimated {counted(estimated, 'row')}</span>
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

.wraps {
  flex-wrap: wrap;
  row-gap: 0;
}

.wraps .actual {
  margin-inline-start: auto;
  white-space: normal;
}

.wrong {
  background: var(--c-corrupt-wash);
}

.wrong .actual {
  color: var(--ink);
  font-weight: 700;
}
</style>
