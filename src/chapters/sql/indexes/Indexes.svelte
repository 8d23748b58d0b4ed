<script lang="ts">
// Figure: a WHERE clause selects ranges of an index, or reads the whole table.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import IndexesStage from './IndexesStage.svelte';
import { indexes } from './scenario.ts';
import { CONDITIONS, LARGE_SIZES, type QueryAction, SMALL } from './world.ts';

/** The button's label for each index, and the index that a press leads to. */
const CHANGES = {
  none: ['Add an index', 'day, status'],
  'day, status': ['Swap columns', 'status, day'],
  'status, day': ['Drop the index', 'none'],
} as const;

const player = new Player(indexes);
// The first event loads the table, which the drawing needs at every position.
const now = $derived(player.stateAt(Math.max(player.cursor, 1)));
const [label, nextIndex] = $derived(CHANGES[now.query.index]);

function rerun(changed: Partial<QueryAction>): void {
  const { orders = SMALL.orders, ...query } = { ...now.query, ...changed };
  player.actInstead([orders === SMALL.orders ? query : { ...query, orders }]);
}
</script>

<Figure
  {player}
  question="Can the query use this index?"
  actions={() => [{ label, action: () => rerun({ index: nextIndex }) }]}
>
  {#snippet stage()}<IndexesStage {now} />{/snippet}
  {#snippet controls()}
    <RadioRow
      label="Rows"
      options={[SMALL.orders, ...LARGE_SIZES].map((count) => [count, grouped(count)] as const)}
      value={now.query.orders ?? SMALL.orders}
      onchoose={(orders) => rerun({ orders })}
    />
    <RadioRow
      label="WHERE"
      options={(Object.keys(CONDITIONS) as QueryAction['where'][]).map(
        (name) => [name, name] as const,
      )}
      value={now.query.where}
      onchoose={(where) => rerun({ where })}
    />
  {/snippet}
</Figure>
