<script lang="ts">
// The frame of the index advice, which stands out while an index is missing or has helped.
import type { Tables } from '../../../systems/sql/answer-schema.ts';
import { statusOf } from '../advice.ts';
import type { Tuning } from '../events.ts';
import Advice from './Advice.svelte';
import Panel from './Panel.svelte';

interface Props {
  tuning: Tuning | undefined;
  tables: Tables;
  isBusy: boolean;
  ontry: (text: string) => void;
}
let { tuning, tables, isBusy, ontry }: Props = $props();

const NOTES = { missing: 'An index is missing', helped: 'The index helps' };

const status = $derived(isBusy ? undefined : statusOf(tuning));
</script>

<div data-status={status}>
  <Panel title="Index advice" note={status ? NOTES[status] : ''} isUrgent grows isOutdated={isBusy}>
    {#if tuning}
      <Advice {tuning} {tables} {isBusy} {ontry} />
    {:else}
      Run a query. If an index is missing, this panel names it, and one press compares the keys read
      with and without it.
    {/if}
  </Panel>
</div>

<style>
div {
  min-width: 0;
  border-radius: var(--radius);
}

[data-status] {
  --panel-tone: var(--c-current);
  --panel-background: var(--c-current-wash);
  background: var(--panel-background);
  outline: 2px solid var(--panel-tone);
  outline-offset: 6px;
  box-shadow: 0 0 0 6px var(--panel-background);
}

[data-status='helped'] {
  --panel-tone: var(--right);
  --panel-background: var(--surface);
}
</style>
