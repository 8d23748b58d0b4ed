<script lang="ts">
// The stage of the main compaction figure: both trees over the same key space, each above its
// costs.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { factor } from './caption.ts';
import Knobs from './Knobs.svelte';
import { COST_NAMES, COST_TITLES, entriesIn, garbageOf, type SideState } from './projection.ts';
import { type compaction, SETUP } from './scenario.ts';
import { keyCountOf, numberOf } from './workload.ts';
import { POLICIES, type Policy } from './world.ts';

let { player }: { player: PlayerOf<typeof compaction> } = $props();

const now = $derived(player.state);
const end = $derived(player.stateAt(player.length));
const setup = $derived(end.setup ?? SETUP);
const keyCount = $derived(keyCountOf(setup, end.batches));
const place = (key: string) => Math.min(numberOf(key) / keyCount, 1);

/** Returns the levels that the run uses, so that their rows can be reserved from the start. */
function levelsOf(policy: Policy): number[] {
  const node = POLICIES.indexOf(policy) + 1;
  const used = new Set([0]);
  for (const { event, node: its } of player.entries)
    if (its === node && event.type === 'compaction.begin') used.add(event.outputLevel);
  for (let level = 1; policy === 'leveled' && level < Math.max(...used); level++) used.add(level);
  return [...used].sort((a, b) => a - b);
}
const shown = $derived({ leveled: levelsOf('leveled'), tiered: levelsOf('tiered') });

/** Returns the target size of a level under leveled compaction. */
function targetBytes(level: number): number | undefined {
  return level === 0 ? undefined : setup.levelBytes * setup.fanout ** (level - 1);
}

const TITLES: Record<Policy, string> = { leveled: 'Leveled', tiered: 'Tiered' };

function doing({ tree }: SideState): string {
  if (tree.compaction) {
    const { inputs, outputLevel } = tree.compaction;
    return `compacting ${inputs.length} ${inputs.length === 1 ? 'table' : 'tables'} into level ${outputLevel}`;
  }
  return tree.flushing ? 'flushing its memtable' : '';
}
</script>

<Knobs {player} {setup} />
<div class="sides">
  {#each POLICIES as policy (policy)}
    {@const side = now[policy]}
    {@const garbage = garbageOf(side)}
    <section aria-label={TITLES[policy]} data-policy={policy}>
      <p class="title">
        <b>{TITLES[policy]}</b><span>{now.isOff ? 'no power' : doing(side)}</span>
      </p>
      <LevelTree
        state={side.tree}
        {place}
        slim
        shown={shown[policy]}
        level0Rows={setup.runs + 1}
        {...policy === 'leveled' ? { targetBytes } : {}}
        current={side.current}
      />
      <p class="counts">
        <span>{entriesIn(side)} entries for {now.liveKeys} keys</span>
        <span class="garbage">
          {#if garbage.length > 0}<span class="concept" data-concept="lost">garbage</span>
            {shortBytes(garbage.reduce((sum, { size }) => sum + size, 0))}{/if}
        </span>
      </p>
      <dl>
        {#each COST_NAMES as cost (cost)}
          <div data-cost={cost}>
            <dt>{COST_TITLES[cost]}</dt>
            <dd>{factor(now.points.at(-1)?.[policy][cost])}</dd>
          </div>
        {/each}
      </dl>
    </section>
  {/each}
</div>
<p class="held">
  {#if now.snapshots.length > 0}
    A snapshot is held at {now.snapshots.join(', ')}, so the entries that it sees are kept.
  {:else}
    No snapshot is held. Hatched: compaction inputs. Dashed: not yet in the manifest.
  {/if}
</p>

<style>
.sides {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-6);
  margin-block-start: var(--space-3);
}

p {
  margin: 0;
}

.title {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: baseline;
  margin-block-end: var(--space-1);
}

.title span,
.counts,
.held {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.title b::before {
  display: inline-block;
  width: 1.6rem;
  margin-inline-end: 0.5em;
  vertical-align: middle;
  content: '';
  border-top: 2.5px solid var(--c-durable);
}

[data-policy='tiered'] .title b::before {
  border-top: 2.5px dashed var(--accent);
}

.counts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  min-height: 1.5rem;
  margin-block-start: var(--space-1);
}

.held {
  margin-block-start: var(--space-3);
}

dl {
  margin: 0;
  font-size: var(--text-label);
}

dl div {
  display: flex;
  gap: var(--space-3);
  justify-content: space-between;
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

@container figure (width < 40rem) {
  .sides {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
}
</style>
