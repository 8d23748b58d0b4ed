<script lang="ts">
// One client of the pagination figure: its query, the keys that it read, and its pages so far.
import Laptop from '../../../kit/draw/Laptop.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import KeyStrip from '../../../kit/draw/sql/KeyStrip.svelte';
import { stretchesOf } from '../../../kit/draw/sql/key-strip.ts';
import type { KeyState } from '../../../kit/draw/sql/row-list.ts';
import Statement from '../../../kit/draw/sql/Statement.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { Between } from '../../../kit/play/run-player.svelte.ts';
import { grouped } from '../../../kit/ui/format.ts';
import type { ShownKey } from '../../../kit/worlds/sql/events.ts';
import { jumpIn, keysScanned, pageIn, pagesSoFar, scanOf, tripOf } from './fetch.ts';
import { type PaginationState, repeatedIds, skippedIds } from './scenario.ts';
import { type Method, ORDERS_MAX, PAGE_ROWS, PAGES_MAX } from './world.ts';

interface Props {
  method: Method;
  /** During a step, the state at its end. */
  state: PaginationState;
  between: Between<PaginationState> | undefined;
}
let { method, state, between }: Props = $props();

const progress = $derived(between?.progress ?? 1);
const fetching = $derived(pageIn(between, method));
const received = $derived(between ? pagesSoFar(between) : state.pages);
const pages = $derived(received[method]);
const page = $derived(state.pages[method].at(-1));
/** The cursor's client fetches second, and its previous range may predate a write. */
const isBehind = $derived(page?.number !== state.pages.offset.at(-1)?.number);
const current = $derived(state.hasChanged || isBehind ? undefined : page);
const skipped = $derived(method === 'offset' ? skippedIds(received) : []);
const repeated = $derived(repeatedIds(pages));

/** During a write, the strip has the keys from before and after it. */
const earlier = $derived(state.hasChanged && between ? between.before.keys : state.keys);
const keys = $derived(earlier.length > state.keys.length ? earlier : state.keys);
const isJumping = $derived(fetching !== undefined && progress < scanOf(fetching)[0]);
const stretches = $derived.by(() => {
  const [read] = stretchesOf(keys, current?.ranges ?? []);
  if (!read || !fetching) return read ? [read] : [];
  return [{ first: read.end - keysScanned(fetching, progress), end: read.end }];
});

const hasLeft = (id: string): boolean => !fetching || tripOf(fetching, id)[0] <= progress;
const isMoving = (id: string): boolean => !pages.at(-1)?.ids.includes(id);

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

<div class={['lane', { jumping: isJumping }]} data-method={method}>
  <Laptop
    name={method === 'offset' ? 'OFFSET' : 'Cursor'}
    call={page ? `page ${grouped(page.number)}` : ''}
    stage={page ? `read ${grouped(pages.at(-1)!.keyCount)}` : ''}
    part="client {method}-client"
  />
  <Statement text={page?.statement.replace(/\s+/g, ' ') ?? ''} highlight={page?.clause} />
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
    {#each state.pages[method] as { number, ids }, place (number)}
      {const isLatest = $derived(number === page?.number)}
      {const again = $derived(repeatedIds(pages.slice(0, place + 1)))}
      <li
        class="ui-cell"
        data-part={again.length > 0 ? 'duplicate' : 'page'}
        style:grid-column={Math.min(number, PAGES_MAX + 1)}
      >
        <span>
          {#each ids as id (id)}
            {const isDuplicate = $derived([...again, ...repeated].includes(id))}
            {const from = $derived(`${method}-${id}`)}
            {const trip = $derived(isLatest && fetching && { from, span: tripOf(fetching, id) })}
            <b
              data-part="{method}-page-{number}-{id}"
              data-key-state={isDuplicate ? 'conflict' : trip && isMoving(id) ? 'match' : undefined}
              style:visibility={trip && !hasLeft(id) ? 'hidden' : undefined}
              {@attach trip && travel(() => progress, trip)}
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
  {#if isJumping}<i {@attach travel(() => progress, jumpIn(state))}></i>{/if}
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

.jumping .keys :global(i) {
  visibility: hidden;
}

i {
  position: absolute;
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
