<script lang="ts">
// The stage of the "Beat the picker" exercise: a tree with selectable tables, and buttons that
// compact the selection into a level.

import LevelTree from '../../../kit/draw/LevelTree.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { sizeText } from '../../../kit/ui/format.ts';
import Sums from '../../../kit/ui/Sums.svelte';
import { liveTables } from '../../../kit/worlds/projections/levels.ts';
import { BYTES_MAX, RUNS_LEFT_MAX } from './picker-check.ts';
import {
  type beatThePicker,
  LEVELS_OFFERED,
  RUNS_MAX,
  withOverlapping,
} from './picker-scenario.ts';
import { KEYS_OF_PICKER, WRITES } from './picker-world.ts';
import { numberOf } from './workload.ts';

let { player }: { player: PlayerOf<typeof beatThePicker> } = $props();

let chosen: readonly number[] = $state.raw([]);
const now = $derived(player.state);
/** The selected tables that are still live. */
const picked = $derived(
  chosen.filter((number) => liveTables(now.tree).some((table) => table.number === number)),
);
const place = (key: string) => numberOf(key) / KEYS_OF_PICKER;

function toggle(number: number): void {
  chosen = picked.includes(number)
    ? picked.filter((other) => other !== number)
    : [...picked, number];
}

function compact(level: number): void {
  const tables = [...picked];
  chosen = [];
  player.act({ do: 'compact', tables, level });
}

const sums = $derived({
  writes: `${now.writes} of ${WRITES.length}`,
  runs: `${now.runs}, limit ${RUNS_MAX}, final limit ${RUNS_LEFT_MAX}`,
  rewritten: `${sizeText(now.tree.compactedBytes)}, limit ${sizeText(BYTES_MAX)}`,
});
</script>

<div class="ui-stack">
  <LevelTree state={now.tree} {place} level0Rows={RUNS_MAX} {picked} onpick={toggle} />
  <p class="ui-note">
    {#if picked.length > 0}
      Selected: <code>{picked.join(' ')}</code>
    {:else if now.runs >= RUNS_MAX && now.writes < WRITES.length}
      There are {now.runs} runs. Select tables to compact before the next write.
    {:else}
      Select the tables to merge, then choose the output level.
    {/if}
  </p>
  <div class="ui-row" role="group" aria-label="Compaction">
    <button
      class="action"
      type="button"
      disabled={picked.length === 0}
      onclick={() => (chosen = withOverlapping(now.tree, picked))}
    >
      Add overlapping tables
    </button>
    <span class="ui-row" role="group" aria-label="Compact into level">
      <span aria-hidden="true">Compact into level</span>
      {#each LEVELS_OFFERED as level (level)}
        <button
          class="action"
          type="button"
          aria-label="Compact into level {level}"
          disabled={picked.length === 0}
          onclick={() => compact(level)}
        >
          {level}
        </button>
      {/each}
    </span>
  </div>
  <div data-part="writes rewritten"><Sums {sums} /></div>
</div>
