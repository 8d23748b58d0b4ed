<script lang="ts">
// The log rotation figure, which shows how each log's header links it to the previous log.

import { currentBytes } from '../../../kit/draw/file-lanes.ts';
import {
  describeBatch,
  describeLog,
  type EngineEvent,
  type Recorded,
  WAL_FORMAT,
} from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { bytesOf } from '../../../kit/worlds/projections/files.ts';
import RotationStage from './RotationStage.svelte';
import { rotation } from './rotation-scenario.ts';
</script>

<Figure
  scenario={rotation}
  question="When a log fills up, how is the next one linked to it?"
  stageLabel="Logs"
  stageHeight="19rem"
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage(player)}
    <RotationStage {player} />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof rotation>)}
  {@const file = player.state.files.files.findLast(({ named }) => named !== 'deleted')}
  {#if file}
    {@const contents = bytesOf(file)}
    <Lazy
      load={() => import('../../../kit/draw/HexGrid.svelte')}
      props={{
        bytes: contents,
        label: file.name,
        spans: describeLog(WAL_FORMAT, contents, describeBatch).children ?? [],
        // The cast is safe because client events refer to no file.
        current: currentBytes(file.name, player.entry as Recorded<EngineEvent> | undefined),
        rowsMax: 8,
      }}
    />
  {:else}
    <p>There is no log.</p>
  {/if}
{/snippet}
