<script lang="ts">
// One storage server's LSM tree, in the order that a write passes through it: the write-ahead log,
// the memtable and the SSTables.

import Log from '../../../kit/draw/Log.svelte';
import type { TransactionName } from '../../../systems/database/state.ts';
import LevelTree from '../../../systems/store/draw/LevelTree.svelte';
import { shortBytes } from '../../../systems/store/draw/level-tree.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { NO_LEVELS } from '../../../systems/store/projections/levels.ts';
import ChapterLink from './ChapterLink.svelte';
import { valuePlace } from './file-part.ts';
import type { FilePlace, Instant, ZoomPath } from './instant.ts';
import MemtableKeys from './MemtableKeys.svelte';
import { keyScaleOf, storeOf, type WalRecord, whereaboutsOf } from './store.ts';
import { isWrittenBy, keyName } from './writes.ts';

interface Props {
  instant: Instant;
  node: number;
  followed: TransactionName | undefined;
  onopen: (path: ZoomPath) => void;
}
let { instant, node, followed, onopen }: Props = $props();

const RECORDS = 3;
const WRITES_MAX = 2;

const store = $derived(storeOf(instant, node));
const { wal, walFile, memtable, tables } = $derived(store);
const found = $derived(followed && whereaboutsOf(instant, node, store, followed));
const ownBytes = $derived(found?.table ?? found?.wal);
const applied = $derived(instant.state.storage.find((server) => server.node === node)?.applied);

const keyOf = ({ file, offset }: FilePlace) => `${file} ${offset}`;
const own = $derived(wal.find(({ writes }) => isWrittenBy(writes, followed)));
const shown = $derived(
  wal.slice(0, own ? Math.max(wal.indexOf(own) + 2, RECORDS) : undefined).slice(-RECORDS),
);

const levels = $derived({
  ...NO_LEVELS,
  levels: NO_LEVELS.levels.map((_, level) => tables.filter((table) => table.level === level)),
});

function openFile(place: FilePlace | undefined): void {
  if (place) onopen({ transaction: followed, node, place });
}

function openRecord(record: WalRecord): void {
  openFile(record === own ? found?.wal : (valuePlace(instant, node, record) ?? record));
}

function openTable(number: number): void {
  const start = { file: tables.find((one) => one.number === number)?.file ?? '', offset: 0 };
  openFile(
    found?.table?.number === number ? found.table : (valuePlace(instant, node, start) ?? start),
  );
}
</script>

<div class="ui-field">
  <p class="summary">
    {#if !memtable}The server is <b>not running</b>, so only its files remain.
    {:else if found?.table}The transfer has been flushed, and is now in table {found.table.number}.
    {:else if ownBytes}The transfer is in the write-ahead log and the memtable.
    {:else}The server has applied the log through version {applied}.{/if}
    {#if followed && !ownBytes}Its files do not contain this transfer.
    {:else if !followed}Select a record or an SSTable to see its bytes.{/if}
  </p>
  {#if ownBytes}
    <button class="action" type="button" data-primary onclick={() => openFile(ownBytes)}>
      Show its bytes
    </button>
  {/if}
</div>
<ol class="ui-stack">
  <li>
    <p class="label ui-row ui-note">
      <ChapterLink chapter="durability/log-bytes" text="Write-ahead log" />
    </p>
    <Log --log-height="4rem">
      <div class="records" role="group" aria-label="Records of {walFile ?? 'the log'}">
        {#each shown as record (keyOf(record))}
          {const { writes, isDurable, offset } = $derived(record)}
          <button
            class="ui-pressable"
            type="button"
            data-followed={record === own ? '' : undefined}
            onclick={() => openRecord(record)}
          >
            {#each writes.slice(0, writes.length > WRITES_MAX ? 1 : WRITES_MAX) as { key, value }}
              <Card
                entry={{ key: keyName(key), value, record: isDurable ? 'durable' : 'volatile' }}
                isRow
              />
            {/each}
            {#if writes.length > WRITES_MAX}<span>{writes.length - 1} more</span>{/if}
            <span class="ui-small">{isDurable ? `byte ${offset}` : 'not synced'}</span>
          </button>
        {:else}
          <p class="ui-note">No writes since the last flush.</p>
        {/each}
      </div>
    </Log>
  </li>
  <li>
    <p class="label ui-row ui-note">
      <ChapterLink chapter="tree/memtable" text="Memtable" />
      {#if memtable?.isFlushing}flushing to an SSTable
      {:else if memtable}{shortBytes(memtable.bytes)}; flushed at {shortBytes(
          memtable.bytesMax,
        )}{/if}
    </p>
    {#if memtable}
      <MemtableKeys {memtable} {followed} />
    {:else}
      <p class="shape empty" data-concept="lost">
        <span>Lost. A restart rebuilds it from the log.</span>
      </p>
    {/if}
  </li>
  <li class="tables">
    <p class="label ui-row ui-note">
      <ChapterLink chapter="tree/table" text="SSTables" />
      <span>
        flushed to level 0, <ChapterLink chapter="tree/compaction" text="compacted" /> into level 1
      </span>
    </p>
    <LevelTree
      state={levels}
      place={keyScaleOf(tables)}
      deepest={1}
      level0Rows={2}
      levelRows={1}
      current={found?.table ? [found.table.number] : []}
      onpick={openTable}
      slim
    />
  </li>
</ol>

<style>
.summary {
  flex: 1;
}

.empty {
  display: grid;
  place-items: center;
  min-height: 4rem;
}

.records {
  --card-width: 100%;
  --card-height: 1.15rem;
  display: flex;
  gap: var(--space-2);
}

.records button {
  display: grid;
  flex: 0 1 30%;
  grid-template-columns: minmax(0, 1fr);
  gap: 1px;
  min-height: var(--target);
  font-size: var(--text-min);
  line-height: var(--card-height);
}

.tables :global(.levels[data-slim]) {
  --box: 1.75rem;
}

.tables .label span :global(a) {
  font: inherit;
  color: inherit;
}

@media (pointer: coarse) {
  .tables :global(.levels[data-slim]) {
    --box: var(--target);
  }
}
</style>
