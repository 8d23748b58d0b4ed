<script lang="ts">
// The opening view of the log: its records on disk, and above them either the path of an append or
// the fields of the selected record. The last line states what a recovery finds.
import type { Snippet } from 'svelte';
import { followAction } from '../../../kit/draw/follow-action.ts';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { ClientOperation } from '../../../systems/store/world.ts';
import AppendPath from './AppendPath.svelte';
import { AT } from './journey.ts';
import {
  entriesText,
  FATE_CONCEPTS,
  FATE_LABELS,
  fateOf,
  keptText,
  keptWrites,
  replayedDamage,
  rowsOf,
  witnessOf,
} from './outcome.ts';
import { type LogBytesState, recoveryOf } from './projection.ts';
import RecordCloseUp from './RecordCloseUp.svelte';
import { type FieldView, fieldsOf, isChanged, isMissing, withCopy } from './record-view.ts';
import { DEFAULT_MODE, WRITES } from './world.ts';

interface Props {
  state: LogBytesState;
  /** The position of the reader's append (journey.ts), or 0 if there is none. */
  position: number;
  next: ClientOperation | undefined;
  /** The index of the selected record, which is marked only if its fields are shown. */
  selected: number;
  showsFields: boolean;
  /** Set before the first press, when recovery has not been mentioned. */
  isQuiet: boolean;
  onselect: (index: number) => void;
  /** Replaces the result of recovery while an append is on display. */
  readout: Snippet;
}
let {
  state: figure,
  position,
  next,
  selected,
  showsFields,
  isQuiet,
  onselect,
  readout,
}: Props = $props();

let tape: HTMLElement | undefined = $state();
let [tapePx, rowPx] = $state([0, 0]);

/** A card shows what the file holds now, or what it has lost. */
const textOf = (field: FieldView | undefined, written: string): string =>
  field && !field.bytes.some(isMissing) ? field.text : written;

const append = $derived(figure.latest === 'append' ? figure.append : undefined);
const log = $derived(withCopy((append ?? figure).log));
const recovery = $derived(recoveryOf(figure, DEFAULT_MODE));
const accepted = $derived(replayedDamage(recovery, log));
const records = $derived(
  log.records.map((record, index) => {
    const row = rowsOf(log)[index + 1];
    const fate = recovery.replayed.includes(record.offset)
      ? 'kept'
      : row && fateOf(recovery, log, row);
    const isAwaited = record === append?.record && position < AT.synced;
    const isTorn = fate === 'bad' && recovery.phase === 'opened';
    // The end of the file is visible before recovery has judged any record.
    const missingBytes = record.offset + record.size - log.bytes.length;
    const presumed = missingBytes <= 0 ? 'kept' : missingBytes < record.size ? 'bad' : 'lost';
    const look = FATE_CONCEPTS[isTorn ? 'lost' : (fate ?? presumed)] ?? 'durable';
    const verdict = fate && (record.copyOf === undefined ? FATE_LABELS[fate] : 'invalid');
    const [writtenKey, written] = record.operation;
    const fields = fieldsOf(log, record);
    const [key, value] = ['key', 'value'].map((name) => fields.find((one) => one.name === name));
    return {
      ...record,
      isAwaited,
      entry: {
        key: textOf(key, writtenKey),
        value: written && textOf(value, written),
        record: look,
      },
      changes: {
        'changed-key': key?.bytes.some(isChanged),
        'changed-value': value?.bytes.some(isChanged),
      },
      label: isTorn ? 'torn tail' : verdict,
      fields,
      fate,
      isAccepted: accepted.includes(record),
    };
  }),
);
const record = $derived(records[selected]);
const kept = $derived(keptWrites(recovery, log));
const writes = $derived(figure.log.records.length);
const isWhole = $derived(recovery.phase === 'opened' && kept === writes);
/** The index of the record whose durable length causes a refusal. */
const witness = $derived.by(() => {
  const [bad] = recovery.phase === 'refused' ? recovery.bad : [];
  return bad ? log.records.indexOf(witnessOf(figure.log, bad.offset)!) : -1;
});
const isCut = $derived(figure.latest === 'cut');
const [outcome, outcomeClass] = $derived(
  {
    waiting: [isCut ? 'The power is off' : 'Recovery has not run yet', ''],
    opening: ['Recovery is reading the log', ''],
    opened:
      accepted.length > 0
        ? [`The store serves ${entriesText(recovery.entries)}`, 'ui-bad']
        : [`The store opens with ${keptText(kept, writes)}`, isWhole ? 'ui-good' : 'ui-bad'],
    refused: ['The store refuses to open', 'ui-bad'],
  }[recovery.phase],
);

let buttons: HTMLElement[] = $state([]);
$effect(() => {
  void [selected, showsFields, records.length, rowPx];
  if (tape) followAction(tape, showsFields ? '[aria-pressed="true"]' : '.row > :last-child');
});
</script>

