<script lang="ts">
// One client of the pagination figure: its query, the keys that it read, and its pages so far.
import Laptop from '../../../kit/draw/Laptop.svelte';
import KeyStrip from '../../../kit/draw/sql/KeyStrip.svelte';
import type { KeyState } from '../../../kit/draw/sql/row-list.ts';
import Statement from '../../../kit/draw/sql/Statement.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import type { ShownKey } from '../../../kit/worlds/sql/events.ts';
import { type PaginationState, repeatedIds, skippedIds } from './scenario.ts';
import { type Method, PAGES_MAX } from './world.ts';

let { method, state }: { method: Method; state: PaginationState } = $props();

const pages = $derived(state.pages[method]);
const page = $derived(pages.at(-1));
/** The cursor's client fetches second, and its previous range may predate a write. */
const isBehind = $derived(page?.number !== state.pages.offset.at(-1)?.number);
const current = $derived(state.hasChanged || isBehind ? undefined : page);
const skipped = $derived(method === 'offset' ? skippedIds(state.pages) : []);

function stateOf({ values: [id = ''] }: ShownKey): KeyState | undefined {
  if (skipped.includes(id)) return 'conflict';
  if (current?.ids.includes(id)) return 'match';
  // OFFSET reads and discards a new order like any other.
  if (current && method === 'offset') return undefined;
  return state.inserted.includes(id) ? 'written' : undefined;
}
</script>

<div class="lane" data-method={method}>
  <Laptop
    name={method === 'offset' ? 'OFFSET' : 'Cursor'}
    call={page ? `page ${grouped(page.number)}` : ''}
    stage={page ? `read ${grouped(page.keyCount)}` : ''}
  />
  <Statement text={page?.statement.replace(/\s+/g, ' ') ?? ''} highlight={page?.clause} />
  <div class="keys">
    <KeyStrip
      name="Table orders"
      note="IDs, newest first"
      part={method}
      keys={state.keys}
      reads={current?.ranges ?? []}
      {stateOf}
      cellLabel={({ values }) => values[0] ?? ''}
      isReversed
    />
  </div>
  <ol aria-label="Pages received" style:--pages={PAGES_MAX}>
    {#each pages as { number, ids }, place (number)}
      {const repeated = $derived(repeatedIds(pages.slice(0, place + 1)))}
      {const missed = $derived(number === page?.number ? skipped : [])}
      <li class="ui-cell" data-part={repeated.length > 0 ? 'duplicate' : 'page'}>
        {#if repeated.length > 0}<b class="ui-bad">duplicate</b>{:else if missed.length > 0}<b
            class="ui-bad"
          >
            skips {missed.join(', ')}
          </b>{:else}page {grouped(number)}{/if}
        <span>
          {#each ids as id (id)}
            <b data-key-state={repeated.includes(id) ? 'conflict' : undefined}>{id}</b>
          {/each}
        </span>
      </li>
    {/each}
  </ol>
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
  gap: var(--space-1);
}

li {
  font-family: var(--font-ui);
}

span b {
  padding-inline: 2px;
  background: var(--fill);
}

@container figure (width >= 40rem) {
  .lane {
    --text-ui: var(--text-label);
    grid-template-rows: auto auto 2.4rem;
  }

  .lane > :global(.client) {
    grid-row: span 2;
  }

  .keys {
    grid-column: 2;
  }
}
</style>
