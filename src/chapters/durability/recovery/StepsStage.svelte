<script lang="ts">
// The stage of the recovery steps figure: the files in the order in which recovery reads them, and
// the memtable that it rebuilds.
import type { Player } from '../../../kit/play/player.svelte.ts';
import DiskRows from './DiskRows.svelte';
import { diskRows, fileNamesOf, placeOf } from './disk-rows.ts';
import { type CrashState, STEPS, type Step } from './projection.ts';
import type { CrashAction, CrashEvent, CrashWorld } from './world.ts';

interface Props {
  player: Player<CrashWorld, CrashAction, CrashState, CrashEvent>;
}
let { player }: Props = $props();

const WORDS: Record<Step, string> = {
  list: 'list the files',
  superblocks: 'superblocks',
  manifest: 'manifest',
  tables: 'tables',
  replay: 'replay logs',
  sync: 'sync files',
  open: 'open',
};

const moment = $derived(player.state);
const names = $derived(fileNamesOf(player.entries));
const event = $derived(player.entry?.event);
const isOpen = $derived(event?.type === 'store.open.end');
const step = $derived(isOpen ? 'open' : moment.step);
const reached = $derived(
  step === undefined ? (moment.map ? STEPS.length : -1) : STEPS.indexOf(step),
);
/** The history's recoveries, oldest first, without the initial open of the empty store. */
const outcomes = $derived(moment.outcomes.slice(1));
</script>

<div class="stage">
  <ol class="steps" aria-label="Recovery steps">
    {#each STEPS as each, index (each)}
      <li
        aria-current={each === step ? 'step' : undefined}
        data-done={index < reached ? '' : undefined}
      >
        {WORDS[each]}
      </li>
    {/each}
  </ol>
  <div class="sides">
    <DiskRows
      rows={diskRows(moment, names)}
      current={placeOf(event)}
      title="on disk, in the order read"
    />
    <div class="system">
      <p class="head">in memory</p>
      <p class="memory">
        <span class="memory-label">memtable</span>
        {#each moment.store.memtable as { key, value, sequence } (sequence)}
          <span class="pair" title="sequence number {sequence}">
            <span class="field" data-field="key">{key}</span>{#if value === null}<span
                class="field"
                data-field="type"
              >
                deleted
              </span>{:else}<span class="field" data-field="value">{value}</span>{/if}
          </span>
        {:else}
          <span class="memory-label">empty</span>
        {/each}
      </p>
      <p class="memory">
        <span class="memory-label">recovered data</span>
        {#if moment.map}
          {#each moment.map as [key, value] (key)}
            <span class="pair">
              <span class="field" data-field="key">{key}</span><span
                class="field"
                data-field="value"
              >
                {value}
              </span>
            </span>
          {/each}
        {:else}<span class="memory-label">nothing yet</span>{/if}
      </p>
      <ol class="recoveries" aria-label="Recoveries so far">
        {#each outcomes as { records, lastSequence }, index (index)}
          <li>
            Recovery {index + 1} replayed {records}
            {records === 1 ? 'record' : 'records'}, up to sequence number
            {lastSequence}.
          </li>
        {/each}
        {#if moment.cutShort > 0}
          <li>
            Interrupted by another power cut: {moment.cutShort}
            {moment.cutShort === 1 ? 'time' : 'times'}.
          </li>
        {/if}
      </ol>
    </div>
  </div>
</div>

<style>
.stage {
  display: grid;
  gap: var(--space-3);
}

.steps {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  margin: 0;
  padding: 0;
  font-size: var(--text-label);
  list-style: none;
}

.steps li {
  flex: 1 0 auto;
  margin: 0;
  padding: var(--space-1) var(--space-2);
  border-block-start: 3px solid var(--line);
  color: var(--ink-soft);
}

.steps li[data-done] {
  border-color: var(--ink);
  color: var(--ink);
}

.steps li[aria-current] {
  border-color: var(--c-current);
  background: var(--accent-wash);
  color: var(--ink);
  font-weight: 600;
}

.sides {
  display: grid;
  grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr);
  gap: var(--space-4) var(--space-6);
}

.system {
  display: grid;
  gap: var(--space-2);
  align-content: start;
}

/* Matches the header of the adjacent file table. */
.head {
  height: 1.75rem;
  margin: 0;
  border-block-end: 1px solid var(--line-strong);
  font-size: var(--text-label);
  line-height: 1.75rem;
  color: var(--ink-soft);
}

.memory {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);
  align-items: center;
  min-height: 1.75rem;
  margin: 0;
  font-size: var(--text-label);
}

.memory-label {
  color: var(--ink-soft);
}

.pair {
  display: inline-flex;
  gap: 2px;
}

.recoveries {
  min-height: 2.75rem;
  margin: 0;
  padding: 0;
  border-block-start: 1px solid var(--line);
  font-size: var(--text-label);
  list-style: none;
}

@container figure (width < 48rem) {
  .sides {
    grid-template-columns: minmax(0, 1fr);
  }

  .steps {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
  }

  .steps li {
    padding-inline: var(--space-1);
    font-size: var(--text-min);
  }
}
</style>
