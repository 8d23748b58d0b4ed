<script lang="ts">
// The plan of the latest statement, its first wrong estimate, and ANALYZE if that may correct it.

import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import { firstMisestimate, misestimateText } from '../../../systems/sql/misestimate.ts';
import type { StatementState } from '../state.ts';
import Panel from './Panel.svelte';

interface Props {
  statement: StatementState | undefined;
  isBusy: boolean;
  onrun: (text: string) => void;
}
let { statement, isBusy, onrun }: Props = $props();

const wrong = $derived(statement?.plan && firstMisestimate(statement.plan));
const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');
let root: HTMLElement;

function analyze({ text, analyzeSql }: StatementState): void {
  // The pressed button is about to disappear.
  root.focus({ preventScroll: true });
  onrun(`${analyzeSql}\n${text}`);
}
</script>

<div class="plan" tabindex="-1" bind:this={root}>
  <Panel title="Plan" note={wrong ? 'An estimate is wrong' : ''} isUrgent grows isOutdated={isBusy}>
    {#if statement?.plan}<PlanTree plan={statement.plan} hasEstimates />{:else}No query plan.{/if}
    {#if statement && wrong}
      <div class="remedy ui-row">
        <p>
          <b>{misestimateText(wrong)}</b>
          {#if statement.analyzeSql}
            The statistics may be out of date.
          {:else if !statement.outcome?.changes}
            The statistics are current, but they cannot predict everything, such as a condition on
            <a href="{base}sql/planner/#correlated-columns">correlated columns</a> or a function.
          {/if}
        </p>
        {#if statement.analyzeSql}
          <button class="action" type="button" disabled={isBusy} onclick={() => analyze(statement)}>
            Analyze and run again
          </button>
        {/if}
      </div>
    {/if}
  </Panel>
</div>

<style>
.plan {
  --panel-height: 4.25rem;
  width: 100%;
  outline: none;
}

.remedy {
  margin-block-start: var(--space-2);
}
</style>
