<script lang="ts" module>
// Figure: what an LSM tree and a B-tree write or read for the latest request, and the bytes that
// the whole load costs.
import { prepare } from '../../../kit/play/history.ts';
import { atScale, BATCH, both, SCALES } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import CostBars from '../../../kit/draw/CostBars.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { liveTables } from '../../../systems/store/projections/levels.ts';
import PageTree from './PageTree.svelte';
import { type BothState, costOf, fullBarBytes, leafOf, measureOf } from './projection.ts';
import { SIDE_TITLES } from './sides.ts';
import { loadText } from './story.ts';

/** The progress at which the last key of a batch has arrived. */
const ARRIVAL = 0.8;

const player = new Player(both);
const now = $derived(player.state);
const progress = $derived(player.leg?.progress ?? 1);
/** The name of the step whose objects are traveling. */
const phase = $derived(player.leg && player.between?.step.name);
const { logged, tablesRead, load } = $derived(now);
const batch = $derived(tablesRead ? [] : (logged.at(-1) ?? []));
const isOneBatch = $derived(batch.length > 0 && batch.length === load?.operations);
const isCounted = $derived(now.counts !== now.countsBefore);

/** Returns the part of the progress in which the `nth` of several objects travels. */
function spanOf(nth: number, { length }: readonly unknown[]): [number, number] {
  const start = (nth / Math.max(length - 1, 1)) * (ARRIVAL / 2);
  return [start, start + ARRIVAL / 2];
}
const hasArrived = (nth: number) => progress >= spanOf(nth, batch)[1];

/** The tree keeps its shape until all keys have arrived, and each key marks its leaf. */
const isArriving = $derived(phase === 'Leaves' && progress < ARRIVAL);
const shape = $derived(isArriving ? player.leg!.before.tree : now.tree);
const leaves = $derived(batch.map((key) => leafOf(shape, now.tree, key) ?? -1));
const marked = $derived(leaves.filter((_, nth) => hasArrived(nth)));
const tree = $derived(isArriving ? { ...shape, touched: marked } : shape);
const targetOf = (nth: number) => (phase === 'Log' ? `logged-${nth}` : `page-${leaves[nth]}`);
const isCounting = $derived(phase === 'Pages' || phase === 'Vacuum');
const bars = $derived(
  (['lsm', 'btree'] as const).map((part) => {
    const share = isCounting ? ramp(progress, [ARRIVAL / 2, ARRIVAL]) : 1;
    const count = isCounted ? Math.round(costOf(now, part) * share) : undefined;
    return { part, name: SIDE_TITLES[part], count };
  }),
);

const CACHED = 'last read needed no I/O';

function lsmNote({ tablesRead, logged, levels }: BothState): string | undefined {
  const hasFlushed = logged.length === 1 && liveTables(levels).length > 0;
  if (!tablesRead && hasFlushed) return 'last batch caused a flush';
  if (!tablesRead) return logged.length > 0 ? 'last batch appended 1 log record' : undefined;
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

<Figure {player} question="Which tree does more I/O for the same keys?">
  {#snippet stage()}
    <div class="sides ui-stack">
      <Medium kind="disk" name="LSM tree" note={lsmNote(now)}>
        <div class="files ui-row">
          <Log>
            <div class="row" role="img" aria-label={plural(logged.length, 'record')}>
              {#each logged as keys, at (at)}
                <span class={['record', { latest: keys === batch }]}>
                  {#each keys as key, nth (nth)}
                    {const isAhead = $derived(
                      keys === batch && phase === 'Log' && !hasArrived(nth),
                    )}
                    {const part = $derived(keys === batch ? `logged-${nth}` : '')}
                    <Card entry={{ key }} isStripe {part} class={{ ahead: isAhead }} />
                  {/each}
                </span>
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
      <div class="batch row" style:visibility={batch.length > 0 ? undefined : 'hidden'}>
        <b>Batch</b>
        {#each batch.slice(0, BATCH) as key, nth (nth)}
          <Card entry={{ key }} part="key-{nth}" />
          {#if (phase === 'Log' || isArriving) && !hasArrived(nth)}
            {const trip = $derived({
              from: `key-${nth}`,
              to: targetOf(nth),
              span: spanOf(nth, batch),
            })}
            <Card
              entry={{ key }}
              class="copy"
              {@attach travel(() => progress, { ...trip, resizes: true })}
            />
          {/if}
        {/each}
        {#if batch.length > BATCH}<b>+{batch.length - BATCH}</b>{/if}
      </div>
      <Medium kind="disk" name="B-tree" note={isArriving ? undefined : btreeNote(now)}>
        <PageTree {tree} />
      </Medium>
      <div class="totals" data-part="totals" data-bare>
        <CostBars
          {bars}
          unit="Bytes {measureOf(now)}{load ? `: ${loadText(load)}` : ''}"
          max={fullBarBytes(now)}
        />
        {#if isOneBatch && isCounted}
          <div class="written" style:--width={cssPercent(now.pageBytes, fullBarBytes(now))}>
            {#each now.tree.touched as page, nth (page)}
              {const trip = $derived({ from: `page-${page}`, span: spanOf(nth, now.tree.touched) })}
              <i
                class={{ ahead: isCounting && progress <= trip.span[0] }}
                {@attach travel(() => (isCounting ? progress : undefined), trip)}
              ></i>
            {/each}
          </div>
        {/if}
      </div>
    </div>
  {/snippet}
  {#snippet controls()}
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
  --gap: var(--space-1);
  --card-height: 100%;
  --card-text: var(--text-min);
  --name-width: 3.5rem;
}

.files {
  flex-wrap: wrap-reverse; /* the log is next to the batch */
}

.files > :global(:first-child) {
  flex: 6 1 14rem;
  min-width: 0;
}

.row {
  display: flex;
  gap: min(3px, 1%);
  height: 1.4rem;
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

.record {
  display: flex;
  flex: 0 1 3rem;
  min-width: 0;
  border: 1px solid var(--ink-soft);
}

.latest {
  border: 2px solid var(--c-current);
}

.sides :global(.ahead) {
  opacity: 0;
}

.batch {
  position: relative;
  align-items: center;
  margin-block-start: 3px;
  font-size: var(--text-label);
}

.batch :global(.entry) {
  z-index: 4; /* above its traveling copy */
}

.batch :global(.copy > b) {
  display: none;
}

.totals {
  position: relative;
}

/* The pages of the batch cover the start of the B-tree's bar. */
.written {
  position: absolute;
  inset: auto 0 0 calc(var(--name-width) + 3.25rem + 2 * var(--space-2));
  display: flex;
  height: 1lh;
  font-size: var(--text-label);
}

i {
  width: var(--width);
  background: var(--c-current);
  border-inline-end: 1px solid var(--surface);
}

.touched {
  --c-durable: var(--c-current);
}
</style>
