<script lang="ts">
// The Details tab of the crash figure. For a cut at the cursor, it shows the disk before and after
// recovery, the client's writes and the verdict. A chart summarizes all other crash points.

import { captionOf } from '../../../kit/play/caption.ts';
import { encodeLink } from '../../../kit/play/link.ts';
import type { Player } from '../../../kit/play/player.svelte.ts';
import CaptionText from '../../../kit/ui/CaptionText.svelte';
import DiskRows from './DiskRows.svelte';
import { changeDisk, diskOf } from './disk-choice.ts';
import { diskRows, fileNamesOf, placeOf } from './disk-rows.ts';
import Ledger from './Ledger.svelte';
import { stateAfter } from './outcome.ts';
import { type CrashState, livingWrites } from './projection.ts';
import Staircase from './Staircase.svelte';
import { crashAnywhere, recoverySteps } from './scenario.ts';
import { Sweep } from './sweep.svelte.ts';
import { stepsOf, verdictOf } from './verdict.ts';
import { type CrashAction, type CrashEvent, type CrashWorld, ROLL_MAX } from './world.ts';

interface Props {
  player: Player<CrashWorld, CrashAction, CrashState, CrashEvent>;
}
let { player }: Props = $props();

const states = $derived.by(() => {
  const all = [crashAnywhere.initial];
  for (const entry of player.entries) all.push(crashAnywhere.project(all.at(-1)!, entry));
  return all;
});
const sweep = $derived.by(() => {
  const known = states;
  const whole = new Sweep(crashAnywhere, player.run, (cursor) => known[cursor]!);
  if (import.meta.env.SSR) whole.finish();
  return whole;
});
$effect(() => sweep.start());

const before = $derived(player.state);
const outcome = $derived(sweep.at(player.cursor));
const after = $derived(stateAfter(before, outcome));
const verdict = $derived(verdictOf(outcome, before));
const names = $derived(fileNamesOf(player.entries));
const survivors = $derived(
  outcome.survived === undefined
    ? undefined
    : new Set(
        livingWrites(before)
          .slice(0, outcome.survived)
          .map(({ id }) => id),
      ),
);
const stepsHref = $derived.by(() => {
  const restored = outcome.entries.findIndex(({ event }) => event.type === 'power.restored');
  const history = { ...player.run.history, actions: outcome.actions };
  try {
    return encodeLink(recoverySteps.id, { history, cursor: player.cursor + restored + 1 });
  } catch {
    return undefined; // the history is too long for a share link
  }
});

const KEEPS = [
  ['nothing', 'nothing'],
  ['chance', 'random'],
  ['everything', 'everything'],
] as const;

const disk = $derived(diskOf(player));
const roll = () => changeDisk(player, { keeps: 'chance', roll: (disk.roll + 1) % (ROLL_MAX + 1) });
</script>

<div class="stage">
  <div class="sides">
    <div class="disk">
      <DiskRows
        rows={diskRows(before, names)}
        found={diskRows(after, names)}
        current={placeOf(player.entry?.event)}
        title="on disk at the power cut"
        foundTitle="what recovery finds"
      />
    </div>
    <div class="client">
      <Ledger writes={states.at(-1)!.store.writes} asked={before.store.writes} {survivors} />
    </div>
  </div>
  <div class="result">
    <p class="verdict" data-verdict={verdict.verdict} role="status">
      <span><CaptionText caption={captionOf(verdict.message)} /></span>
    </p>
    <p class="map">
      {#if after.map}
        <span class="map-label">recovered data</span>
        {#each after.map as [key, value] (key)}
          <span class="pair">
            <span class="field" data-field="key">{key}</span><span class="field" data-field="value">
              {value}
            </span>
          </span>
        {:else}
          <span>no keys</span>
        {/each}
      {/if}
      {#if stepsHref}<a href={stepsHref}>this recovery, step by step</a>{/if}
    </p>
  </div>
  <Staircase
    steps={stepsOf(states)}
    outcomes={sweep.outcomes}
    cursor={player.cursor}
    onseek={(cursor) => player.seek(cursor)}
  />
  <div class="controls">
    <div class="keeps" role="group" aria-label="Unsynced data that the disk keeps">
      <span class="group-label">Unsynced data that the disk keeps:</span>
      {#each KEEPS as [keeps, label] (keeps)}
        <button
          class="option"
          type="button"
          aria-pressed={disk.keeps === keeps}
          onclick={() => changeDisk(player, { keeps })}
        >
          {label}
        </button>
      {/each}
      <button class="action" type="button" onclick={roll}>Roll again</button>
    </div>
    <button
      class="action"
      type="button"
      data-kind={disk.lies ? undefined : 'fault'}
      aria-pressed={disk.lies}
      onclick={() => changeDisk(player, { lies: !disk.lies })}
    >
      {disk.lies ? 'Use an honest disk' : 'Use a lying disk'}
    </button>
  </div>
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
}

.sides {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 20.75rem;
  gap: var(--space-4);
  align-items: start;
}

.result {
  display: grid;
  gap: var(--space-1);
  min-height: 5.25rem;
  align-content: start;
  border-block-start: 1px solid var(--line-strong);
}

.verdict {
  min-height: 2.9rem;
  margin: 0;
  border: 0;
  font-size: 1rem;
}

.verdict :global(code) {
  overflow-wrap: anywhere;
}

.map {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-3);
  align-items: center;
  min-height: 1.75rem;
  margin: 0;
  font-size: var(--text-label);
}

.map-label,
.group-label {
  color: var(--ink-soft);
}

.pair {
  display: inline-flex;
  gap: 2px;
}

.map a {
  display: inline-flex;
  align-items: center;
  margin-inline-start: auto;
  min-height: 1.75rem;
  color: var(--accent);
}

.controls,
.keeps {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
}

.controls {
  justify-content: space-between;
}

.group-label {
  font-size: var(--text-label);
}

.option {
  min-height: var(--target);
  padding: 0 var(--space-3);
  background: none;
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  cursor: pointer;
}

.option[aria-pressed='true'] {
  border: 2px solid var(--ink);
  font-weight: 600;
}

@container figure (width < 54rem) {
  .sides {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
}

@container figure (width < 40rem) {
  /* Keep the playback controls near the chart. The recovery steps figure shows the files. */
  .disk {
    display: none;
  }

  .group-label {
    flex-basis: 100%;
  }

  .keeps {
    flex-basis: 100%;
  }

  .keeps > :is(.option, .action) {
    flex: 1 0 auto;
    justify-content: center;
    padding-inline: var(--space-2);
  }

  .controls > .action {
    flex: 1;
  }

  .verdict {
    min-height: 4.2rem;
  }

  .map {
    align-content: start;
    min-height: calc(2 * 1.75rem + var(--space-1));
  }
}
</style>