<div class="stage">
  {#if record}<RecordCloseUp
      {log}
      {record}
      fields={record.fields}
      isHidden={!showsFields}
      number={selected + 1}
    />{/if}
  {#if !showsFields}
    <AppendPath
      append={figure.append}
      {position}
      {next}
      power={isCut ? (recovery.phase === 'waiting' ? 'off' : 'restored') : undefined}
      target={buttons[records.length - 1]?.querySelector<HTMLElement>('.entry') ?? undefined}
    />
  {/if}
  <Medium
    kind="disk"
    note={rowPx > tapePx
      ? `Scroll sideways for all ${records.length} records.`
      : 'Select a record to see its bytes.'}
  >
    <Log>
      <div
        class="tape"
        role="group"
        aria-label="Records"
        bind:this={tape}
        bind:clientWidth={tapePx}
      >
        <div class="row" bind:offsetWidth={rowPx}>
          {#each records as { offset, operation, copyOf, entry, changes, fate, label, isAwaited, isAccepted }, index (offset)}
            <button
              class="ui-pressable"
              type="button"
              disabled={isAwaited}
              aria-label={isAwaited ? 'The place of the new record' : undefined}
              data-fate={fate}
              data-part="record-{index + 1}"
              aria-pressed={showsFields && index === selected}
              tabindex={index === (records[selected]?.isAwaited ? 0 : selected) ? 0 : -1}
              onclick={() => onselect(index)}
              onfocus={({ currentTarget }) =>
                showsFields &&
                index !== selected &&
                currentTarget.matches(':focus-visible') &&
                onselect(index)}
              onkeydown={(event) => rove(event, tape, 'row', 'button:enabled')}
              bind:this={buttons[index]}
            >
              <span>
                <span class="sr-only">Record </span><b>{(copyOf ?? index) + 1}.</b>
                {copyOf !== undefined ? 'copy' : operation[1] === null ? 'delete' : 'put'}
              </span>
              <Card {entry} class={changes} />
              {#if !isQuiet && !append}
                <span class={{ 'ui-bad': fate === 'bad' || isAccepted }}>
                  {index === witness ? 'evidence' : isAccepted ? 'replayed' : label}
                </span>
              {/if}
            </button>
          {/each}
          {#if witness > 0}
            <b
              class="evidence ui-ellipsis"
              data-part="durable"
              style:grid-column="1 / {witness + 1}"
            >
              {records[witness]?.durableBytes} bytes durable, per record {witness + 1}
            </b>
          {/if}
          {#if records.length <= WRITES.length && !append}<span class="next ui-center ui-note">
              next
            </span>{/if}
        </div>
      </div>
    </Log>
  </Medium>
  <div class="last-line">
    {#if append}{@render readout()}{:else if !isQuiet && (figure.latest || recovery.phase !== 'waiting')}
      <p class="outcome {outcomeClass}" data-part="outcome">{outcome}</p>
    {/if}
  </div>
</div>

<style>
.stage {
  --card-text: clamp(var(--text-min), 2.9cqi, 1.125rem);
  display: grid;
  grid-template: minmax(11.375rem, auto) auto 1.5rem / minmax(0, 1fr); /* also without a record */
  gap: var(--space-2);

  & > :global(:is(.close-up, .path)) {
    grid-area: 1 / 1;
  }
}

.tape {
  margin: -4px;
  overflow-x: auto;
  scrollbar-width: thin;
}

/* The records share the width equally, but each is at least as wide as its text. */
.row {
  position: relative;
  display: grid;
  grid-auto-flow: column;
  grid-auto-columns: minmax(max-content, 1fr);
  grid-template-rows: 4.75rem;
  gap: 2px;
  width: min-content;
  min-width: 100%;
  padding: 2px 4px;
}

button {
  display: grid;
  --card-height: auto;
  grid-template-rows: 1.125rem 1fr 1.125rem;
  min-width: 2.5rem;
  font-size: var(--text-label);
  line-height: 1.125rem;
  white-space: nowrap;
}

.evidence {
  position: absolute;
  grid-row: 1 / 2;
  inset: auto 0 0;
  height: 1.125rem;
  background: var(--surface);
  border: 2px solid var(--c-durable);
  border-block-start: 0;
  font-size: var(--text-label);
  line-height: 1rem;
  text-align: center;
  pointer-events: none;
}

[aria-pressed='true'] {
  background: var(--surface);
  box-shadow: 0 3px 0 var(--ink);
}

button > :global(.entry.entry) {
  width: auto;
  padding-inline-start: 1px;
  line-height: 1.2;
}

/* The place of the next record. */
.next,
button:disabled > :global(.entry.entry) {
  background: none;
  border: 1px dotted var(--line-strong);
  border-radius: var(--radius);
}

button:disabled > :global(.entry > *) {
  visibility: hidden;
}

.next {
  min-width: 2.25rem;
  margin-block: 1.125rem;
}

button :global(:is(.changed-key > b, .changed-value > span)) {
  justify-self: center;
  padding-inline: 2px;
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.last-line {
  align-self: center;
  text-align: center;
}

.outcome {
  font-size: min(1.125rem, 5.1cqi);
  font-weight: 700;
  line-height: 1.3;
}

@container figure (width >= 38rem) {
  .stage {
    grid-template-rows: calc(7.25rem + var(--stage-spare) / 4) auto 1.5rem;

    /* The row's height is fixed, so the frame and the payload must stay side by side. */
    & :global(.close-up .record) {
      --column: 16rem;
    }
  }

  .row {
    grid-template-rows: calc(6.5rem + var(--stage-spare) / 2);
    gap: 6px;
  }
}

@container figure (width < 40rem) {
  button,
  .evidence {
    font-size: var(--text-min);
  }
}
</style>
