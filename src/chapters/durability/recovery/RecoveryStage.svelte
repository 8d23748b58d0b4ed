<script lang="ts">
// The drawing of the recovery figures: memory, the records that are not synced, and the disk. A
// press on a record tears it. `--record-width` and `--card-height` set the size of the cards.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import Unsynced from '../../../kit/draw/Unsynced.svelte';
import { tablesText } from '../../../kit/events/store.ts';
import { rovingStop } from '../../../kit/ui/roving-stop.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import Replay from '../../../systems/store/draw/map/Replay.svelte';
import { risingAt } from '../../../systems/store/replay.ts';
import { type CrashPlayer, tear } from './commands.ts';
import { type DrawnRecord, logsOf, recordsOf, tablesOf } from './files.ts';

let { player }: { player: CrashPlayer } = $props();

const LABELS = { corrupt: 'torn', lost: 'lost', durable: '', volatile: '' };
/** The part of a power cut in which the unsynced records reach the disk, or fade. */
const FALL = [0.25, 0.9];

const now = $derived(player.state);
const { store, manifest } = $derived(now);
const logs = $derived(logsOf(now));
const tables = $derived(tablesOf(now));
const phase = $derived(player.between?.step.name);
const progress = () => player.leg?.progress;

const isRising = $derived(phase === 'Replay');
const rising = $derived(isRising ? risingAt(player) : undefined);
/** During a replay, every entry already has its place, so that none has to make room. */
const final = $derived(isRising ? player.between!.after : now);
const memory = $derived([...final.store.memtable, ...final.store.frozen]);
const arrived = $derived(memory.filter(({ sequence }) => !rising || sequence < rising.sequence));

/** The records that a power cut is taking to the disk, whole or in part, or is losing. */
const left = $derived(phase === 'Cut' ? player.leg?.before : undefined);
const falling = $derived(left && recordsOf(left).filter((one) => one.condition === 'volatile'));
const trips = $derived(
  recordsOf(now)
    .filter(({ write, condition }) => condition !== 'lost' && isFalling(write))
    .map(({ write }) => ({ part: `cards-${write}`, from: `unsynced-${write}`, span: FALL })),
);
const isFalling = (id: number) => falling?.some(({ write }) => write === id);
</script>

{#snippet cards({ write, rows, condition, isReplayed, isIgnored }: DrawnRecord)}
  {const part = $derived(
    condition === 'durable' && !isIgnored
      ? rows.map(({ sequence }) => `record-${sequence}`).join(' ')
      : condition === 'corrupt'
        ? 'damaged'
        : '',
  )}
  <button
    class={['cards ui-pressable', { ignored: isIgnored && condition === 'durable' }]}
    type="button"
    tabindex={write === logs.at(-1)?.records.at(-1)?.write ? 0 : -1}
    data-part="cards-{write} {part}"
    onclick={() => tear(player, write)}
  >
    <span class="sr-only">Tear record {write + 1}:</span>
    {#each rows as row (row.sequence)}
      <Card entry={{ ...row, record: condition }} data-checked={isReplayed ? '' : undefined} />
    {/each}
  </button>
{/snippet}

<div class="store" {@attach travel(progress, trips)} {@attach rovingStop}>
  <Medium kind="memory" isOff={store.phase === 'off' && store.opens > 0}>
    <div class="row memory">
      {#each memory as row (row.sequence)}
        <Card
          entry={row}
          part="entry-{row.sequence}"
          isHidden={arrived.some(({ key, sequence }) => key === row.key && sequence > row.sequence)}
          class={{ absent: !arrived.includes(row) }}
          data-action={JSON.stringify({ do: 'get', key: row.key })}
        />
      {/each}
    </div>
  </Medium>
  <Unsynced>
    <div class="row">
      {#each logs.at(-1)?.records ?? [] as record (record.write)}
        <div data-part="unsynced-{record.write}">
          {#if record.condition === 'volatile'}{@render cards(record)}
          {:else if record.condition === 'lost' && isFalling(record.write)}
            <div style:opacity={1 - ramp(progress() ?? 1, FALL)}>
              {@render cards({ ...record, condition: 'volatile' })}
            </div>
          {/if}
        </div>
      {/each}
    </div>
  </Unsynced>
  <Medium kind="disk">
    <div class="files">
      {#each logs as { number, records, follows } (number)}
        <Log name={tables.length > 0 || logs.length > 1 ? `Log ${number}` : 'Log'}>
          <div class="row">
            {#if follows}
              <p class="header ui-small" data-part="header">
                Header: log {follows.log} ends after write {follows.write + 1}
              </p>
            {/if}
            {#each records as record (record.write)}
              {const { write, condition, isIgnored } = $derived(record)}
              <div class="record" data-part="write-{write}">
                {#if condition === 'volatile'}<span class="cards empty"></span>
                {:else}{@render cards(record)}{/if}
                <span class={['ui-small', { 'ui-bad': condition === 'corrupt' }]}>
                  {#if condition === 'durable' && isIgnored}ignored
                  {:else}<b>{write + 1}</b>{LABELS[condition]}{/if}
                </span>
              </div>
            {/each}
          </div>
        </Log>
      {/each}
    </div>
    {#if tables.length > 0}
      <div class="files">
        {#each tables as { number, rows } (number)}
          <Table name="Table {number}" part="table">
            <div class="row">
              {#each rows as entry (entry.sequence)}<Card {entry} isRow />{/each}
            </div>
          </Table>
        {/each}
        <p class="manifest-sheet ui-center" data-part="manifest">
          <span>
            <b>Manifest</b>
            lists {tablesText(manifest.tables)}.
            {#if manifest.tables.length > 0}Replay from log {manifest.logNumber}.{/if}
          </span>
        </p>
      </div>
    {/if}
  </Medium>
  {#if rising || phase === 'Stop'}
    <Replay {progress} passed={rising ? rising.sequence - 1 : store.lastSequence} entry={rising} />
  {/if}
</div>

<style>
.store {
  --card-width: var(--record-width);
  --unsynced-wrap: normal;
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 3px;

  /* The rows of memory, the strip and the log begin at the same position. */
  & :global(.unsynced) {
    grid-template-columns: calc(var(--indent) - var(--space-2)) minmax(0, 1fr);
  }

  & :global(.log) {
    flex: auto;
    grid-template-columns: calc(var(--indent) - 4px) minmax(0, 1fr);
    gap: 0;
    padding-block: 5px 0;
  }

  & :global(.absent) {
    visibility: hidden;
  }

  & :global(.table) {
    --card-height: 1.5rem;
  }
}

.row {
  display: flex;
  gap: 4px;
  min-height: var(--card-height);

  & > :global(*) {
    flex: 0 1 auto;
    width: var(--record-width);
    min-width: 0;
  }
}

.memory {
  margin-inline-start: var(--indent);
}

.files {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);

  & + & {
    margin-block-start: var(--space-1);
  }
}

.cards {
  position: relative;
  display: flex;
  width: 100%;
  height: var(--card-height);
}

.ignored {
  filter: grayscale(1);
}

.empty {
  border: 1px dotted var(--line-strong);
  border-radius: var(--radius);
}

.record > .ui-small {
  display: flex;
  gap: 0.3em;
  justify-content: center;
  white-space: nowrap;
}

.row > .header {
  width: 4.75rem;
  margin-inline-start: var(--space-1);
  line-height: 1.1;
}

.manifest-sheet {
  flex: 1 1 6rem;
  font-size: var(--text-label);
  line-height: 1.15;
}
</style>
