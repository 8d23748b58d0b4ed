<script lang="ts" module>
// Figure: what an LSM tree and a B-tree write or read for the latest request, and the bytes that
// the whole load costs.
import { prepare } from '../../../kit/play/history.ts';
import { atScale, both, SCALES } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import CostBars from '../../../kit/draw/CostBars.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import { plural } from '../../../kit/ui/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { liveTables } from '../../../kit/worlds/projections/levels.ts';
import PageTree from './PageTree.svelte';
import { type BothState, costOf, fullBarBytes, measureOf } from './projection.ts';
import { SIDE_TITLES } from './sides.ts';
import { loadText } from './story.ts';

const barsOf = (state: BothState) =>
  (['lsm', 'btree'] as const).map((part) => ({
    part,
    name: SIDE_TITLES[part],
    count: state.counts === state.countsBefore ? undefined : costOf(state, part),
  }));

const CACHED = 'last read needed no I/O';

function lsmNote({ tablesRead, logged, levels }: BothState): string | undefined {
  const hasFlushed = logged === 1 && liveTables(levels).length > 0;
  if (!tablesRead && hasFlushed) return 'last batch caused a flush';
  if (!tablesRead) return logged > 0 ? 'last batch appended 1 log record' : undefined;
  return tablesRead.length > 0
    ? `last read fetched from ${plural(tablesRead.length, 'table')}`
    : CACHED;
}

function btreeNote({ tablesRead, tree: { touched, isVacuumed } }: BothState): string | undefined {
  if (touched.length === 0) return tablesRead && CACHED;
  if (tablesRead) return `last read fetched ${plural(touched.length, 'uncached page')}`;
  return `${isVacuumed ? 'a vacuum' : 'last batch'} wrote ${plural(touched.length, 'page')}, plus metadata`;
}

/** A scale stays selected for this many further keys. */
const SCALE_SLACK = 64;
const scaleOf = (now: BothState) =>
  SCALES.findIndex(({ keys }) => keys <= now.keys && now.keys <= keys + SCALE_SLACK);
</script>

<Figure scenario={both} question="Which tree does more I/O for the same keys?">
  {#snippet stage({ state: now })}
    {const { tree, logged, tablesRead, load } = $derived(now)}
    <div class="sides ui-stack">
      <Medium kind="disk" name="LSM tree" note={lsmNote(now)}>
        <div class="files ui-row">
          <Log>
            <div class="row" role="img" aria-label={plural(logged, 'record')}>
              {#each { length: logged }, at (at)}
                <i class={{ touched: !tablesRead && at === logged - 1 }}></i>
              {/each}
            </div>
          </Log>
          <div class="row tables">
            {#each liveTables(now.levels) as { number, entries } (number)}
              <div class={{ touched: (tablesRead ?? now.tablesWritten).includes(number) }}>
                <Table name="Table">
                  <span class="entry-stripes"></span>
                  <p class="ui-small">{entries} keys</p>
                </Table>
              </div>
            {/each}
          </div>
        </div>
      </Medium>
      <Medium kind="disk" name="B-tree" note={btreeNote(now)}>
        <PageTree {tree} />
      </Medium>
      <div data-part="totals" data-bare>
        <CostBars
          bars={barsOf(now)}
          unit="Bytes {measureOf(now)}{load ? `: ${loadText(load)}` : ''}"
          max={fullBarBytes(now)}
        />
      </div>
    </div>
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Keys"
      options={SCALES.map(({ label }, index) => [index, label] as const)}
      value={scaleOf(player.state)}
      onchoose={(index) => player.actInstead(atScale(SCALES[index] ?? SCALES[0]))}
    />
  {/snippet}
</Figure>

<style>
.sides {
  --log-height: 2rem;
}

.files > :global(:first-child) {
  flex: 1 1 10rem;
  min-width: 0;
}

.row {
  display: flex;
  gap: min(3px, 1%);
  height: 1.4rem;
  overflow: hidden;
}

.tables {
  display: grid;
  grid: auto / auto-flow minmax(0, 3.5rem);
  flex: 9 1 18rem;
  height: 3.4rem;
}

.tables :global(*) {
  padding-inline: 0;
  line-height: 1.15;
  text-align: center;
  white-space: nowrap;
  overflow: hidden;
}

i {
  flex: 0 1 1rem;
  background: var(--c-durable);
}

.touched {
  --c-durable: var(--c-current);
}
</style>
