<script lang="ts">
// The accounts' pages in memory, in the journal or log, and in the database file.
import Card from '../../../kit/draw/lsm/Card.svelte';
import PageBox from '../../../kit/draw/sqlite/PageBox.svelte';
import PageMap from '../../../kit/draw/sqlite/PageMap.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { journal } from './scenario.ts';
import { AMOUNT, BALANCES, copiesBetween, type Slot, shownRange, TOTAL } from './state.ts';
import { dollars } from './story.ts';

let { player }: { player: PlayerOf<typeof journal> } = $props();

const {
  mode,
  synchronous,
  phase,
  memory: cached,
  dirty,
  files,
  lost,
  response,
  audit,
} = $derived(player.state);

const LOG_NOTES = {
  absent: 'does not exist',
  unsynced: 'not synced',
  synced: 'durable',
  deleted: 'deleted, but the directory is not synced',
};
const logNote = $derived(
  mode === 'WAL' && files.log.slots.length === 0 ? 'empty' : LOG_NOTES[files.log.status],
);
const logSlots = $derived([...files.log.slots, ...lost]);
const [first, end] = $derived(shownRange(logSlots));
const isDown = $derived(phase === 'off' || phase === 'recovery');

/** Returns the money that has left or entered a leaf, which identifies the version of the page. */
function movedIn(page: Slot['page']): number[] {
  const [name, balance] = page?.rows[0] ?? [];
  return name ? [Math.abs(Number(balance) - BALANCES[name as keyof typeof BALANCES])] : [];
}

const versions = $derived(
  new Set(
    [
      ...cached,
      ...[...files.database, ...files.log.slots.slice(0, files.log.validCount)].map(
        ({ page }) => page,
      ),
    ].flatMap(movedIn),
  ),
);

function noteOf({ page, status, isCommit }: Partial<Slot>, place: string): string {
  if (status === 'stale' || status === 'lost') return status;
  if (place === 'cache') return status ? 'dirty' : '';
  if (place === 'database' && page?.kind === 'leaf' && versions.size > 1)
    return movedIn(page).includes(Math.max(...versions)) ? 'new' : 'old';
  return isCommit ? 'commit' : place === 'log' && mode === 'DELETE' ? 'old' : '';
}
</script>

<!-- The frames that do not fit are drawn edge on. -->
{#snippet edges(slots: readonly Partial<Slot>[])}
  {#if slots.length > 0}
    <div class="edges" style:--count={slots.length}>
      {#each slots as { status }, index (index)}
        <i data-concept={status === 'stale' ? 'lost' : status}></i>
      {/each}
    </div>
  {/if}
{/snippet}

{#snippet row(place: 'cache' | 'log' | 'database', slots: readonly Partial<Slot>[])}
  {const [from, to] = $derived(place === 'log' ? [first, end] : [0, slots.length])}
  <div class={['row', { empty: slots.length === 0 }, { tall: mode === 'OFF' }]} data-part={place}>
    {@render edges(slots.slice(0, from))}
    {#each slots.slice(from, to) as slot, index (from + index)}
      {const { page, status } = $derived(slot)}
      {const fate = $derived(status === 'stale' ? 'lost' : status)}
      {const isTorn = $derived(page ? page.kind === 'corrupt' : status === 'durable')}
      <PageBox
        number={page?.number}
        place={place === 'log' ? 'journal' : place}
        concept={isTorn && fate !== 'lost' ? 'corrupt' : fate}
        note={noteOf(slot, place)}
        part="{place}-{from + index}"
      >
        {#each page?.rows ?? [] as [name, balance], sequence (sequence)}
          <Card
            entry={{
              key: String(name),
              value: `$${balance}`,
              sequence,
              ...(fate === 'lost' && { record: 'lost' }),
            }}
          />
        {:else}
          <span>
            {page
              ? { header: 'header', branch: 'root', corrupt: 'torn', leaf: '' }[page.kind]
              : 'incomplete'}
          </span>
        {/each}
      </PageBox>
    {/each}
    {@render edges(slots.slice(to))}
  </div>
{/snippet}

<PageMap
  {player}
  {copiesBetween}
  memoryNote="buffer pool"
  diskNote={mode === 'OFF' ? 'no journal' : `synchronous = ${synchronous}`}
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
  {#snippet disk()}
    {#if mode !== 'OFF'}
      <p>
        <b>{mode === 'WAL' ? 'Write-ahead log' : 'Rollback journal'}</b>
        {logNote}{#if end - first < logSlots.length}, frames {first + 1}–{end} of {logSlots.length}{/if}
      </p>
      {@render row('log', logSlots)}
    {/if}
    <p>
      <b>Database file</b>
      {files.database.some(({ status }) => status === 'volatile') ? 'not synced' : 'durable'}
    </p>
    {@render row('database', files.database)}
  {/snippet}
</PageMap>

<style>
.row {
  --card-height: calc(1.85rem + var(--spare) / 5);
  display: grid;
  grid-template-columns: repeat(2, minmax(3.25rem, 1fr)) repeat(2, minmax(0, 3fr));
  gap: 1%;
  height: calc(var(--card-height) + 1.35rem);
  border-radius: var(--radius);
}

[data-part='log'] {
  display: flex;
}

[data-part='log'] > :global(.page-box) {
  flex: 0 1 max(21%, 5.5rem);
}

.edges {
  display: flex;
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
  --card-height: 3.25rem;
}

.empty {
  border: 1px dotted var(--line-strong);
}

p {
  font-size: var(--text-min);
  line-height: 1.2rem;
}
</style>
