<script lang="ts">
// The detailed tab of the comparison figure: both trees and their settings, above charts of their
// costs so far.

import LevelTree from '../../../kit/draw/LevelTree.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import PairCharts from '../../../kit/draw/PairCharts.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import { sizeText } from '../../../kit/ui/format.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import type { Counted } from './counted-files.ts';
import PageFile from './PageFile.svelte';
import PageTree from './PageTree.svelte';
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
</script>

<div class="ui-stack">
  <div class="ui-row">
    <SelectField
      label="Keys per durable batch"
      options={BATCHES}
      value={batch}
      onchoose={(batch) => rerunWith(player, 'load', { batch })}
    />
    <SelectField
      label="Memtable"
      options={MEMTABLE_SIZES}
      value={sizes.memtableBytes}
      textOf={sizeText}
      onchoose={(memtableBytes) => rerunWith(player, 'open', { memtableBytes })}
    />
    <SelectField
      label="Pages"
      options={PAGE_SIZES}
      value={sizes.pageBytes}
      textOf={sizeText}
      onchoose={(pageBytes) => rerunWith(player, 'open', { pageBytes })}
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
    <Medium kind="disk" name="B-tree">
      <PageTree tree={state.tree} current={state.page} /><PageFile
        tree={state.tree}
        current={state.page}
      />
    </Medium>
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
