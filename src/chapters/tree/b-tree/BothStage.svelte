<script lang="ts">
// The detailed tab of the comparison figure: both trees and their settings, above charts of their
// costs so far.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import PairCharts from '../../../kit/draw/PairCharts.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { sizeText } from '../../../kit/ui/format.ts';
import SettingMenu from '../../../kit/ui/SettingMenu.svelte';
import type { Counted } from './counted-files.ts';
import Pages from './Pages.svelte';
import { BATCH, BATCHES, type both, MEMTABLE_SIZES, PAGE_SIZES, SIZES } from './scenario.ts';
import { SIDE_TITLES, type SideName, type Sizes } from './sides.ts';

let { player }: { player: PlayerOf<typeof both> } = $props();

const MEASURES = { writtenBytes: 'Written', readBytes: 'Read', spaceBytes: 'On disk' };

const state = $derived(player.state);
const { actions } = $derived(player.run.history);
const sizes: Sizes = $derived(actions.find((action) => action.do === 'open') ?? SIZES);
const batch = $derived(actions.find((action) => action.do === 'load')?.batch ?? BATCH);

/** Maps a key to a position from 0 to 1. Random keys start with k, and sequential keys with z. */
function placeOf(key: string): number {
  const part = Number(key.slice(1)) / 10_000_000;
  return key.startsWith('z') ? 0.85 + Math.min(part * 10_000, 1) * 0.15 : part * 0.85;
}

/** Reruns the history with other values in every action of one kind. */
function change(verb: 'open' | 'load', values: Partial<Sizes> | { batch: number }): void {
  player.actInstead(actions.map((one) => (one.do === verb ? { ...one, ...values } : one)));
}
</script>

<div class="ui-stack">
  <div class="ui-row">
    <SettingMenu
      label="Keys per durable batch"
      values={BATCHES}
      value={batch}
      onchoose={(batch) => change('load', { batch })}
    />
    <SettingMenu
      label="Memtable"
      values={MEMTABLE_SIZES}
      value={sizes.memtableBytes}
      format={sizeText}
      onchoose={(memtableBytes) => change('open', { memtableBytes })}
    />
    <SettingMenu
      label="Pages"
      values={PAGE_SIZES}
      value={sizes.pageBytes}
      format={sizeText}
      onchoose={(pageBytes) => change('open', { pageBytes })}
    />
  </div>
  <div class="ui-columns">
    <Medium kind="disk" name="LSM tree">
      <LevelTree
        state={state.levels}
        place={placeOf}
        slim
        current={state.table === undefined ? [] : [state.table]}
      />
    </Medium>
    <Medium kind="disk" name="B-tree"><Pages tree={state.tree} current={state.page} /></Medium>
  </div>
  <p class="ui-note">
    {state.points.at(-1)?.operations ?? 0} operations, {state.keys} keys. Each tree has
    {sizeText(sizes.memoryBytes)} of memory.
  </p>
  <div data-part="totals">
    <PairCharts
      points={state.points}
      all={player.stateAt(player.length).points}
      measures={Object.entries(MEASURES)}
      systems={Object.entries(SIDE_TITLES)}
      xName="operations"
      xOf={({ operations }) => operations}
      yOf={(point, side, measure) => point[side as SideName][measure as keyof Counted]}
      format={shortBytes}
      label="Bytes by number of operations"
    />
  </div>
</div>
