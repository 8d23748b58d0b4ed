<script lang="ts">
// Figure: an INSERT becomes keys, and the keys become one log record.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RowsStage from './RowsStage.svelte';
import { recordSpans } from './record.ts';
import { rows } from './scenario.ts';
</script>

<Figure
  scenario={rows}
  question="Where does a row go?"
  stageLabel="Keys"
  stageHeight="26rem"
  actions="none"
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
  source={false}
>
  {#snippet stage(player)}
    <RowsStage {player} />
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
