<script lang="ts">
// The detailed view of the store: both memtables, and the tables and logs on disk, with the
// sequence number of each entry. A lookup checks the sources in the order in which they are drawn.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import { ANSWER_WORDS } from './caption.ts';
import type { MemtableState } from './projection.ts';
import Rows from './Rows.svelte';
import { type Shelf, shelvesOf } from './shelves.ts';
import { partOf } from './story.ts';

let { now }: { now: MemtableState } = $props();

const shelves = $derived(shelvesOf(now).filter(({ concept }) => concept));
const asked = $derived(now.lookup?.asked ?? []);
</script>

{#snippet sources(kind: string)}
  <div class="sources">
    {#each shelves.filter(({ id }) => id.startsWith(kind)) as shelf (shelf.id)}
      {@render source(shelf)}
    {/each}
  </div>
{/snippet}

{#snippet source({ id, name, concept = 'volatile', rows }: Shelf)}
  {@const turn = asked.findIndex(({ place }) => place === id)}
  {@const answer = asked[turn]?.answer}
  {@const isFrozen = id === `memtable ${now.frozen?.number}`}
  <div role="group" aria-label={name}>
    <Table name={capitalize(id)} note={isFrozen ? 'frozen' : undefined} {concept} part={partOf(id)}>
      <Rows {rows} {now} upTo={isFrozen ? now.writing?.upTo : undefined} />
    </Table>
    <p class="asked ui-note">{answer && `check ${turn + 1}: ${ANSWER_WORDS[answer]}`}</p>
  </div>
{/snippet}

<div class="ui-stack">
  <Medium kind="memory" isOff={now.phase === 'off'}>{@render sources('memtable')}</Medium>
  <Medium kind="disk" note="tables in level 0, newest first">
    <div class="ui-stack">
      {@render sources('table')}
      {#each now.logs as { number, records, bytes, durableBytes } (number)}
        {@const concept = durableBytes < bytes ? 'volatile' : 'durable'}
        <Log
          name="Log {number}"
          records={records.map((label, at) => ({ key: `record-${number}-${at}`, label, concept }))}
        />
      {/each}
    </div>
  </Medium>
  <p class="answer ui-note" role="status">
    {#if now.refusal}{now.refusal}
    {:else if now.lookup && now.lookup.value !== undefined}
      <code>{now.lookup.key}</code>
      is {now.lookup.value ?? 'not found'}; checked {plural(asked.length, 'source')}.
    {:else if now.snapshot !== undefined}A snapshot is open and sees entries up to #{now.snapshot}.
    {:else}Struck-through entries are hidden by newer ones.{/if}
  </p>
</div>

<style>
.sources {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(13rem, 45%), 1fr));
  gap: 0 var(--space-2);
  min-height: 8rem;
}

.asked {
  min-height: 1lh;
  font-weight: 600;
  color: var(--c-current);
}
</style>
