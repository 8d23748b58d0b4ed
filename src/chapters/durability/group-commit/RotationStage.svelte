<script lang="ts">
// The stage of the log rotation figure: one row per log, with its header's link to the previous
// log.

import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { FileHeader } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/ui/format.ts';
import { bytesOf, conceptAt } from '../../../kit/worlds/projections/files.ts';
import { LOG_BYTES, type rotation } from './rotation-scenario.ts';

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
    const records = log.records.map(({ offset, write }) => ({
      key: `${offset}`,
      label: write,
      detail: `@${offset}`,
      concept: conceptAt(file, offset) ?? ('volatile' as const),
    }));
    return [{ ...log, name, size: file.size, linkA, linkB, records }];
  }),
);
const tables = $derived(now.tables.filter(({ live }) => live));
</script>

<div class="ui-stack">
  <Medium kind="disk" part="logs">
    <ol class="ui-stack">
      {#each logs as { number, name, size, linkA, linkB, records } (name)}
        <li class="ui-stack" style:--gap="var(--space-1)">
          <p class="ui-spread ui-note">
            <span data-part="header-{number}">
              <span class="field" data-field="header">header</span>
              {linkA > 0 ? `previous log ${linkA} ends at byte ${linkB}` : 'no previous log'}
            </span>
            <span>{size} of {LOG_BYTES} bytes</span>
          </p>
          <Log {name} {records} part="log-{number}" />
        </li>
      {:else}
        <li>There is no log yet.</li>
      {/each}
    </ol>
  </Medium>
  <p data-part="rest">
    In memory: {plural(now.memtable.length + now.frozen.length, 'entry', 'entries')}.
    {#if tables.length > 0}In {tables.length === 1 ? 'a table' : `${tables.length} tables`}:
      {plural(
        tables.reduce((sum, { entries }) => sum + entries, 0),
        'entry',
        'entries',
      )}, whose logs are obsolete.{:else}No table yet, so every log is needed.{/if}
  </p>
</div>
