<script lang="ts">
// The opening figure's tables after a partial compaction, and a read of the deleted key.
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import MergeTables from './MergeTables.svelte';
import { NO_TABLES } from './merge-projection.ts';
import { RUNS } from './what-if.ts';

/** Both positions draw this run's tables, with a hole for any entry that their own run lacks. */
const kept = RUNS[1]!;
const sequencesIn = ({ tables }: typeof kept) =>
  tables.flatMap(({ rows }) => rows.map(({ sequence }) => sequence));

function describe({ tables: [output], key, value, checks }: (typeof RUNS)[number]): Position {
  const last = checks.at(-1)?.table;
  return {
    stop: output?.rows.some((row) => row.value === null) ? 'kept' : 'dropped',
    answer: value
      ? `Without the tombstone in the merge’s output, table ${output?.number}, the deleted ${key} comes back from table ${last}.`
      : `If the merged table ${last} keeps the tombstone, a read stops there, so ${key} stays deleted.`,
    outcomes: { [`Read of ${key}`]: outcome(value ? `old value, ${value}` : 'not found', !value) },
  };
}
</script>

<WhatIf
  question="What if the merge dropped the tombstone?"
  control="Tombstone"
  origin="the engine, with and without its tombstone rule"
  chapter="tree/compaction"
  runs={RUNS}
  {describe}
>
  {#snippet drawing(run)}
    {const dropped = $derived(sequencesIn(kept).filter((one) => !sequencesIn(run).includes(one)))}
    {const { key, checks } = $derived(run)}
    <div>
      <MergeTables now={{ ...NO_TABLES, tables: kept.tables, dropped, key, checks }} />
    </div>
  {/snippet}
</WhatIf>

<style>
div :global([data-part='found']) {
  outline: 3px solid var(--highlight);
}

div :global(.entry[data-concept='lost']) {
  background: var(--c-corrupt-wash);
  border: 2px dotted var(--wrong);

  & > :global(*) {
    display: none;
  }
}
</style>
