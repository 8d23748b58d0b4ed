<script lang="ts">
// Figure: an INSERT becomes keys, and the keys become one log record.
import { foldLabels } from '../../../kit/draw/fold-labels.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import { cssPercent } from '../../../kit/text/format.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import IndexedTable from '../../../systems/sql/draw/IndexedTable.svelte';
import type { Row, RowListData } from '../../../systems/sql/draw/row-list.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { bare, idOf } from '../../../systems/sql/events.ts';
import KeyFlight from './KeyFlight.svelte';
import LogRecord from './LogRecord.svelte';
import { keysOf } from './projection.ts';
import { routesOf } from './routes.ts';
import { firstInsert, rows } from './scenario.ts';
import { INDEXED_COLUMNS, ORDERS_AT_START, type StoredKey } from './world.ts';

/** The columns that no index uses are omitted, so that a phone fits the table and both indexes. */
const COLUMNS = ['id', ...INDEXED_COLUMNS];
/** The part of a leg in which keys travel. They then rest, so that their places can be seen. */
const FLIGHT = [0, 0.8];

const player = new Player(rows);
const now = $derived(player.state);
const progress = $derived(ramp(player.leg?.progress ?? 1, FLIGHT));
/** The type of the event whose keys or record are traveling. */
const moving = $derived(progress < 1 ? player.entry?.event.type : undefined);
const slots = $derived(Math.max(keysOf(now).length, ORDERS_AT_START + 1));

function rowOf(key: StoredKey): Row {
  const cells = [...key.values, ...key.stored].slice(0, COLUMNS.length).map(bare);
  const nth = now.added.indexOf(key);
  return {
    key: key.hex,
    id: idOf(key),
    cells,
    ...(nth >= 0 && {
      concept: now.fate,
      part: `${key.column ? 'new-entry' : 'new-row'} key-${nth}`,
      isFollowed: now.fate !== 'lost',
    }),
    // The line stays empty, and has no arrow, until its key arrives.
    ...(moving === 'shop.key' && key === now.added.at(-1) && { id: undefined, cells: [] }),
  };
}

function listOf(column?: string): RowListData {
  const list = { rows: keysOf(now, column).map(rowOf), slots };
  return column
    ? { ...list, name: 'Index', part: 'index', columns: [column, 'id'] }
    : { ...list, name: 'Table orders', note: 'key: id', part: 'table', columns: COLUMNS };
}
</script>

<Figure {player} question="Where does a row go?" storyPresses={3} stageHeight="21rem">
  {#snippet stage()}
    <div class="ui-stack" style:--gap="5px" {@attach moving && foldLabels(() => progress)}>
      <!-- Non-breaking spaces keep the values on one line. -->
      <div data-part="insert"><Statement text={now.statement.replaceAll(', ', ',\u00a0')} /></div>
      <Medium kind="memory" isOff={now.isOff}>
        <IndexedTable
          table={listOf()}
          indexes={INDEXED_COLUMNS.map((column, place) =>
            place < now.indexCount ? listOf(column) : undefined,
          )}
        >
          {#each ['right', 'left'] as edge, side (edge)}
            {#each ['top', ...Array(slots + 1).keys()] as line (line)}
              <i
                data-part="gap-{side}-{line}"
                style="position: absolute; {edge}: calc(100% + 5px + var(--between) / 2)"
                style:top={typeof line === 'number' ? cssPercent(line + 0.5, slots) : '-3.5rem'}
              ></i>
            {/each}
          {/each}
        </IndexedTable>
      </Medium>
      <LogRecord state={now} {moving} {progress} />
      {#each routesOf(moving, now) as route (route.label)}<KeyFlight {route} {progress} />{/each}
    </div>
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Indexes"
      options={[0, 1, 2].map((count) => [count, String(count)] as const)}
      value={now.indexCount}
      onchoose={(count) => player.actInstead(firstInsert(count))}
    />
  {/snippet}
</Figure>

<style>
div {
  --list-height: clamp(6rem, var(--stage-room, 23rem) - 15rem, 10.5rem);
  --absent-width: 15;
}

/* The first button has room for each of its labels, so that the second keeps its place too. */
:global([data-figure='rows'] .figure-actions > :first-child) {
  justify-content: center;
  min-width: 11.5rem;
}

@container figure (width < 26rem) {
  div :global(.indexed-table.indexed-table) {
    --between: 0.625rem;
    letter-spacing: -0.02em;
  }
}
</style>
