<script lang="ts">
// Ann's and Bob's transactions, one above the other, so that his writes line up with her reads.
import Stamp from '../../../kit/draw/Stamp.svelte';
import { keysRead, rangesIn, readsIn, type ShownKey } from '../../../kit/worlds/sql/events.ts';
import KeyStrip from '../../../kit/worlds/sql/KeyStrip.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { overlaps, type RaceState, writesTo } from './state.ts';
import { INDEX, type Who } from './world.ts';

interface Props {
  now: RaceState;
  cellLabel: (key: ShownKey) => string;
  /** Labels the groups of index entries. */
  groupLabel?: (key: ShownKey) => string;
}
let { now, cellLabel, groupLabel }: Props = $props();

const PEOPLE = ['Ann', 'Bob'] as const;
const STAMPS = { open: 'open', committed: 'right', aborted: 'wrong' } as const;

const conflicts = $derived(now.Ann.outcome === 'aborted' ? overlaps(now) : []);

function stateOf(who: Who, { hex }: ShownKey): 'conflict' | 'written' | undefined {
  if (who === 'Ann' && conflicts.some(({ key }) => key.hex === hex)) return 'conflict';
  return now[who].writes.some(({ key }) => key.hex === hex) ? 'written' : undefined;
}

function noteOf(who: Who, index?: string): string {
  const { reads, writes } = now[who];
  const written = writesTo(index === undefined ? 'table' : 'index', writes);
  return `read ${keysRead(readsIn(reads, 'orders', index))}, wrote ${written.length}`;
}
</script>

{#each PEOPLE as who (who)}
  {@const { reads, outcome } = now[who]}
  <div class="side" data-who={who} data-part={who}>
    <div class="name"><b>{who}</b><Stamp verdict={STAMPS[outcome]} word={outcome} /></div>
    <div class="text"><Statement text={now.race.statements[who].join(';\n')} /></div>
    <div class="strips">
      <KeyStrip
        label="table orders"
        note={noteOf(who)}
        keys={now.rows}
        reads={rangesIn(reads, 'orders')}
        stateOf={(key) => stateOf(who, key)}
        {cellLabel}
      />
      {#if now.race.columns.length > 0}
        <KeyStrip
          label="index ({now.race.columns.join(', ')})"
          note={noteOf(who, INDEX)}
          keys={now.entries}
          reads={rangesIn(reads, 'orders', INDEX)}
          stateOf={(key) => stateOf(who, key)}
          {cellLabel}
          {groupLabel}
        />
      {/if}
    </div>
  </div>
{/each}
<p class="key" aria-hidden="true">
  <span class="read">read</span>
  <span class="written">written</span>
  <span class="conflict">read by Ann, written by Bob</span>
</p>

<style>
.side {
  display: grid;
  grid-template-columns: 5.5rem minmax(0, 1fr);
  gap: var(--space-1) 0;
  align-items: center;
  margin-block-start: var(--space-3);
}

.name {
  display: grid;
  justify-items: start;
  line-height: 1.3;
}

.name :global(.stamp) {
  margin: 0;
  padding-inline: var(--space-1);
  font-size: var(--text-min);
}

.strips {
  display: grid;
  grid-column: 1 / -1;
  gap: var(--space-1) var(--space-6);
}

.key {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);
  margin: var(--space-3) 0 0;
  font-size: var(--text-min);
}

.key span {
  padding-inline: var(--space-2);
}

.read {
  background: var(--accent-wash);
  outline: 2px solid var(--c-current);
  outline-offset: -1px;
}

.written {
  background: var(--c-durable);
  border-radius: 0.6rem 0.6rem 0 0;
  color: var(--on-solid);
}

.conflict {
  background: var(--wrong);
  border-radius: 0.6rem;
  color: var(--on-solid);
}

@container figure (width >= 50rem) {
  .side {
    row-gap: var(--space-2);
    margin-block: var(--space-6);
  }

  .strips {
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
}
</style>
