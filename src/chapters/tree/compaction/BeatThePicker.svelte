<script lang="ts">
// Exercise: choose compactions by hand and rewrite fewer bytes than the engine's picker.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { grouped } from '../../../kit/text/format.ts';
import Sums from '../../../kit/ui/Sums.svelte';
import LevelTree from '../../../systems/store/draw/LevelTree.svelte';
import { liveTables } from '../../../systems/store/projections/levels.ts';
import { BYTES_MAX, beatsThePicker, RUNS_LEFT_MAX, SOLUTION } from './picker-check.ts';
import { beatThePicker, type PickerState, RUNS_MAX, withOverlapping } from './picker-scenario.ts';
import { KEYS_OF_PICKER, WRITES } from './picker-world.ts';
import { numberOf } from './workload.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

let selected: readonly number[] = $state.raw([]);

/** Returns the selected tables that are still live. */
const pickedIn = ({ tree }: PickerState) =>
  selected.filter((number) => liveTables(tree).some((table) => table.number === number));

function toggle(number: number): void {
  selected = selected.includes(number)
    ? selected.filter((other) => other !== number)
    : [...selected, number];
}
</script>

<FigureExercise
  id="compaction/beat-the-picker"
  {label}
  title="Beat the picker"
  scenario={beatThePicker}
  question="Which compactions leave at most {RUNS_LEFT_MAX} runs at the end?"
  stageHeight="21rem"
  check={beatsThePicker}
  hints={[
    'The engine’s picker compacts all of level 0, including tables of new keys that overlap nothing. You can leave those out.',
    'If a table overlaps no other table in level 0 or level 1, a manifest edit moves it to level 1 without rewriting any data.',
    'Wait for several tables of hot keys and merge them together, because the newest table makes most of the older entries obsolete.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Move each table of new keys to level 1 immediately, which is free. Merge four tables of hot keys in one compaction, and merge the overwrite of write 1 only with the original table.',
  }}
  {children}
>
  {#snippet stage({ state: now })}
    <LevelTree
      state={now.tree}
      place={(key) => numberOf(key) / KEYS_OF_PICKER}
      level0Rows={RUNS_MAX}
      picked={selected}
      onpick={toggle}
    />
    <div data-part="writes rewritten">
      <Sums
        sums={{
          writes: `${now.writes} of ${WRITES.length}`,
          runs: `${now.runs} of ${RUNS_MAX}`,
          'bytes rewritten': `${grouped(now.tree.compactedBytes)} of ${grouped(BYTES_MAX)}`,
        }}
      />
    </div>
  {/snippet}
  {#snippet controls(player)}
    {const tables = $derived(pickedIn(player.state))}
    <button
      class="action"
      type="button"
      disabled={tables.length === 0}
      onclick={() => (selected = withOverlapping(player.state.tree, tables))}
    >
      Add overlapping tables
    </button>
    <span class="ui-row">
      <span aria-hidden="true">Compact into level</span>
      {#each [0, 1, 2] as level (level)}
        <button
          class="action"
          type="button"
          style:min-width="var(--target)"
          aria-label="Compact into level {level}"
          disabled={tables.length === 0}
          onclick={() => {
            player.act({ do: 'compact', tables, level });
            selected = [];
          }}
        >
          {level}
        </button>
      {/each}
    </span>
  {/snippet}
</FigureExercise>
