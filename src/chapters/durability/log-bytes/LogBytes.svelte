<script lang="ts" module>
// The log bytes figure, in which the reader appends to a log, damages it, and sees what recovery does.
import { prepare } from '../../../kit/play/history.ts';
import { logBytes } from './scenario.ts';

await prepare(logBytes);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { Steady, UNFINISHED } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import BytesStage from './BytesStage.svelte';
import Forecast from './Forecast.svelte';
import { AT, interruptionOf, placeAt, positionOf } from './journey.ts';
import ModesStage from './ModesStage.svelte';
import RecordsStage from './RecordsStage.svelte';
import { withCopy } from './record-view.ts';
import { APPEND, flipOf, SCRIPT, TEXT_LENGTH_MAX } from './scenario.ts';
import { WRITES } from './world.ts';

/** The last byte of the last record, which is selected until the reader changes a byte. */
const LAST_BYTE = 243;
/** The index of the record that “Flip a bit” damages until one is selected. */
const DEFAULT_RECORD = 1;

const player = new Player(logBytes);
let key: string = $state(APPEND.key);
let value: string = $state(APPEND.value);

/** A continuous step is drawn from the state at its end. */
const shown = $derived(player.between?.after ?? player.state);
const position = $derived(shown.append ? positionOf(shown.append, player.between?.progress) : 0);
const pending = $derived(
  shown.latest === 'append' && position < AT.acknowledged ? shown.append : undefined,
);
const log = $derived(withCopy((pending ?? shown).log));
const changedAt = $derived(shown.changedAt);
/** The index of the action on display. */
const action = $derived(
  player.between?.step.action ??
    player.run.spans.findLastIndex(({ first }) => first < player.cursor),
);

/** The index of the record that the reader has selected. Any movement, or a cue, resets it. */
let chosen = $derived.by((): number | undefined => {
  void [player.branches.currentId, player.cursor, position];
  return undefined;
});
const affected = $derived(
  changedAt === undefined
    ? Math.min(DEFAULT_RECORD, log.records.length - 1)
    : Math.max(
        log.records.findLastIndex(({ offset }) => offset <= changedAt),
        0,
      ),
);
const selected = $derived(chosen ?? affected);
/** An edit, and a cue that stops before the end of the script, are about a record's fields. */
const showsFields = $derived(
  chosen !== undefined ||
    (shown.latest ? shown.latest === 'edit' : player.run.history.actions.length < SCRIPT.length),
);
const record = $derived(log.records[selected]);
const startByte = $derived(
  chosen !== undefined && record ? record.offset : (changedAt ?? LAST_BYTE),
);
const isWhole = $derived(record && record.offset + record.size <= log.bytes.length);
const hasDamage = $derived(!pending && player.buttons[0]?.unavailable === undefined);
const offer = new Steady(player, () => ({
  isDamaged: hasDamage,
  isTorn: shown.isTorn,
  suggestsFlip: !hasDamage && !pending && log.records.length > WRITES.length,
  offersFlip: showsFields || (changedAt !== undefined && !pending),
}));
const { isDamaged, isTorn, suggestsFlip, offersFlip } = $derived(offer.value);

/** A second press closes a record. The steps of a change describe another one, and must stop. */
function select(index: number): void {
  const isClosing = showsFields && index === selected;
  const interrupts = !isClosing && changedAt !== undefined && !player.isAtEnd;
  chosen = isClosing ? undefined : index;
  if (!interrupts) return;
  player.pause();
  player.notify(`Record ${index + 1} is selected. Press Step or Play to continue.`);
}

let cachedCuts = 0;

/** Replaces an unfinished append with one that loses power at the same place. */
function cutPower(): void {
  if (!pending) return void player.act({ do: 'crash' });
  const reached = placeAt(position);
  // Successive cuts leave a part, none and all of a cached record.
  const shares = [0.1 + 0.8 * Math.random(), 0, 1];
  const share = reached === 'cache' ? (shares[cachedCuts++ % shares.length] as number) : 0;
  const interruption = interruptionOf(pending.record, reached, share);
  player.seek(player.run.spans[action]?.first ?? 0);
  player.act(interruption);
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
  {#snippet stage()}
    <RecordsStage
      state={shown}
      {position}
      next={player.isAtPrompt || (player.isAtEnd && player.cursor !== player.openedAt)
        ? [key, value]
        : undefined}
      {selected}
      {showsFields}
      isQuiet={player.isAtPrompt}
      onselect={select}
    >
      {#snippet readout()}
        {#if shown.append && !player.playing && !player.isEdited}
          <Forecast history={player.run.history} {action} append={shown.append} {position} />
        {/if}
      {/snippet}
    </RecordsStage>
  {/snippet}
  {#snippet controls(_, tab)}
    {#if tab === 'stage'}
      <form class="ui-row" style:flex-grow="1" {onsubmit}>
        <fieldset class="ui-row" disabled={isDamaged}>
          <TextField label="Key" maxlength={TEXT_LENGTH_MAX} characters={8} bind:value={key} />
          <TextField label="Value" maxlength={TEXT_LENGTH_MAX} characters={5} bind:value />
        </fieldset>
        <button
          class="action"
          type="submit"
          disabled={isDamaged !== hasDamage}
          title={isDamaged === hasDamage ? undefined : UNFINISHED}
          data-primary={suggestsFlip ? undefined : ''}
          data-manual={isDamaged ? '' : undefined}
          data-label={isDamaged ? undefined : 'Append'}
        >
          {isTorn ? 'Remove the tail' : isDamaged ? 'Restore all bytes' : 'Append'}
        </button>
        <button class="action" type="button" data-kind="fault" onclick={cutPower}>
          Cut the power
        </button>
        {#if offersFlip || chosen !== undefined}
          <button
            class="action"
            type="button"
            data-kind="fault"
            data-primary={suggestsFlip ? '' : undefined}
            disabled={!isWhole}
            title={isWhole ? undefined : 'The file ends before the end of this record.'}
            onclick={() => player.act(flipOf({ log }, record?.write ?? -1))}
          >
            Flip a bit
          </button>
        {/if}
      </form>
    {/if}
  {/snippet}
</Figure>

{#snippet bytes()}<BytesStage {player} start={startByte} />{/snippet}
{#snippet modes()}<ModesStage {player} />{/snippet}

<style>
/* A proportional font fits a longer word in the same room. */
fieldset :global(input.control) {
  font-family: var(--font-ui);
}

/* The label changes, and must not move the other buttons. */
[type='submit'] {
  justify-content: center;
  min-width: 8.25rem;
  padding-inline: 0;
}

/* The fields and their button share the first row, and the faults share the second. */
@container figure (width < 30rem) {
  form [type='submit'] {
    min-width: 4.5rem;
  }

  fieldset:disabled {
    display: none;
  }

  fieldset:disabled + [type='submit'] {
    min-width: 100%;
  }

  [data-kind='fault'] {
    min-width: 45%;
    max-width: calc(50% - var(--space-1));
  }
}
</style>
