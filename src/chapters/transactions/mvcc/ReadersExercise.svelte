<script lang="ts">
// An exercise in marking the versions that no reader can see. The engine's compaction checks the
// answer.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { knowsWhatMayGo, SOLUTION } from './readers-check.ts';
import { type ReadersState, readers } from './readers-scenario.ts';
import VersionGrid from './VersionGrid.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

/** The number of writes in the script, and their keys. There are no other writes. */
const COLUMNS = 10;
const WRITTEN = ['crab', 'eel', 'ray'];

let chosen: readonly number[] = $state.raw([]);

/** The reader may rewind, so a chosen version may not exist at this position. */
const markedIn = ({ versions, dropped }: ReadersState) =>
  chosen.filter((sequence) => sequence <= versions.length && !dropped.includes(sequence));

const columnsOf = ({ held }: ReadersState) =>
  [...new Set(held)].map((at) => ({
    at,
    label: plural(held.filter((version) => version === at).length, 'reader'),
  }));

function toggle(sequence: number): void {
  chosen = chosen.includes(sequence)
    ? chosen.filter((other) => other !== sequence)
    : [...chosen, sequence].sort((a, b) => a - b);
}

function buttons(player: PlayerOf<typeof readers>) {
  function compact(): void {
    player.act({ do: 'compact', marked: markedIn(player.state) });
    chosen = [];
  }
  const unavailable =
    player.state.versions.length < COLUMNS ? 'Writes are still to come.' : undefined;
  return [{ label: 'Compact', action: compact, unavailable }, ...player.buttons];
}
</script>

<FigureExercise
  id="mvcc/what-may-go"
  {label}
  title="Drop the versions that no reader can see"
  scenario={readers}
  check={knowsWhatMayGo}
  hints={[
    'Follow each reader’s column down. Every bar that it crosses must be kept.',
    'Remember that a new reader can start at any time, and it sees the newest versions.',
    'A version can be dropped if no reader’s column crosses it. Two readers at the same version need exactly the same data.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Drop crab’s versions from writes 1, 4 and 8, because each was overwritten before the next reader started. Closing one of the two readers at 3 frees nothing.',
  }}
  question="Which versions are invisible to every reader?"
  stageHeight="15rem"
  actions={buttons}
  {children}
>
  {#snippet stage({ state: now })}
    {const marked = $derived(markedIn(now))}
    <VersionGrid
      versions={now.versions}
      keys={WRITTEN}
      columns={COLUMNS}
      columnsShown={columnsOf(now)}
      dropped={now.dropped}
      {marked}
      onmark={toggle}
    />
    <p class="ui-note">Writes to be dropped: {listText(marked) || 'none'}</p>
  {/snippet}
</FigureExercise>
