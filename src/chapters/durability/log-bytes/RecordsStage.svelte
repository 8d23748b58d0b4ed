<script lang="ts">
// The opening view of the log: five records in a row, the selected record enlarged, and the result
// of recovery. A change to the log selects the record that it damaged.
import { untrack } from 'svelte';
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type Fate, fateOf, keptWrites, rowsOf } from './outcome.ts';
import { caseOf, lastChangeOf, logOf } from './projection.ts';
import RecordCloseUp from './RecordCloseUp.svelte';
import { characterOf, fieldsOf, isChanged } from './record-view.ts';
import { flipOf, type logBytes } from './scenario.ts';
import { type LogAction, WRITES } from './world.ts';

let { player }: { player: PlayerOf<typeof logBytes> } = $props();

const DEFAULT_MODE = 'tolerate-torn-tail';
const FIRST_SELECTED = 1;
const FATES: Record<Fate, string> = {
  kept: '✓ replayed',
  bad: '✗ damaged',
  lost: 'lost',
  unread: 'not applied',
};

let tape: HTMLElement | undefined = $state();

const log = $derived(logOf(player.state, 'full'));
const recovery = $derived.by(() => {
  const event = player.entry?.event;
  const justEnded = event?.type === 'log.outcome' ? event.case : DEFAULT_MODE;
  return caseOf(player.state, player.state.opening ?? justEnded);
});
const change = $derived(lastChangeOf(player.entries, player.cursor));
const records = $derived(
  log.records.map((record, index) => {
    const row = rowsOf(log)[index + 1];
    const isValid = recovery.phase === 'refused' && recovery.replayed.includes(record.offset);
    const fate = row && fateOf(recovery, log, row);
    const note = isValid ? '✓ valid' : fate && FATES[fate];
    return { ...record, fields: fieldsOf(log, record), fate, note };
  }),
);

let chosen = $derived.by(() => {
  const at = change?.offset;
  if (at === undefined) return FIRST_SELECTED;
  return untrack(() =>
    Math.max(
      log.records.findLastIndex(({ offset }) => offset <= at),
      0,
    ),
  );
});
const selected = $derived(Math.min(chosen, records.length - 1));
const record = $derived(records[selected]);
const kept = $derived(keptWrites(recovery, log));
const isGood = $derived(recovery.phase === 'opened' && kept === records.length);

/** Applies the action and skips to its result. The scrubber keeps the intermediate steps. */
function apply(action: LogAction): void {
  player.act(action);
  player.seek(player.length);
}
</script>

