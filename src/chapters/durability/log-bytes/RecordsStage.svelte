<script lang="ts">
// The opening view of the log: its records in a row, the selected record's fields, and the result
// of recovery in the default mode.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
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
import { fieldsOf, isChanged, withCopy } from './record-view.ts';
import { DEFAULT_MODE, WRITES } from './world.ts';

interface Props {
  state: LogBytesState;
  /** The index of the selected record, which is marked only if its fields are shown. */
  selected: number;
  showsFields: boolean;
  onselect: (index: number) => void;
}
let { state: figure, selected, showsFields, onselect }: Props = $props();

/** The look and location of a record that is being appended. */
const STAGES = {
  framed: { concept: undefined, status: 'The new record is in the store’s buffer' },
  checksummed: { concept: undefined, status: 'The new record is in the store’s buffer' },
  written: { concept: 'volatile', status: 'The new record is in the page cache' },
  synced: { concept: 'durable', status: 'The new record is on disk' },
} as const;

let tape: HTMLElement | undefined = $state();

const log = $derived(withCopy((figure.append ?? figure).log));
const recovery = $derived(recoveryOf(figure, DEFAULT_MODE));
const accepted = $derived(replayedDamage(recovery, log));
const records = $derived(
  log.records.map((record, index) => {
    const row = rowsOf(log)[index + 1];
    const fate = recovery.replayed.includes(record.offset)
      ? 'kept'
      : row && fateOf(recovery, log, row);
    const stage = index === log.records.length - 1 ? figure.append?.stage : undefined;
    const isTorn = fate === 'bad' && recovery.phase === 'opened';
    // The end of the file is visible before recovery has judged any record.
    const missingBytes = record.offset + record.size - log.bytes.length;
    const presumed = missingBytes <= 0 ? 'kept' : missingBytes < record.size ? 'bad' : 'lost';
    const look = FATE_CONCEPTS[isTorn ? 'lost' : (fate ?? presumed)] ?? 'durable';
    return {
      ...record,
      stage,
      concept: stage ? STAGES[stage].concept : look,
      label: isTorn
        ? 'torn tail'
        : fate && (record.copyOf === undefined ? FATE_LABELS[fate] : 'invalid'),
      fields: fieldsOf(log, record),
      fate,
      isAccepted: accepted.includes(record),
    };
  }),
);
const record = $derived(records[selected]);
const kept = $derived(keptWrites(recovery, log));
const writes = $derived(figure.log.records.length);
const isWhole = $derived(recovery.phase === 'opened' && kept === writes);
/** The index of the record whose durable length is drawn: a new record, or the cause of a refusal. */
const witness = $derived.by(() => {
  if (figure.append?.stage === 'written') return writes - 1;
  const [bad] = recovery.phase === 'refused' ? recovery.bad : [];
  return bad ? log.records.indexOf(witnessOf(figure.log, bad.offset)!) : -1;
});
const [outcome, outcomeClass] = $derived(
  figure.append
    ? [STAGES[figure.append.stage].status, '']
    : {
        waiting: ['The store has not read this log yet', ''],
        opening: ['Recovery is reading the log', ''],
        opened:
          accepted.length > 0
            ? [`The store serves ${entriesText(recovery.entries)}`, 'ui-bad']
            : [`The store opens with ${keptText(kept, writes)}`, isWhole ? 'ui-good' : 'ui-bad'],
        refused: ['The store refuses to open', 'ui-bad'],
      }[recovery.phase],
);

// Keeps the selected record in view without scrolling the page.
$effect(() => {
  const button = tape?.children[selected] as HTMLElement | undefined;
  if (tape && button) tape.scrollLeft = button.offsetLeft - tape.clientWidth / 2;
});
</script>

