<script lang="ts">
// The detailed view of the store, with lanes for the memtable, the frozen memtable and level 0.
// Entries move from left to right, and a lookup checks the lanes in the same order.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import Place from './Place.svelte';
import type { Asked, MemoryLane } from './projection.ts';
import Rows from './Rows.svelte';
import { type memtable, noRead, noWrite } from './scenario.ts';
import { KEYS, type MemtableAction } from './world.ts';

interface Props {
  player: PlayerOf<typeof memtable>;
  /** Shows the controls for writing and reading. */
  open?: boolean;
}
let { player, open = true }: Props = $props();

const uid = $props.id();
let key = $state('eel');

const now = $derived(player.state);
const cannotWrite = $derived(noWrite(now));
const cannotRead = $derived(noRead(now));
const current = $derived.by(() => {
  const event = player.entry?.event;
  const isEntry = event?.type === 'memtable.insert' || event?.type === 'memtable.range-delete';
  return isEntry ? event.sequence : undefined;
});
const lastAsked = $derived(now.lookup?.value === undefined ? now.lookup?.asked.at(-1) : undefined);

function answerOf(place: string): { turn: number; asked: Asked | undefined; isCurrent: boolean } {
  const list = now.lookup?.asked ?? [];
  const index = list.findIndex((asked) => asked.place === place);
  return { turn: index + 1, asked: list[index], isCurrent: lastAsked?.place === place };
}

const press = (action: MemtableAction) => player.act(action);
</script>

{#snippet log(lane: MemoryLane)}
  {#each now.logs.filter(({ memtable }) => memtable === lane.number) as one (one.number)}
    <p class="shape log" data-concept={one.durableBytes < one.bytes ? 'volatile' : 'durable'}>
      log {one.number}<span>{one.records} {one.records === 1 ? 'record' : 'records'}</span>
    </p>
  {/each}
{/snippet}

{#if open}
  <form class="knobs" onsubmit={(event) => event.preventDefault()}>
    <label for="{uid}-key">Key</label>
    <select class="control control-mono" id="{uid}-key" bind:value={key}>
      {#each KEYS as name (name)}<option value={name}>{name}</option>{/each}
    </select>
    <button
      class="action"
      type="button"
      disabled={cannotWrite !== undefined}
      title={cannotWrite}
      onclick={() => press({ do: 'put', key })}
    >
      Put
    </button>
    <button
      class="action"
      type="button"
      disabled={cannotWrite !== undefined}
      title={cannotWrite}
      onclick={() => press({ do: 'delete', key })}
    >
      Delete
    </button>
    <button
      class="action"
      type="button"
      disabled={cannotRead !== undefined}
      title={cannotRead}
      onclick={() => press({ do: 'get', key })}
    >
      Get
    </button>
    {#if now.snapshot !== undefined}
      <button class="action" type="button" onclick={() => press({ do: 'get', key, old: true })}>
        Get as of #{now.snapshot}
      </button>
    {/if}
  </form>
{/if}

<div class="lanes" data-off={now.phase === 'off' ? '' : undefined}>
  <div class="lane" role="group" aria-label="Memtable">
    <p class="title">Accepting writes</p>
    <Place
      name="memtable {now.memtable.number}"
      note="in memory"
      concept="volatile"
      {...answerOf(`memtable ${now.memtable.number}`)}
    />
    {@render log(now.memtable)}
    <Rows rows={now.memtable.rows} {now} {current} />
  </div>
  <div class="lane" role="group" aria-label="Frozen memtable">
    <p class="title">Waiting for flush</p>
    {#if now.frozen}
      <Place
        name="memtable {now.frozen.number}"
        note="frozen"
        concept="volatile"
        {...answerOf(`memtable ${now.frozen.number}`)}
      />
      {@render log(now.frozen)}
      <Rows rows={now.frozen.rows} {now} upTo={now.writing?.upTo} />
    {:else}
      <p class="none">No frozen memtable.</p>
    {/if}
  </div>
  <div class="lane level" role="group" aria-label="Level 0">
    <p class="title">Level 0, newest first</p>
    <div class="tables">
      {#if now.writing && !now.tables.some(({ number }) => number === now.writing?.table)}
        <div>
          <Place
            name="table {now.writing.table}"
            note="being written"
            concept="volatile"
            turn={0}
            asked={undefined}
            isCurrent={false}
          />
        </div>
      {/if}
      {#each now.tables as table (table.number)}
        <div data-unnamed={table.isNamed ? undefined : ''}>
          <Place
            name="table {table.number}"
            note={table.isNamed ? `${table.size} B` : 'not live yet'}
            concept={table.isNamed ? 'durable' : 'volatile'}
            {...answerOf(`table ${table.number}`)}
          />
          <Rows rows={table.rows} {now} />
        </div>
      {:else}
        {#if !now.writing}<p class="none">No table yet.</p>{/if}
      {/each}
    </div>
  </div>
</div>
<p class="answer" role="status">
  {#if now.refusal}{now.refusal}
  {:else if now.lookup && now.lookup.value !== undefined}
    <code>{now.lookup.key}</code>{now.lookup.value === null
      ? ' is not found'
      : ` is ${now.lookup.value}`}; checked {now.lookup.asked.length}
    {now.lookup.asked.length === 1 ? 'source' : 'sources'}.
  {:else if now.snapshot !== undefined}A snapshot is open and sees entries up to #{now.snapshot}.
  {:else}Struck-through entries are hidden by newer ones.{/if}
</p>
{#if open}<Actions {player} />{/if}

<style>
.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  margin-bottom: var(--space-3);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.lanes {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) minmax(0, 2fr);
  gap: var(--space-4);
  align-items: start;
  min-height: 19.5rem;
}

.lanes[data-off] {
  opacity: 0.7;
}

.lane,
.tables > div {
  display: grid;
  gap: var(--space-2);
  align-content: start;
  min-width: 0;
}

.tables {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-3);
}

.tables > div[data-unnamed] {
  opacity: 0.85;
}

.title {
  font-size: var(--text-label);
  font-weight: 600;
  color: var(--ink-soft);
}

p {
  margin: 0;
}

.log {
  display: flex;
  justify-content: space-between;
  padding: 0 var(--space-2);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  line-height: 1.6;
}

.none,
.answer {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.answer {
  min-height: 1.5em;
  margin-top: var(--space-3);
}

@container figure (width < 40rem) {
  .lanes {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: var(--space-3);
    min-height: 30rem;
  }

  .level {
    grid-column: 1 / -1;
  }
}
</style>