<div class="stage" style:--count={Math.max(records.length, WRITES.length)}>
  <p class="label">The log on disk. Select a record.</p>
  <div class="tape" role="group" aria-label="Records" bind:this={tape}>
    {#each records as { offset, write, fields, fate, note }, index (offset)}
      <button
        type="button"
        class="record"
        data-fate={fate}
        aria-pressed={index === selected}
        tabindex={index === selected ? 0 : -1}
        onclick={() => (chosen = index)}
        onfocus={() => (chosen = index)}
        onkeydown={(event) => rove(event, tape, 'row')}
      >
        <span
          class="shape card"
          data-concept={fate === 'bad' ? 'corrupt' : fate === 'lost' ? 'lost' : 'durable'}
        >
          <span class="verb">
            <span class="sr-only">Record </span><b>{index + 1}.</b>
            {WRITES[write]?.[1] === null ? 'delete' : 'put'}
          </span>
          <span class="data">
            {#each fields.filter(({ name }) => name === 'key' || name === 'value') as { name, bytes } (name)}
              <span>
                {name === 'value' ? '= ' : ''}{#each bytes as byte (byte.offset)}<span
                    data-changed={isChanged(byte) ? '' : undefined}
                  >
                    {characterOf(byte)}
                  </span>{/each}
              </span>
            {/each}
          </span>
        </span>
        <span class="note">{note}</span>
      </button>
    {/each}
  </div>
  <div class="tab">
    {#if record}
      <div class="pointer" data-moves style:transform="translateX({selected * 100}%)"></div>
      <RecordCloseUp {log} {record} fields={record.fields} number={selected + 1} />
    {/if}
  </div>
  <div class="foot">
    <p class="outcome" data-good={isGood} data-phase={recovery.phase}>
      {#if recovery.phase === 'refused'}The store refuses to open
      {:else if recovery.phase === 'opened'}The store opens with {isGood ? 'all' : `${kept} of`}
        {records.length} writes
      {:else if recovery.phase === 'opening'}Recovery is reading the log
      {:else}The store has not recovered yet{/if}
      {#if recovery.id !== DEFAULT_MODE}<span>in mode {recovery.id}</span>{/if}
    </p>
    <div class="buttons full-rows">
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={record === undefined || log.bytes.length < record.offset + record.size}
        onclick={() => record && apply(flipOf(player.state, record.write, 'payload'))}
      >
        Flip a bit
      </button>
      <button
        class="action"
        type="button"
        disabled={player.buttons[0]?.unavailable !== undefined}
        onclick={() => apply({ do: 'mend' })}
      >
        Restore all bytes
      </button>
    </div>
  </div>
</div>

<style>
p {
  margin: 0;
}

.label {
  margin-bottom: var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.tape {
  display: grid;
  grid-template-columns: repeat(var(--count), minmax(0, 1fr));
  height: 5.75rem;
}

.record {
  display: grid;
  grid-template: 1fr 1.375rem / minmax(0, 1fr);
  margin: 0;
  padding: 0 2px;
  background: none;
  border: 0;
  cursor: pointer;
}

.card {
  display: grid;
  place-content: center;
  justify-items: center;
  overflow: hidden;
  line-height: 1.25;
  white-space: nowrap;
}

[aria-pressed='true'] .card:not([data-concept='corrupt']) {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.verb,
.note {
  font-size: var(--text-label);
}

.data {
  display: flex;
  gap: 0 1ch;
  font-family: var(--font-mono);
  font-size: 1.125rem;
  font-weight: 600;
}

[data-changed] {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.note {
  align-self: end;
  white-space: nowrap;
  color: var(--ink-soft);
}

[data-fate='bad'] .note {
  font-weight: 700;
  color: var(--c-corrupt);
}

.tab {
  position: relative;
  min-height: 11.75rem;
  padding-top: var(--space-3);
}

.pointer {
  position: absolute;
  top: 5px;
  z-index: 1;
  width: calc(100% / var(--count));
}

.pointer::before {
  display: block;
  width: 15px;
  height: 15px;
  margin-inline: auto;
  content: '';
  background: var(--surface);
  border: solid var(--c-current);
  border-width: 2px 0 0 2px;
  rotate: 45deg;
}

.foot,
.buttons {
  display: flex;
  gap: var(--space-2);
}

.foot {
  flex-direction: row-reverse;
  align-items: center;
  justify-content: space-between;
  margin-top: var(--space-3);
}

.outcome {
  font-size: 1.125rem;
  font-weight: 700;
  color: var(--ink-soft);
}

.outcome:is([data-phase='opened'], [data-phase='refused']) {
  color: var(--wrong);
}

.outcome[data-phase][data-good='true'] {
  color: var(--right);
}

.outcome span {
  font-size: var(--text-label);
  font-weight: 400;
}

@container figure (width < 40rem) {
  .data {
    flex-direction: column;
    align-items: center;
    font-size: var(--text-label);
  }

  .verb,
  .note {
    font-size: var(--text-min);
  }

  .note {
    line-height: 1;
    white-space: normal;
  }

  .foot {
    flex-direction: column;
    align-items: stretch;
    margin-top: var(--space-2);
  }

  .outcome {
    font-size: 1rem;
    text-align: center;
  }
}
</style>
