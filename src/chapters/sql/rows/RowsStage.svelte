<script lang="ts">
// The stage of the rows figure, from top to bottom: the statement, its keys and its log record.

import { actInPlace } from '../../../kit/play/act-in-place.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import KeyColumn from './KeyColumn.svelte';
import LogRecord from './LogRecord.svelte';
import { beforeFirstSync, firstInsert, type RowsScenario } from './scenario.ts';
import { INDEXED_COLUMNS } from './world.ts';

let { player }: { player: PlayerOf<RowsScenario> } = $props();

const { scenario, state } = $derived(player);

const INDEX_COUNTS = [0, 1, 2].map((count) => [count, String(count)] as const);

function setIndexCount(count: number): void {
  player.replace({ ...scriptOf(scenario), actions: firstInsert(count) }, 'script');
  player.seek(beforeFirstSync(player.entries));
}
</script>

<div class="stage">
  <!-- Non-breaking spaces keep the values on one line. -->
  <Statement text={state.statement.replaceAll(', ', ',\u00a0')} />
  <div class:off={state.isOff}>
    <div class="columns">
      <KeyColumn {state} />
      {#each INDEXED_COLUMNS.slice(0, state.indexCount) as column (column)}
        <KeyColumn {state} {column} />
      {/each}
    </div>
    <LogRecord {state} />
  </div>
  <div class="controls">
    <RadioRow
      label="Indexes"
      options={INDEX_COUNTS}
      value={state.indexCount}
      onchoose={setIndexCount}
    />
    {#each player.buttons as { action, kind, unavailable }, place (place)}
      <button
        class="action"
        type="button"
        data-kind={kind}
        disabled={unavailable !== undefined}
        title={unavailable}
        onclick={() => actInPlace(player, action)}
      >
        {scenario.label(action)}
      </button>
    {/each}
  </div>
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-4);
}

.columns {
  display: grid;
  grid-template-columns: 1.75fr 1fr 1fr;
  gap: var(--space-6);
}

.off {
  filter: grayscale(1);
}

.controls {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

.controls > :global(:first-child) {
  margin-inline-end: auto;
}

@container figure (width < 40rem) {
  .stage,
  .columns {
    gap: var(--space-2);
  }

  .controls > :global(:first-child) {
    width: 100%;
  }

  .action {
    flex: 1;
    justify-content: center;
  }
}
</style>
