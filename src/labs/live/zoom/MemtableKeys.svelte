<script lang="ts">
// Draws a memtable: how full it is, and its keys in order, each with its versions, newest first.

import type { TransactionName } from '../../../systems/database/state.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { MemtableView } from './store.ts';
import { isSameTransaction, isWrittenBy, keyName, type Write } from './writes.ts';

interface Props {
  memtable: MemtableView;
  followed: TransactionName | undefined;
}
let { memtable, followed }: Props = $props();

const KEYS_MAX = 8;
const VERSIONS_MAX = 3;

const keys = $derived([...new Set(memtable.writes.map(({ key }) => key))]);
const rows = $derived(
  keys
    .map((key) => ({ key, versions: memtable.writes.filter((write) => write.key === key) }))
    .filter(({ versions }, index) => index < KEYS_MAX || isWrittenBy(versions, followed)),
);

const isFollowed = ({ transaction }: Write) => isSameTransaction(transaction, followed);
</script>

<div class="shape memtable" data-concept="volatile">
  <div class="fill" aria-hidden="true">
    <span class="ui-fill" style:scale="{Math.min(memtable.bytes / memtable.bytesMax, 1)} 1"></span>
  </div>
  <ul aria-label="Keys in the memtable">
    {#each rows as { key, versions } (key)}
      {const shown = $derived(
        versions.filter((write, index) => index < VERSIONS_MAX || isFollowed(write)),
      )}
      <li class="ui-row">
        {#each shown as write, index (index)}
          {const mark = $derived(isFollowed(write) ? '' : undefined)}
          {#if index === 0}
            <Card entry={{ key: keyName(key), value: write.value }} isRow data-followed={mark} />
          {:else}<span class="ui-note" data-followed={mark}>{write.value}</span>{/if}
        {/each}
        {#if shown.length < versions.length}<span class="ui-note">…</span>{/if}
      </li>
    {:else}
      <li class="ui-note">No keys since the last flush.</li>
    {/each}
    {#if rows.length < keys.length}<li class="ui-note">
        and {keys.length - rows.length} more
      </li>{/if}
  </ul>
</div>

<style>
.fill {
  height: 6px;
  background: var(--surface);
}

.fill span {
  background: var(--c-volatile);
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(8.5rem, 1fr));
  align-content: start;
  gap: var(--space-1) var(--space-2);
  min-height: 4rem;
  padding: var(--space-2);
}

li {
  --gap: var(--space-1);
  --card-height: 1.4rem;
}
</style>
