<script lang="ts">
// The stage of the main compaction figure: both trees over the same key space, each above its
// costs.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { capitalize, plural, sizeText } from '../../../kit/ui/format.ts';
import {
  bytesOf,
  COST_NAMES,
  COST_TITLES,
  entriesIn,
  factor,
  garbageOf,
  type SideState,
} from './projection.ts';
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
  for (const { event, node: source } of player.entries)
    if (source === node && event.type === 'compaction.begin') used.add(event.outputLevel);
  for (let level = 1; policy === 'leveled' && level < Math.max(...used); level++) used.add(level);
  return [...used].sort((a, b) => a - b);
}
const shown = $derived({ leveled: levelsOf('leveled'), tiered: levelsOf('tiered') });

/** Returns the target size of a level under leveled compaction. */
function targetBytes(level: number): number | undefined {
  return level === 0 ? undefined : setup.levelBytes * setup.fanout ** (level - 1);
}

function activityOf({ tree: { compaction, flushing } }: SideState): string {
  if (now.isOff) return 'no power';
  if (flushing) return 'flushing its memtable';
  return compaction ? `compacting ${plural(compaction.inputs.length, 'table')}` : '';
}
</script>

<div class="ui-columns">
  {#each POLICIES as policy (policy)}
    {@const side = now[policy]}
    {@const garbageBytes = bytesOf(garbageOf(side))}
    <section class="ui-stack" aria-label={capitalize(policy)} data-policy={policy}>
      <Medium kind="disk" name={capitalize(policy)} note={activityOf(side)} part={policy}>
        <LevelTree
          state={side.tree}
          {place}
          slim
          shown={shown[policy]}
          level0Rows={setup.runs + 1}
          targetBytes={(level) => (policy === 'leveled' ? targetBytes(level) : undefined)}
        />
      </Medium>
      <p class="ui-spread ui-note" data-part="entries">
        <span>{entriesIn(side)} entries for {now.liveKeys} keys</span>
        {#if garbageBytes > 0}<span>{sizeText(garbageBytes)} of garbage</span>{/if}
      </p>
      <dl>
        {#each COST_NAMES as cost (cost)}
          <div class="ui-spread" data-part={cost}>
            <dt class="ui-note">{COST_TITLES[cost]}</dt>
            <dd class="ui-mono"><b>{factor(now.points.at(-1)?.[policy][cost])}</b></dd>
          </div>
        {/each}
      </dl>
    </section>
  {/each}
</div>
<p class="ui-note" data-part="snapshot release">
  {#if now.snapshots.length > 0}
    A snapshot is held at {now.snapshots.join(', ')}, so the entries that it sees are kept.
  {:else}
    No snapshot is held. Hatched: compaction inputs. Dashed: not yet in the manifest.
  {/if}
</p>
