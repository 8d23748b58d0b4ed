<script lang="ts">
// One client of the pagination figure: its query, the keys that it read, and its pages so far.
import Laptop from '../../../kit/draw/Laptop.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { Between } from '../../../kit/play/run-player.svelte.ts';
import { grouped } from '../../../kit/text/format.ts';
import KeyStrip from '../../../systems/sql/draw/KeyStrip.svelte';
import { stretchesOf } from '../../../systems/sql/draw/key-strip.ts';
import type { KeyState } from '../../../systems/sql/draw/row-list.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import type { ShownKey } from '../../../systems/sql/events.ts';
import { type PaginationState, repeatedIds, skippedIds } from './scenario.ts';
import { type Method, ORDERS_MAX, PAGE_ROWS, PAGES_MAX } from './world.ts';

type PaginationPlayer = { state: PaginationState; between: Between<PaginationState> | undefined };
let { method, player }: { method: Method; player: PaginationPlayer } = $props();

/** The cursor's jump, and the last row's trip and rest, in the time that reading one key takes. */
const [JUMP_KEYS, END_KEYS] = [2, 1.5];

const { between } = $derived(player);
const state = $derived(between?.after ?? player.state);
const progress = $derived(between?.progress ?? 1);
const all = $derived(state.pages[method]);
const page = $derived(all.at(-1));
const isFetching = $derived(between !== undefined && between.before.pages[method].at(-1) !== page);
const keyCount = $derived(page?.keyCount ?? 0);
const start = $derived(method === 'cursor' && page?.number !== 1 ? -JUMP_KEYS : 0);
/** The clock of a query: the number of keys that it has passed, which is negative during a jump. */
const scanned = $derived(start + (isFetching ? progress : 1) * (keyCount + END_KEYS - start));
const readCount = $derived(Math.min(Math.max(scanned, 0), keyCount));
/** A row leaves when its key has been read, and travels while the next key is read. */
const leavesAt = (id: string): number => keyCount + 1 - page!.ids.length + page!.ids.indexOf(id);
const arrived = $derived(page?.ids.filter((id) => leavesAt(id) + 1 <= scanned) ?? []);
const pages = $derived(page ? all.with(-1, { ...page, ids: arrived }) : []);

/** The cursor's client fetches second, and its previous range may predate a write. */
const isBehind = $derived(page?.number !== state.pages.offset.at(-1)?.number);
const current = $derived(state.hasChanged || isBehind ? undefined : page);
const skipped = $derived(method === 'offset' && !between ? skippedIds(state.pages) : []);
/** During a write, the strip has the keys from before and after it. */
const earlier = $derived(state.hasChanged && between ? between.before.keys : state.keys);
const keys = $derived(earlier.length > state.keys.length ? earlier : state.keys);
const stretches = $derived(
  stretchesOf(keys, current?.ranges ?? []).map(({ end }) => ({ first: end - readCount, end })),
);
const lastId = $derived(all.at(-2)?.ids.at(-1));
/** The cursor goes from the previous page to its key. A large table has neither. */
const jump = $derived({
  from: lastId ? `cursor-received-${lastId}` : 'cursor-client',
  to: `cursor-${lastId ?? 'frame'}`,
  span: [start, -0.3],
});

function widthOf({ hex }: ShownKey): number {
  const [from, to] = [earlier, state.keys].map((all) => Number(all.some((key) => key.hex === hex)));
  return from! + (to! - from!) * ramp(progress, [0, 0.8]);
}

function stateOf(key: ShownKey, isRead: boolean): KeyState | undefined {
  const [id = ''] = key.values;
  if (skipped.includes(id)) return 'conflict';
  if (isRead) return current?.ids.includes(id) ? 'match' : 'read';
  return state.inserted.includes(id) || widthOf(key) < 1 ? 'written' : undefined;
}
</script>

<div class="lane" data-method={method}>
  <Laptop
    name={method === 'offset' ? 'OFFSET' : 'Cursor'}
    call={page ? `page ${grouped(page.number)}` : ''}
    stage={page ? `read ${grouped(Math.floor(readCount))}` : ''}
    part="client {method}-client"
  />
  <Statement text={page?.statement.replace(/\s+/g, ' ') ?? '\u00a0'} highlight={page?.clause} />
  <div class="keys">
    <KeyStrip
      name="Table orders"
      note="IDs, newest first"
      part={method}
      {keys}
      {stretches}
      {stateOf}
      {widthOf}
      slots={ORDERS_MAX}
      cellLabel={({ values }) => values[0] ?? ''}
      isReversed
    />
  </div>
  <!-- Each page is below the positions that OFFSET reads for it. -->
  <ol aria-label="Pages received" style:--pages={ORDERS_MAX / PAGE_ROWS}>
    {#each all as { number, ids }, place (number)}
      {const isLatest = $derived(number === page?.number)}
      {const again = $derived(repeatedIds(pages.slice(0, place + 1)))}
      <li
        class="ui-cell"
        data-part={again.length > 0 ? 'duplicate' : 'page'}
        style:grid-column={number > PAGES_MAX ? 'span 2 / -1' : number}
      >
        <span>
          {#each ids as id (id)}
            {const isDuplicate = $derived([...again, ...repeatedIds(pages)].includes(id))}
            {const isMoving = $derived(isLatest && !arrived.includes(id))}
            {const trip = $derived({
              from: `${method}-${id}`,
              span: [leavesAt(id), leavesAt(id) + 1],
            })}
            <b
              data-part="{method}-received-{id}"
              data-key-state={isMoving ? 'match' : isDuplicate ? 'conflict' : undefined}
              style:visibility={isMoving && scanned < leavesAt(id) ? 'hidden' : undefined}
              {@attach isMoving && travel(() => scanned, trip)}
            >
              {id}
            </b>
          {/each}
        </span>
        {#if again.length > 0}
          <b class="ui-bad">duplicate</b>
        {:else if isLatest && skipped.length > 0}
          <b class="ui-bad">skips {skipped.join(', ')}</b>
        {:else}page {grouped(number)}{/if}
      </li>
    {/each}
  </ol>
  {#if scanned < 0}<i {@attach travel(() => scanned, jump)}></i>{/if}
</div>

<style>
.lane {
  display: grid;
  grid-template: minmax(3.875rem, auto) auto 2.4rem / clamp(4.75rem, 14cqw, 7rem) minmax(0, 1fr);
  gap: 6px var(--space-2);
}

.keys,
ol {
  grid-column: 1 / -1;
}

ol {
  display: grid;
  grid-template-columns: repeat(var(--pages), minmax(0, 1fr));
  padding-inline: 5px;
}

li {
  grid-template-columns: 100%;
  margin-inline: 1px;
  padding-inline: 0;
  font-family: var(--font-ui);
}

span {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
}

span b {
  background: var(--fill);
}

/* A key that was read, but not returned, was discarded. */
.keys :global([data-key-state='read']) {
  text-decoration: line-through;
}

i {
  outline: 3px solid var(--c-current);
}

@container figure (width >= 40rem) {
  .lane {
    --text-ui: var(--text-label);
    grid-template-rows: auto auto 2.4rem;
  }

  .lane > :global(.client) {
    grid-row: span 2;
  }

  .keys,
  ol {
    grid-column: 2;
  }
}
</style>
