<script lang="ts">
// One coordinator's Raft log: how it compares with the other logs, and what its entries contain.

import LogMatrix from '../../../kit/draw/LogMatrix.svelte';
import { letterOf } from '../../../kit/draw/nodes.ts';
import { recordNote } from '../../../kit/engine.ts';
import type { TransactionName } from '../../../kit/worlds/database/state.ts';
import ChapterLink from './ChapterLink.svelte';
import type { Instant, ZoomPath } from './instant.ts';
import { type RaftEntry, raftLogOf } from './raft-log.ts';
import { isWrittenBy, writeText } from './writes.ts';

interface Props {
  instant: Instant;
  node: number;
  followed: TransactionName | undefined;
  onopen: (path: ZoomPath) => void;
}
let { instant, node, followed, onopen }: Props = $props();

const ROWS = 4;

const { status, entries } = $derived(raftLogOf(instant, node));
const lastIndex = $derived(entries.at(-1)?.index);

/** The newest entries with writes, or those around the followed transaction. */
const rows = $derived.by(() => {
  const commits = entries.filter(({ writes }) => writes.length > 0);
  const at = commits.findIndex(({ writes }) => isWrittenBy(writes, followed));
  const end = at < 0 ? commits.length : Math.max(at + 2, ROWS);
  return (commits.length > 0 ? commits.slice(0, end) : entries).slice(-ROWS);
});

/** The coordinators alone, with entries labeled by record type and no replication progress. */
const cluster = $derived.by(() => {
  const { coordinators } = instant.machine.nodes;
  const { cluster: all } = instant.state;
  const commands = coordinators
    .flatMap((id) => (id === node ? entries : raftLogOf(instant, id).entries).slice(-16))
    .map(({ index, term, record }) => {
      const call = record?.type === 'commit' ? 'txn' : (record?.type ?? '');
      return { index, term, call, isApplied: false, client: 0, request: 0, duplicate: false };
    });
  const nodes = all.nodes
    .filter(({ id }) => coordinators.includes(id))
    .map((one) => ({ ...one, peers: [] }));
  return { ...all, nodes, commands };
});

function contentOf({ record, writes }: RaftEntry): string {
  if (writes.length > 2) return `${writes.length} writes`;
  if (writes.length > 0) return writes.map(writeText).join(', ');
  return record ? recordNote(record) : 'no-op';
}

function statusOf({ index, isDurable }: RaftEntry): string {
  if (index > (status?.commitIndex ?? 0)) return isDurable ? 'on disk' : 'not synced';
  const outcome = instant.state.log.find(({ version }) => version === index)?.outcome;
  return outcome === 'conflict' || outcome === 'too old' ? `aborted: ${outcome}` : 'committed';
}
</script>

<p>
  {#if status}
    Coordinator {letterOf(node)} is {status.role === 'leader' ? 'the' : 'a'} <b>{status.role}</b> in
    term {status.term}.
    {#if lastIndex}Its log ends at entry {lastIndex}, and its commit index is {status.commitIndex}.{/if}
  {:else}
    Coordinator {letterOf(node)} is <b>not running</b>.
    {#if lastIndex}The log on its disk ends at entry {lastIndex}.{/if}
  {/if}
</p>
<div class="matrix">
  <p class="label ui-row ui-note">
    <ChapterLink chapter="distribution/replication" text="Raft logs" />
    <span>show terms; a full bar means committed</span>
  </p>
  <LogMatrix state={cluster} columnsMax={12} />
</div>
<div>
  <p class="label ui-row ui-note">
    <ChapterLink chapter="distribution/real-log" text="{letterOf(node)}’s log file" /> transactions only,
    without housekeeping
  </p>
  <ol class="ui-stack" aria-label="Entries of {letterOf(node)}">
    {#each rows as entry (entry.index)}
      {@const { index, place, writes, isDurable } = entry}
      {@const transaction = writes[0]?.transaction}
      <li class="ui-field" data-followed={isWrittenBy(writes, followed) ? '' : undefined}>
        <span class="shape index ui-cell" data-concept={isDurable ? 'durable' : 'volatile'}>
          {index}
        </span>
        <p class="content">
          <b>{contentOf(entry)}</b> <br /><span class="ui-note">{statusOf(entry)}</span>
        </p>
        {#if transaction}
          <button
            class="action"
            type="button"
            aria-label="Follow entry {index}"
            onclick={() => onopen({ transaction })}
          >
            Follow
          </button>
        {/if}
        <button
          class="action"
          type="button"
          aria-label="Bytes of entry {index}"
          disabled={!place}
          onclick={() => onopen({ transaction: followed, node, place })}
        >
          Bytes
        </button>
      </li>
    {:else}
      <li class="ui-note">The log has no entries after its snapshot.</li>
    {/each}
  </ol>
</div>

<style>
.matrix :global(tbody td) {
  height: auto;
  padding-block-end: var(--space-1);
}

.matrix :global(.places) {
  display: none;
}

li {
  background: var(--band);
}

.index {
  align-self: stretch;
  min-width: 2.75rem;
}

.content {
  flex: 1;
  min-width: 0;
}
</style>
