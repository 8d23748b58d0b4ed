<script lang="ts">
// The accounts' pages in memory, in the journal or log, and in the database file.
import Log from '../../../kit/draw/Log.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import PageBox from '../../../systems/sql/draw/sqlite/PageBox.svelte';
import PageMap from '../../../systems/sql/draw/sqlite/PageMap.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { journal } from './scenario.ts';
import { AMOUNT, BALANCES, copiesBetween, type Slot, shownRange, slotsOf, TOTAL } from './state.ts';
import { dollars } from './story.ts';

type Place = 'cache' | 'log' | 'database';

let { player }: { player: PlayerOf<typeof journal> } = $props();

const {
  mode,
  synchronous,
  phase,
  memory: cached,
  dirty,
  files,
  stored,
  lost,
  response,
  audit,
} = $derived(player.state);

/** Describes a journal or log that has no page on the disk. */
const LOG_NOTES = {
  absent: 'does not exist',
  unsynced: 'nothing synced yet',
  synced: 'empty',
  deleted: 'deleted, but the directory is not synced',
};
const logSlots = $derived([...stored.log, ...lost]);
const [first, end] = $derived(shownRange([...files.log.slots, ...lost]));
const frames = $derived(
  end - first < logSlots.length ? `, frames ${first + 1}–${end} of ${logSlots.length}` : '',
);
const isDown = $derived(phase === 'off' || phase === 'recovery');

const isUnsynced = (file: 'log' | 'database', index: number): boolean =>
  slotsOf(files, file)[index]?.status === 'volatile';

/** Returns the page that stays in the database file until the one that travels there has landed. */
function replacedBy(part: string, index: number): Partial<Slot> | undefined {
  const before = player.leg?.before;
  const travels = before && copiesBetween(before, player.state).some((one) => one.part === part);
  return travels ? before.stored.database[index] : undefined;
}

/** Returns the money that has left or entered a leaf, which identifies the version of the page. */
function movedIn(page: Slot['page']): number[] {
  const [name, balance] = page?.rows[0] ?? [];
  return name ? [Math.abs(Number(balance) - BALANCES[name as keyof typeof BALANCES])] : [];
}

const versions = $derived(
  new Set(
    [
      ...cached,
      ...[
        ...files.database,
        ...stored.database,
        ...files.log.slots.slice(0, files.log.validCount),
      ].map((slot) => slot?.page),
    ].flatMap(movedIn),
  ),
);

function noteOf({ page, status, isCommit }: Partial<Slot>, place: Place): string {
  if (status === 'stale' || status === 'lost') return status;
  if (place === 'cache') return status ? 'dirty' : '';
  if (place === 'database' && page?.kind === 'leaf' && versions.size > 1)
    return movedIn(page).includes(Math.max(...versions)) ? 'new' : 'old';
  return isCommit ? 'commit' : place === 'log' && mode === 'DELETE' ? 'old' : '';
}
</script>

