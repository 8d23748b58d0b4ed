<script lang="ts">
// The log bytes figure, in which the reader damages a log and sees how recovery handles the damage.
import { untrack } from 'svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import LogStage from './LogStage.svelte';
import { lastChangeOf } from './projection.ts';
import RecordsStage from './RecordsStage.svelte';
import { flipOf, logBytes } from './scenario.ts';
import type { LogAction } from './world.ts';

/** The last byte of the last record, which is selected until the reader changes a byte. */
const LAST_BYTE = 243;
const FIRST_SELECTED = 1;

const player = new Player(logBytes);
const log = $derived(player.state.log);
const change = $derived(lastChangeOf(player.entries, player.cursor));

/** The index of the selected record. A change to the log selects the record that it damaged. */
let chosen = $derived.by(() => {
  const at = change?.offset;
  if (at === undefined) return FIRST_SELECTED;
  return Math.max(
    untrack(() => log.records).findLastIndex(({ offset }) => offset <= at),
    0,
  );
});
const selected = $derived(Math.min(chosen, log.records.length - 1));

const flip: Button<LogAction> = $derived.by(() => {
  const record = log.records[selected];
  const isWhole = record && record.offset + record.size <= log.bytes.length;
  return {
    action: flipOf(player.state, record?.write ?? -1),
    label: 'Flip a bit',
    kind: 'fault',
    unavailable: isWhole ? undefined : 'The file ends before the end of this record.',
  };
});
</script>

<Figure
  {player}
  question="If one bit of the log flips, does the store notice?"
  stageLabel="Records"
  stageHeight="20rem"
  actions={(_, tab) => (tab === 'stage' ? [flip, ...player.buttons] : [])}
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage({ state })}
    <RecordsStage {state} {selected} onselect={(index) => (chosen = index)} />
  {/snippet}
</Figure>

{#snippet bytes()}<LogStage {player} start={change?.offset ?? LAST_BYTE} />{/snippet}
