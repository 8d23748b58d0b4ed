<script lang="ts">
// The log bytes figure, in which the reader appends to a log, damages it, and sees what recovery does.
import { untrack } from 'svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import BytesStage from './BytesStage.svelte';
import ModesStage from './ModesStage.svelte';
import RecordsStage from './RecordsStage.svelte';
import { withCopy } from './record-view.ts';
import { APPEND, flipOf, logBytes, SCRIPT, TEXT_LENGTH_MAX } from './scenario.ts';
import { WRITES } from './world.ts';

/** The last byte of the last record, which is selected until the reader changes a byte. */
const LAST_BYTE = 243;
/** The index of the record that “Flip a bit” damages until one is selected. */
const DEFAULT_RECORD = 1;

const player = new Player(logBytes);
let key: string = $state(APPEND.key);
let value: string = $state(APPEND.value);

const log = $derived(withCopy((player.state.append ?? player.state).log));
const changedAt = $derived(player.state.changedAt);
/** Each cue starts a branch, which resets the selection. */
const branch = $derived(player.branches.currentId);

/** The index of the selected record. After a change, each event selects the record that it affects. */
let chosen = $derived.by(() => {
  void branch;
  if (changedAt === undefined) return undefined;
  void player.cursor;
  return Math.max(
    untrack(() => log.records).findLastIndex(({ offset }) => offset <= changedAt),
    0,
  );
});
const selected = $derived(Math.min(chosen ?? DEFAULT_RECORD, log.records.length - 1));
/** The script shows the records alone until one is selected. Any other run also shows fields. */
const showsFields = $derived(
  chosen !== undefined || player.run.history.actions.length !== SCRIPT.length,
);
const record = $derived(log.records[selected]);
const isWhole = $derived(record && record.offset + record.size <= log.bytes.length);
const offer = new Steady(
  () => player.playing,
  () => {
    const { append, isTorn } = player.state;
    const isDamaged = player.buttons[0]?.unavailable === undefined;
    const suggestsFlip = !isDamaged && !append && log.records.length > WRITES.length;
    return { isDamaged, isTorn, suggestsFlip };
  },
);
const { isDamaged, isTorn, suggestsFlip } = $derived(offer.value);

/** The reader's append, until its sync. */
const unsynced = $derived(
  player.state.append?.stage !== 'synced' ? player.state.append : undefined,
);

/** The steps of a change describe its record, so the choice of another one interrupts them. */
function select(index: number): void {
  const interrupts = index !== selected && changedAt !== undefined && !player.isAtEnd;
  chosen = index;
  if (!interrupts) return;
  player.pause();
  player.notify(`Record ${index + 1} is selected. Press Step or Play to continue.`);
}

/** Replaces the append with one that loses power. */
function cutPower(): void {
  const [key = '', value] = unsynced?.log.records.at(-1)?.operation ?? [];
  player.seek(player.run.spans.findLast(({ first }) => first < player.cursor)?.first ?? 0);
  player.act({ do: 'tear', key, value: value ?? '' });
}

function onsubmit(event: SubmitEvent): void {
  event.preventDefault();
  player.act(isDamaged ? { do: 'mend' } : { do: 'append', key, value });
}
</script>

<Figure
  {player}
  question="How does the log keep a write safe?"
  storyPresses={2}
  stageLabel="Records"
  stageHeight="20rem"
  actions="none"
  tabs={[
    { id: 'bytes', label: 'Bytes', body: bytes },
    { id: 'modes', label: 'Modes', body: modes },
  ]}
>
  {#snippet stage({ state })}
    <RecordsStage {state} {selected} {showsFields} onselect={select} />
  {/snippet}
  {#snippet controls(_, tab)}
    {#if tab === 'stage'}
      <form class="ui-row" style:flex-grow="1" {onsubmit}>
        <fieldset class="ui-row" disabled={isDamaged}>
          <TextField label="Key" maxlength={TEXT_LENGTH_MAX} bind:value={key} />
          <TextField label="Value" maxlength={TEXT_LENGTH_MAX} bind:value />
        </fieldset>
        <button
          class="action"
          style="min-width: 8.5rem; justify-content: center"
          data-primary={suggestsFlip ? undefined : ''}
          data-manual={isDamaged ? '' : undefined}
          data-label={isDamaged ? undefined : 'Append'}
        >
          {isTorn ? 'Remove the tail' : isDamaged ? 'Restore all bytes' : 'Append'}
        </button>
        <button
          class="action"
          type="button"
          data-kind="fault"
          data-primary={suggestsFlip ? '' : undefined}
          disabled={!isWhole && !unsynced}
          title={isWhole || unsynced ? undefined : 'The file ends before the end of this record.'}
          onclick={unsynced ? cutPower : () => player.act(flipOf({ log }, record?.write ?? -1))}
        >
          {unsynced ? 'Cut the power' : 'Flip a bit'}
        </button>
      </form>
    {/if}
  {/snippet}
</Figure>

{#snippet bytes()}<BytesStage {player} start={changedAt ?? LAST_BYTE} />{/snippet}
{#snippet modes()}<ModesStage {player} />{/snippet}

<style>
/* Where the buttons share a row's width, a change of this label must not resize the other. */
@container figure (width < 40rem) {
  [data-kind='fault'] {
    min-width: 8.25rem;
  }
}
</style>
