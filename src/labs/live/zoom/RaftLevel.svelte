<script lang="ts">
// One coordinator's Raft log, and what its entries contain.

import { recordNote } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { TransactionName } from '../../../systems/database/state.ts';
import ChapterLink from './ChapterLink.svelte';
import { valuePlace } from './file-part.ts';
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

function contentOf({ record, writes }: RaftEntry): string {
  if (writes.length > 2) return `${writes.length} writes`;
  if (writes.length > 0) return writes.map(writeText).join(', ');
  return record ? recordNote(record) : 'no-op';
}

function openBytes({ place, writes }: RaftEntry): void {
  const value = place && writes[0] && valuePlace(instant, node, place, writes[0].transaction);
  onopen({ transaction: followed, node, place: value ?? place });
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
  {#if followed && !entries.some(({ writes }) => isWrittenBy(writes, followed))}
    The log does not contain this transfer.
  {/if}
</p>
<div>
  <p class="label ui-row ui-note">
    <ChapterLink chapter="distribution/real-log" text="Raft log" /> transactions only, without housekeeping
  </p>
  <ol class="ui-stack" aria-label="Entries of {letterOf(node)}">
    {#each rows as entry (entry.index)}
      {const { index, term, place, writes, isDurable } = $derived(entry)}
      {const transaction = $derived(writes[0]?.transaction)}
      {const isFollowed = $derived(isWrittenBy(writes, followed))}
      {const stored = $derived(statusOf(entry) === 'committed' ? 'committed' : 'durable')}
      <li class="ui-field" data-followed={isFollowed ? '' : undefined}>
        <span class="shape index ui-cell" data-concept={isDurable ? stored : 'volatile'}>
          {index}
        </span>
        <p class="content">
          <b>{contentOf(entry)}</b> <br /><span class="ui-note">
            term {term}, {statusOf(entry)}
          </span>
        </p>
        {#if transaction && !isFollowed}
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
          aria-label={isFollowed ? undefined : `Bytes of entry ${index}`}
          data-primary={isFollowed ? '' : undefined}
          disabled={!place}
          onclick={() => openBytes(entry)}
        >
          {isFollowed ? 'Show its bytes' : 'Bytes'}
        </button>
      </li>
    {:else}
      <li class="ui-note">The log has no entries after its snapshot.</li>
    {/each}
  </ol>
</div>

<style>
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
