<script lang="ts">
// The log bytes figure, in which the reader damages a log and sees how recovery handles the damage.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import LogStage from './LogStage.svelte';
import { lastChangeOf } from './projection.ts';
import RecordsStage from './RecordsStage.svelte';
import { logBytes } from './scenario.ts';

/** The last byte of the last record, which is selected until the reader changes a byte. */
const LAST_BYTE = 243;
</script>

<Figure
  scenario={logBytes}
  question="If one bit of the log flips, does the store notice?"
  stageLabel="Records"
  stageHeight="24rem"
  actions="none"
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage(player)}
    <RecordsStage {player} />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof logBytes>)}
  <LogStage {player} start={lastChangeOf(player.entries, player.cursor)?.offset ?? LAST_BYTE} />
{/snippet}
