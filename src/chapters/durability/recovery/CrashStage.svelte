<script lang="ts">
// The Details tab of the crash figure. For a cut at the cursor, it shows the disk before and after
// recovery, the client's writes and the verdict. A chart summarizes all other crash points.

import { captionOf } from '../../../kit/play/caption.ts';
import { encodeLink } from '../../../kit/play/link.ts';
import CaptionText from '../../../kit/ui/CaptionText.svelte';
import type { CrashPlayer } from './commands.ts';
import DiskRows from './DiskRows.svelte';
import { diskRows, fileNamesOf, placeOf } from './disk-rows.ts';
import Ledger from './Ledger.svelte';
import { stateAfter } from './outcome.ts';
import Pairs from './Pairs.svelte';
import { livingWrites } from './projection.ts';
import Staircase from './Staircase.svelte';
import { crashAnywhere, recoverySteps } from './scenario.ts';
import { Sweep } from './sweep.svelte.ts';
import { stepsOf, verdictOf } from './verdict.ts';

let { player }: { player: CrashPlayer } = $props();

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
</script>

<div class="ui-stack">
  <div class="sides">
    <div class="disk" data-part="after">
      <DiskRows
        rows={diskRows(before, names)}
        found={diskRows(after, names)}
        current={placeOf(player.entry?.event)}
      />
    </div>
    <div data-part="before">
      <Ledger writes={states.at(-1)!.store.writes} asked={before.store.writes} {survivors} />
    </div>
  </div>
  <p class="verdict" data-verdict={verdict.verdict} role="status">
    <span><CaptionText caption={captionOf(verdict.message)} /></span>
  </p>
  <Pairs label="recovered data" pairs={after.map ?? []} />
  {#if stepsHref}<a href={stepsHref}>Follow this recovery, step by step</a>{/if}
  <Staircase
    steps={stepsOf(states)}
    outcomes={sweep.outcomes}
    cursor={player.cursor}
    onseek={(cursor) => player.seek(cursor)}
  />
</div>

<style>
.sides {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 21.5rem;
  gap: var(--space-4);
}

.verdict {
  min-height: 2.9rem;
  overflow-wrap: anywhere;
}

a {
  justify-self: start;
  color: var(--accent);
}

@container figure (width < 54rem) {
  .sides {
    grid-template-columns: minmax(0, 1fr);
  }
}

@container figure (width < 40rem) {
  /* Keep the playback controls near the chart. The recovery steps figure shows the files. */
  .disk {
    display: none;
  }

  .verdict {
    min-height: 5.5rem;
  }
}
</style>
