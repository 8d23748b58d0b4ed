<script lang="ts" module>
// The figure of two trees, which compares leveled and tiered compaction on the same writes.
import { prepare } from '../../../kit/play/history.ts';
import { compaction, SETUP } from './trees-scenario.ts';

await prepare(compaction); // the script takes about a second to run on a phone
</script>

<script lang="ts">
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { capitalize, cssPercent } from '../../../kit/ui/format.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { bytesOf, costsOf, factor } from './trees-projection.ts';
import { POLICIES, type Policy, runLimitOf } from './trees-world.ts';
import { keyCountOf, numberOf } from './workload.ts';

/** `max` is the value that fills a bar. */
const COSTS = [
  { cost: 'write', name: 'Bytes written', unit: '×', max: 8 },
  { cost: 'read', name: 'Tables per get', unit: '', max: 8 },
  { cost: 'space', name: 'Peak space', unit: '×', max: 5 },
] as const;

const player = new Player(compaction);
const now = $derived(player.state);
const end = $derived(player.stateAt(player.length));
const setup = $derived(end.setup ?? SETUP);
const place = (key: string) => Math.min(numberOf(key) / keyCountOf(setup, end.batches), 1);
const targetBytes = (level: number) => setup.levelBytes * setup.fanout ** (level - 1);

/** Both stores' bars share a scale, which has room for a full level 2. */
const bytesMax = $derived(
  Math.max(
    targetBytes(2),
    ...[now, end].flatMap((state) =>
      POLICIES.flatMap((one) => state[one].tree.levels.map(bytesOf)),
    ),
  ),
);
/** The strategies have no costs to compare before the first compaction. */
const hasCosts = $derived(POLICIES.some((one) => now[one].tree.levels.slice(1).flat().length > 0));

/** Returns the levels that the run uses, so that their rows can be reserved from the start. */
function levelsOf(policy: Policy): number[] {
  const outputs = player.entries.flatMap(({ event, node }) =>
    POLICIES[node - 1] === policy && 'outputLevel' in event ? event.outputLevel : [],
  );
  return [0, ...outputs];
}

function activityOf(policy: Policy): string {
  if (now.isOff) return 'no power';
  if (now[policy].stall) return now[policy].stall;
  if (now.hasSnapshot) return 'snapshot open';
  return now[policy].tree.compaction ? 'compacting' : '';
}
</script>

<Figure {player} question="What does each compaction strategy cost?">
  {#snippet stage()}
    <div class="trees ui-equal">
      {#each POLICIES as policy (policy)}
        {const costs = $derived(hasCosts ? costsOf(now, policy) : undefined)}
        <section aria-label={capitalize(policy)} data-policy={policy}>
          <Medium kind="disk" name={capitalize(policy)} note={activityOf(policy)} part={policy}>
            <LevelTree
              state={now[policy].tree}
              {place}
              {bytesMax}
              shown={levelsOf(policy)}
              level0Rows={runLimitOf(setup, policy) + 1}
              targetBytes={(level) =>
                policy === 'leveled' && level > 0 ? targetBytes(level) : undefined}
            />
          </Medium>
          <dl>
            {#each COSTS as { cost, name, unit, max } (cost)}
              <div
                class="ui-spread"
                data-part={cost}
                style:--bar={cssPercent(costs?.[cost] ?? 0, max)}
              >
                <dt>{name}</dt>
                <dd class="ui-mono"><b>{factor(costs?.[cost])}{costs && unit}</b></dd>
              </div>
            {/each}
          </dl>
        </section>
      {/each}
    </div>
  {/snippet}
  {#snippet controls()}
    <SelectField
      label="Tiered run limit"
      options={[2, 3, 4, 5, 6, 8, 10]}
      value={runLimitOf(setup, 'tiered')}
      onchoose={(tieredRuns) => rerunWith(player, 'open', { tieredRuns })}
    />
  {/snippet}
</Figure>

<style>
.trees {
  --levels-height: min(17rem, 56cqw, var(--stage-room, 100rem) - 10rem);
  --label-width: max(46%, 9rem);
  --box-max: 0.55rem; /* thin and equal, because a box's area is not its size */
  gap: var(--space-3);
}

.trees :global(.box > span) {
  display: none;
}

@container figure (width < 36rem) {
  .trees {
    --bar-height: 5px;
    --label-width: 3.9rem;
  }

  .trees :global(.level) {
    line-height: 1;
  }

  .trees :global(.target) {
    display: none;
  }
}

dl > div {
  padding-block-end: 4px;
  margin-block-start: 5px;
  background: linear-gradient(90deg, var(--ink-soft) var(--bar), var(--band) 0) bottom / 100% 5px
    no-repeat;
  line-height: 1.2;
}
</style>