<!-- The frames that do not fit are drawn edge on. -->
{#snippet edges(slots: readonly (Partial<Slot> | undefined)[])}
  {const present = $derived(slots.filter((slot) => slot !== undefined))}
  {#if present.length > 0}
    <div class="edges" style:--count={present.length}>
      {#each present as { status }, index (index)}
        <i data-concept={status === 'stale' ? 'lost' : status}></i>
      {/each}
    </div>
  {/if}
{/snippet}

{#snippet box(place: Place, slot: Partial<Slot>, part: string)}
  {const { page, status } = $derived(slot)}
  {const fate = $derived(status === 'stale' ? 'lost' : status)}
  {const isTorn = $derived(page ? page.kind === 'corrupt' : status === 'durable')}
  <PageBox
    number={page?.number}
    place={place === 'log' ? 'journal' : place}
    concept={isTorn && fate !== 'lost' ? 'corrupt' : fate}
    note={noteOf(slot, place)}
    {part}
  >
    {#each page?.rows ?? [] as [name, balance] (name)}
      {const record = $derived(fate === 'lost' ? fate : undefined)}
      <Card entry={{ key: String(name), value: `$${balance}`, record }} />
    {:else}
      <span>
        {page
          ? { header: 'header', branch: 'root', corrupt: 'torn', leaf: '' }[page.kind]
          : 'partial'}
      </span>
    {/each}
  </PageBox>
{/snippet}

{#snippet row(place: Place, slots: readonly (Partial<Slot> | undefined)[])}
  {const [from, to] = $derived(place === 'log' ? [first, end] : [0, slots.length])}
  <div
    class={['row', { frames: place === 'log', tall: mode === 'OFF' }]}
    data-part={place === 'log' ? undefined : place}
  >
    {@render edges(slots.slice(0, from))}
    {#each slots.slice(from, to) as slot, index (from + index)}
      {const isReplaced = $derived(place !== 'cache' && isUnsynced(place, from + index))}
      {const part = $derived(`${isReplaced ? 'old' : place}-${from + index}`)}
      {const old = $derived(place === 'database' && replacedBy(part, index))}
      {#if slot && old}
        <div class="both">{@render box(place, old, '')}{@render box(place, slot, part)}</div>
      {:else if slot}{@render box(place, slot, part)}{/if}
    {/each}
    {@render edges(slots.slice(to))}
    {#if place === 'log' && !slots.some(Boolean)}<p>
        {LOG_NOTES[mode === 'WAL' ? 'synced' : files.log.status]}
      </p>{/if}
  </div>
{/snippet}

<PageMap
  {player}
  {copiesBetween}
  memoryNote="buffer pool"
  diskNote={mode === 'OFF' ? 'no journal' : `synchronous = ${synchronous}${frames}`}
  isOff={phase === 'off'}
>
  {#snippet client()}
    {#if audit?.total === null}
      <b class="ui-bad">error: database disk image is malformed</b>
    {:else if audit?.outcome === 'corrupt'}
      <b class="ui-bad">the integrity check fails</b>
    {:else if audit}
      <span>sums the balances:</span>
      <b class={audit.total === TOTAL ? 'ui-good' : 'ui-bad'}>
        {dollars(audit.total)}{audit.total === TOTAL ? '' : ` instead of ${dollars(TOTAL)}`}
      </b>
      {#if audit.outcome === 'lost'}<b class="ui-bad">transfer lost</b>{/if}
    {:else if response}
      <span>{dollars(AMOUNT)} from Ann to Bob</span>
      <b class={{ 'ui-good': response === 'acknowledged' }}>
        {response === 'acknowledged' ? response : isDown ? 'no response' : 'waiting…'}
      </b>
    {:else}is idle{/if}
  {/snippet}
  {#snippet memory()}
    {@render row(
      'cache',
      cached.map((page) => ({ page, ...(dirty.includes(page.number) && { status: 'volatile' }) })),
    )}
  {/snippet}
  {#snippet unsynced()}
    <div class={['row frames', { tall: mode === 'OFF' }]}>
      {@render edges(files.log.slots.slice(0, first).filter((_, at) => isUnsynced('log', at)))}
      {#each ['log', 'database'] as const as file (file)}
        {#each slotsOf(files, file) as slot, index (index)}
          {#if isUnsynced(file, index) && (file === 'database' || index >= first)}
            {@render box(file, slot, `${file}-${index}`)}
          {/if}
        {/each}
      {/each}
    </div>
  {/snippet}
  {#snippet disk()}
    {#if mode !== 'OFF'}
      <Log name={mode === 'WAL' ? 'Log' : 'Journal'}>{@render row('log', logSlots)}</Log>
    {/if}
    <p><b>Database file</b></p>
    {@render row('database', stored.database)}
  {/snippet}
</PageMap>

<style>
.row {
  --card-height: calc(1.65rem + var(--spare) / 6);
  display: grid;
  grid-template-columns: repeat(2, minmax(3.25rem, 1fr)) repeat(2, minmax(0, 3fr));
  gap: 1%;
  height: calc(var(--card-height) + 1.2rem);
}

.both {
  display: grid;
  grid-template: 100% / 100%;

  & > :global(*) {
    grid-area: 1 / 1;
  }
}

.frames {
  display: flex;
  align-items: center;

  & > :global(.page-box) {
    flex: 0 1 max(21%, 5.5rem);
  }
}

/* A narrow page shows only the account that changes. */
@container (width < 4.5rem) {
  .frames :global(.entry + .entry) {
    display: none;
  }
}

.edges {
  display: flex;
  align-self: stretch;
  flex: 0 100 min(var(--count) * 2%, 12%); /* shrinks before the frames do */
  gap: min(2px, 30% / var(--count));
  min-width: 5px;
}

i {
  flex: 1;
  background: var(--tone);
  opacity: 0.6;
}

.tall {
  --card-height: 2.5rem;
}

p {
  font-size: var(--text-min);
  line-height: 1rem;
}
</style>
