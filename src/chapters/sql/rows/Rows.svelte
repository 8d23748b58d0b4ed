<script lang="ts">
// Figure: an INSERT becomes keys, and the keys become one log record.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import RowsStage from './RowsStage.svelte';
import { recordSpans } from './record.ts';
import { firstInsert, rows } from './scenario.ts';
</script>

<Figure
  scenario={rows}
  question="Where does a row go?"
  stageLabel="Keys"
  stageHeight="24rem"
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
  source={false}
>
  {#snippet stage(player)}
    <RowsStage state={player.state} />
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Indexes"
      options={[0, 1, 2].map((count) => [count, String(count)] as const)}
      value={player.state.indexCount}
      onchoose={(count) => player.actInstead(firstInsert(count))}
    />
  {/snippet}
</Figure>

{#snippet bytes({ state: { record } }: PlayerOf<typeof rows>)}
  {#if record}
    <Lazy
      load={() => import('../../../kit/draw/HexGrid.svelte')}
      props={{ bytes: record, label: 'The log record as written', spans: recordSpans(record) }}
    />
  {:else}
    <p>The statement has not written a log record at this point.</p>
  {/if}
{/snippet}