<div class="ui-stack" class:overview={!showsFields}>
  <Medium
    kind="disk"
    name="File"
    note="{figure.log.bytes.length} bytes{showsFields ? '' : '. Select a record.'}"
  >
    <Log>
      <div
        class="tape"
        role="group"
        aria-label="Records"
        style:--count={Math.max(records.length, WRITES.length + 1)}
        bind:this={tape}
      >
        {#each records as { offset, operation, copyOf, fields, fate, label, stage, concept, isAccepted }, index (offset)}
          <button
            class="ui-pressable"
            type="button"
            data-fate={fate}
            data-part="record-{index + 1}"
            aria-pressed={showsFields && index === selected}
            tabindex={index === selected ? 0 : -1}
            onclick={() => onselect(index)}
            onfocus={() => onselect(index)}
            onkeydown={(event) => rove(event, tape, 'row')}
          >
            <span class="shape ui-center" data-concept={concept}>
              <span>
                <span class="sr-only">Record </span><b>{(copyOf ?? index) + 1}.</b>
                {copyOf !== undefined ? 'copy' : operation[1] === null ? 'delete' : 'put'}
              </span>
              {#each fields.filter(({ name }) => name === 'key' || name === 'value') as { name, text, bytes } (name)}
                <b class="data ui-ellipsis" class:changed={bytes.some(isChanged)}>{text}</b>
              {/each}
            </span>
            <span class:ui-bad={fate === 'bad' || isAccepted}>
              {#if stage}{concept}{:else if index === witness}evidence{:else}{isAccepted
                  ? 'replayed'
                  : label}{/if}
            </span>
          </button>
        {/each}
        {#if !showsFields}<span class="next ui-center ui-note">
            The next record goes here.
          </span>{/if}
        {#if witness > 0}
          <b class="evidence ui-ellipsis" data-part="durable" style:grid-column="1 / {witness + 1}">
            {records[witness]?.durableBytes} bytes durable, per record {witness + 1}
          </b>
        {/if}
      </div>
    </Log>
  </Medium>
  {#if record}<RecordCloseUp
      {log}
      {record}
      fields={record.fields}
      stage={record.stage}
      isHidden={!showsFields}
      number={selected + 1}
    />{/if}
  <p class="outcome {outcomeClass}" data-part="outcome">{outcome}</p>
</div>

<style>
.tape {
  --tape-height: 5.5rem;
  display: grid;
  grid-template: var(--tape-height) / repeat(var(--count), minmax(2.75rem, 1fr));
  gap: 3px;
  position: relative;
  margin: -4px;
  padding: 4px;
  overflow-x: auto;
}

button {
  display: grid;
  grid-template: 1fr 1.375rem / minmax(0, 1fr);
  border-block-end: 4px solid transparent;
  font-size: var(--text-label);
}

.evidence {
  position: absolute;
  grid-row: 1 / 2;
  inset: auto 0 4px;
  height: 1.25rem;
  background: var(--surface);
  border: 2px solid var(--c-durable);
  border-block-start: 0;
  font-size: var(--text-label);
  line-height: 1.1rem;
  text-align: center;
  pointer-events: none;
}

[aria-pressed='true'] {
  background: var(--surface);
  border-color: var(--ink);
}

.shape {
  grid-template-columns: minmax(0, 1fr);
  transition: translate var(--motion-step) var(--motion-ease);
  justify-items: center;
  overflow: hidden;
  line-height: 1.2;
}

/* A new record rises into the log when it is written. */
.shape:not([data-concept]) {
  opacity: 0;
  translate: 0 1.75rem;
}

.data {
  max-width: 100%;
  font-family: var(--font-mono);
  font-size: 1.15em;
}

.shape[data-concept] .changed {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.outcome {
  font-size: min(1.125rem, 5.1cqi);
  font-weight: 700;
  text-align: center;
}

@container figure (width < 40rem) {
  .tape {
    --tape-height: 4.75rem;
  }

  button,
  .evidence {
    font-size: var(--text-min);
  }
}

/* The file extends over the hidden close-up, so the drawing has the same height in both views. */
.overview {
  --extension: 7.5rem;

  & > :global(.medium:has(+ .close-up)) {
    margin-block-end: calc(-1 * var(--extension));
  }

  .tape {
    grid-template-rows: none;
    height: calc(var(--tape-height) + var(--extension) + 8px);
    padding-block: var(--space-6) var(--space-2);
  }

  .shape {
    grid-template-rows: 1fr 2em 2em 1fr;
    align-items: center;
  }

  .data {
    font-size: 1.6em;
  }
}

.next {
  padding: 0 var(--space-2) var(--space-6);
  text-align: center;
}

/* The close-up has two rows here, which leaves room for two rows of records. */
@container figure (width < 38rem) {
  .overview {
    --extension: 11.75rem;

    .tape {
      grid-template: repeat(2, minmax(0, 1fr)) / repeat(3, minmax(0, 1fr));
      padding: var(--space-2) var(--space-2) 4px 4px;
    }
  }
}
</style>
