<script lang="ts">
// The detailed tab of the comparison figure: both trees and their settings, above charts of their
// costs so far.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import type { Player } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import GrowthCharts from './GrowthCharts.svelte';
import Pages from './Pages.svelte';
import type { BothState } from './projection.ts';
import { BATCH, BATCHES, MEMTABLE_SIZES, PAGE_SIZES, SIZES } from './scenario.ts';
import type { Sizes } from './sides.ts';
import type { BothAction, BothEvent, BothWorld } from './world.ts';

let { player }: { player: Player<BothWorld, BothAction, BothState, BothEvent> } = $props();

const uid = $props.id();
const state = $derived(player.state);
const all = $derived(player.stateAt(player.length).points);
const sizes = $derived.by((): Sizes => {
  const [first] = player.run.history.actions;
  return first?.do === 'open' ? first : SIZES;
});

const batch = $derived(
  player.run.history.actions.find((action) => action.do === 'load')?.batch ?? BATCH,
);

/** Maps a key to a position from 0 to 1. Random keys start with k, and sequential keys with z. */
function placeOf(key: string): number {
  const part = Number(key.slice(1)) / 10_000_000;
  return key.startsWith('z') ? 0.85 + Math.min(part * 10_000, 1) * 0.15 : part * 0.85;
}

function resize(change: Partial<Sizes>): void {
  const [first, ...rest] = player.run.history.actions;
  if (first?.do !== 'open') return;
  const actions: BothAction[] = [{ ...first, ...change }, ...rest];
  player.replace({ ...player.run.history, actions }, 'change sizes');
  player.seek(player.length);
}

/** Reruns the same operations with `keys` keys per batch. */
function regroup(keys: number): void {
  const actions = player.run.history.actions.map((action): BothAction =>
    action.do === 'load' ? { ...action, batch: keys } : action,
  );
  player.replace({ ...player.run.history, actions }, 'change batch size');
  player.seek(player.length);
}

/** Adds the current size to the menu's choices, because a share link may contain other sizes. */
function offered(sizesOffered: readonly number[], size: number): readonly number[] {
  return sizesOffered.includes(size) ? sizesOffered : [...sizesOffered, size].sort((a, b) => a - b);
}

function chosen(event: Event): number {
  return Number((event.currentTarget as HTMLSelectElement).value);
}
</script>

<div class="stage">
  <p class="title batches">
    <label for="{uid}-batch">Keys per durable batch</label>
    <select id="{uid}-batch" value={batch} onchange={(event) => regroup(chosen(event))}>
      {#each offered(BATCHES, batch) as keys (keys)}<option value={keys}>{keys}</option>{/each}
    </select>
  </p>
  <div class="part" role="group" aria-label="LSM tree">
    <p class="title">
      LSM tree
      <label for="{uid}-memtable">memtable</label>
      <select
        id="{uid}-memtable"
        value={sizes.memtableBytes}
        onchange={(event) => resize({ memtableBytes: chosen(event) })}
      >
        {#each offered(MEMTABLE_SIZES, sizes.memtableBytes) as size (size)}<option value={size}>
            {size / 1024} KiB
          </option>{/each}
      </select>
    </p>
    <LevelTree
      state={state.levels}
      place={placeOf}
      deepest={1}
      level0Rows={4}
      slim
      current={state.table === undefined ? [] : [state.table]}
    />
  </div>
  <div class="part" role="group" aria-label="B-tree">
    <p class="title">
      B-tree
      <label for="{uid}-page">pages</label>
      <select
        id="{uid}-page"
        value={sizes.pageBytes}
        onchange={(event) => resize({ pageBytes: chosen(event) })}
      >
        {#each offered(PAGE_SIZES, sizes.pageBytes) as size (size)}<option value={size}>
            {size} B
          </option>{/each}
      </select>
    </p>
    <Pages tree={state.tree} current={state.page} />
  </div>
  <div class="charts">
    <p>
      {state.points.at(-1)?.operations ?? 0} operations, {state.keys} keys. Each tree has
      {sizes.memoryBytes / 1024} KiB of memory.
    </p>
    <GrowthCharts points={state.points} {all} />
  </div>
</div>
<Actions {player} />

<style>
.stage {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-3) var(--space-6);
  align-content: start;
}

.part {
  min-height: 13.5rem;
}

.title {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  margin: 0 0 var(--space-2);
  font-size: var(--text-label);
  font-weight: 600;
}

label {
  margin-inline-start: auto;
  font-weight: 400;
  color: var(--ink-soft);
}

select {
  min-height: 2.1rem;
  padding: 0 var(--space-1);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink);
}

@media (pointer: coarse) {
  select {
    min-height: var(--target);
  }
}

.charts,
.batches {
  grid-column: 1 / -1;
}

.batches {
  margin: 0;
}

.batches label {
  margin-inline-start: 0;
}

p {
  margin: 0 0 var(--space-2);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

@container figure (width < 44rem) {
  .stage {
    grid-template-columns: minmax(0, 1fr);
  }

  .part {
    min-height: 0;
  }
}
</style>
