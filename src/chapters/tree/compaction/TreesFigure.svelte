<script lang="ts">
// The figure of two trees, which compares leveled and tiered compaction on the same writes. Between
// the stores, a pile for each collects the tables that its compactions have written.
import { sum } from 'd3';
import Medium from '../../../kit/draw/Medium.svelte';
import { mix, ramp } from '../../../kit/draw/ramp.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import { capitalize, cssPercent } from '../../../kit/text/format.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import SlabStore from './SlabStore.svelte';
import { COPY } from './slab-motion.ts';
import { bytesOf, spaceOf } from './trees-projection.ts';
import { compaction, FIRST_BATCHES, SETUP, treesAfter } from './trees-scenario.ts';
import { kibibytes } from './trees-story.ts';
import { POLICIES, type Policy } from './trees-world.ts';
import { keyCountOf } from './workload.ts';

/** The room that the first press needs, so that nothing is rescaled when it begins. */
const LEVEL_HEIGHTS = { leveled: [26, 31, 53], tiered: [26, 0, 0, 0, 0, 31, 53] };
const PILE_BYTES = 340_000;
const LEVEL_GAP = 3;

const player = new Player(compaction);
const now = $derived(player.state);
const before = $derived(player.leg?.before ?? now);
const progress = $derived(player.leg?.progress ?? 1);
const end = $derived(player.stateAt(player.length));
const { workload } = $derived(end.setup ?? SETUP);
const keyCount = $derived(keyCountOf(workload, Math.max(end.batches, FIRST_BATCHES)));

const heights = $derived(
  POLICIES.map((policy) =>
    end[policy].peaks.map((peak, level) => {
      const height = Math.max(peak, LEVEL_HEIGHTS[policy][level] ?? 0);
      return height > 0 ? height + LEVEL_GAP : 0;
    }),
  ),
);
const ceiling = $derived(Math.max(...heights.map((levels) => sum(levels))));
const pileMax = $derived(Math.max(PILE_BYTES, ...POLICIES.map((one) => bytesOf(end[one].outputs))));

function rewrittenBy(policy: Policy): number {
  const [from, to] = [bytesOf(before[policy].outputs), bytesOf(now[policy].outputs)];
  return mix(from, to, ramp(progress, COPY));
}
</script>

<Figure {player} question="Which strategy rewrites more?">
  {#snippet stage()}
    <div class="trees">
      {#each POLICIES as policy, index (policy)}
        {const note = $derived(now[policy].stall ?? kibibytes(spaceOf(now[policy])))}
        <section aria-label={capitalize(policy)} data-policy={policy} style:grid-area={policy}>
          <Medium kind="disk" name={capitalize(policy)} {note} part={policy}>
            <SlabStore
              side={now[policy]}
              before={before[policy]}
              {progress}
              heights={heights[index]!}
              {ceiling}
              {keyCount}
              readKey={now.readKey}
              pile="{policy}-pile"
              onread={(key) => player.act({ do: 'get', key })}
            />
          </Medium>
        </section>
      {/each}
      <div class="piles" data-part="rewritten">
        {#each POLICIES as policy (policy)}
          {const bytes = $derived(rewrittenBy(policy))}
          <p class="pile" style:--height={cssPercent(bytes, pileMax)}>
            <span>{policy}<b>{kibibytes(bytes)}</b></span>
            <i data-part="{policy}-pile"></i>
          </p>
        {/each}
        <b class="title">Rewritten</b>
      </div>
    </div>
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Keys"
      options={[
        ['overwrite', 'Random'],
        ['sequential', 'Ascending'],
      ] as const}
      value={workload}
      onchoose={(workload) => player.actInstead(treesAfter({ workload }))}
    />
  {/snippet}
</Figure>

<style>
.trees {
  --store-height: min(16rem + var(--stage-spare), var(--stage-room, 100rem) - 4.75rem);
  --gutter: 2.75rem;
  display: grid;
  grid-template: 'leveled piles tiered' / 1fr 7rem 1fr;
  gap: var(--space-2);
}

.piles {
  display: grid;
  grid-area: piles;
  grid-template: 1fr auto / 1fr 1fr;
  gap: 0 var(--space-1);
  padding-block-start: 2.25rem;
  font-size: var(--text-label);
  line-height: 1.15;
  text-align: center;
  white-space: nowrap;
}

.pile {
  position: relative;
  background: repeating-linear-gradient(0deg, var(--ink-soft) 0 4px, var(--line) 0 5px) bottom /
    100% var(--height) no-repeat;
}

.pile > * {
  position: absolute;
  inset: auto 0 var(--height);
  display: grid;
  min-height: 2px;
}

.title {
  grid-column: 1 / -1;
  padding-block: 2px;
  border-block-start: var(--stroke) solid var(--ink);
}

@container figure (width < 32rem) {
  .trees {
    --store-height: min(15rem, var(--stage-room, 100rem) - 12rem);
    --gutter: 2.6rem;
    grid-template: 'leveled tiered' 'piles piles' 7.5rem / 1fr 1fr;
  }

  .piles {
    column-gap: 4rem;
    padding-inline: 2rem;
  }
}
</style>
