<script lang="ts">
// The stage of the log rotation figure: one row per log, with its header's link to the previous
// log.

import LogRow from '../../../kit/draw/LogRow.svelte';
import { FileHeader } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/ui/format.ts';
import { bytesOf, conceptAt } from '../../../kit/worlds/projections/files.ts';
import { LOG_BYTES, type rotation } from './rotation.ts';

let { player }: { player: PlayerOf<typeof rotation> } = $props();

const now = $derived(player.state);
const logs = $derived(
  now.logs.flatMap((log) => {
    const name = `${String(log.number).padStart(6, '0')}.wal`;
    const file = now.files.files.findLast((candidate) => candidate.name === name);
    if (!file || file.named === 'deleted') return [];
    const bytes = bytesOf(file);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const { linkA, linkB } = FileHeader.read(view, 0);
    const records = log.records.map(({ offset, size, write }) => ({
      key: `${offset}`,
      offset,
      size,
      label: write === undefined ? '' : String(write),
      concept: conceptAt(file, offset) ?? ('volatile' as const),
    }));
    return [{ ...log, name, size: file.size, linkA, linkB, records }];
  }),
);
const current = $derived.by(() => {
  const event = player.entry?.event;
  return event?.type === 'wal.append' ? `${event.offset}` : undefined;
});
const tables = $derived(now.tables.filter(({ live }) => live));
</script>

<ol class="logs">
  {#each logs as log, index (log.name)}
    <li>
      <p class="name">
        <span class="mono">{log.name}</span>
        <span class="size">{log.size} bytes, limit {LOG_BYTES}</span>
      </p>
      <p class="link">
        <span class="field" data-field="header">header</span>
        {#if log.linkA > 0}previous log <b>{log.linkA}</b> ends at byte <b>{log.linkB}</b>{:else}no
          previous log{/if}
      </p>
      <LogRow
        records={log.records}
        label={log.name}
        current={index === logs.length - 1 ? current : undefined}
      />
    </li>
  {:else}
    <li>There is no log yet.</li>
  {/each}
</ol>
<p class="rest">
  In memory: {plural(now.memtable.length + now.frozen.length, 'entry', 'entries')}.
  {#if tables.length > 0}In {tables.length === 1 ? 'a table' : `${tables.length} tables`}:
    {plural(
      tables.reduce((sum, { entries }) => sum + entries, 0),
      'entry',
      'entries',
    )}, whose logs are obsolete.{:else}No table yet, so every log is needed.{/if}
</p>

<style>
.logs {
  display: grid;
  gap: var(--space-3);
  margin: 0;
  padding: 0;
  list-style: none;
}

.logs > li {
  margin: 0;
  padding-inline-start: var(--space-3);
  border-inline-start: 3px solid var(--line-strong);
}

p {
  margin: 0;
}

.name {
  display: flex;
  gap: var(--space-4);
  justify-content: space-between;
  font-weight: 600;
}

.mono,
.size,
b {
  font-family: var(--font-mono);
}

.size {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

.link {
  margin-block: var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.rest {
  margin-top: var(--space-3);
}
</style>
