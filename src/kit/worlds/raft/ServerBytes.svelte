<script lang="ts">
// A hex view of one server's files, on disk and in the page cache, annotated by the engine. It
// works only for servers whose file events are traced.
import { untrack } from 'svelte';
import FileLanes from '../../draw/FileLanes.svelte';
import HexGrid from '../../draw/HexGrid.svelte';
import { leafAt, leavesOf } from '../../draw/hex-grid.ts';
import { letterOf } from '../../draw/nodes.ts';
import { describeServerFile, type Span } from '../../engine.ts';
import { bytesOf, conceptAt } from '../projections/files.ts';
import { type BytesProps, bytesNow, filesOn } from './server-bytes.ts';

let { state: cluster, entry, server, onserver }: BytesProps = $props();

const LANE_BYTES = 512;

let chosen: string | undefined = $state();

const node = $derived(cluster.nodes.find(({ id }) => id === server));
const files = $derived(filesOn(cluster, server));
const file = $derived(files.find(({ name }) => name === chosen) ?? files.at(-1));
const bytes = $derived(file && bytesOf(file));
const spans = $derived(spansOf(file?.name, bytes));
const leaves = $derived(leavesOf(spans));
// svelte-ignore state_referenced_locally (where the reader begins; followed below)
let selected = $state(spans.at(-1)?.offset ?? 0);
const field = $derived(leaves[leafAt(leaves, Math.min(selected, (bytes?.length ?? 1) - 1))]);
const current = $derived(file && bytesNow(entry, server, file.name));
const lanes = $derived({
  power: cluster.disks[server]?.power ?? 'on',
  files: file ? [file] : [],
  appends: 0,
  namesAsked: [],
} as const);
const capacityBytes = $derived(Math.ceil(Math.max(1, file?.size ?? 1) / LANE_BYTES) * LANE_BYTES);

/** Identifies the newest record. The selection follows it whenever it changes. */
const newest = $derived(`${server} ${file?.id} ${spans.at(-1)?.offset ?? 0}`);
let followed = untrack(() => newest);
// Runs before rendering, so that the grid is not laid out twice.
$effect.pre(() => {
  if (newest === followed) return;
  followed = newest;
  selected = spans.at(-1)?.offset ?? 0;
});

function spansOf(name: string | undefined, all: Uint8Array | undefined): readonly Span[] {
  return name === undefined || !all?.length ? [] : (describeServerFile(name, all).children ?? []);
}
</script>

<div class="server-bytes">
  <div class="servers" role="group" aria-label="Disk to inspect">
    {#each cluster.nodes as { id } (id)}
      <button
        class="action"
        type="button"
        aria-pressed={id === server}
        onclick={() => onserver(id)}
      >
        Disk of {letterOf(id)}
      </button>
    {/each}
    {#if files.length > 1}
      <label>
        file
        <select value={file?.name} onchange={(event) => (chosen = event.currentTarget.value)}>
          {#each files.toReversed() as { name, id } (id)}<option value={name}>{name}</option>{/each}
        </select>
      </label>
    {/if}
    {#if node}
      <p>
        <span class="node" data-node={server}>{letterOf(server)}</span>
        {#if node.machine === 'down'}is down{:else}in memory: term {node.term}, {node.vote
            ? `vote for ${letterOf(node.vote)}`
            : 'no vote'}{/if}{#if node.diskLies}. Its disk lies{/if}
      </p>
    {/if}
  </div>
  <FileLanes state={lanes} {capacityBytes} />
  {#if file && bytes && bytes.length > 0}
    <HexGrid
      {bytes}
      {spans}
      {current}
      conceptAt={(offset) => conceptAt(file, offset)}
      label="{file.name} of server {letterOf(server)}"
      rowsMax={8}
      bind:selected
    />
    <p class="doc" role="note">
      {#if field}<b>{field.path}</b>: {field.span.doc}{/if}
    </p>
  {:else}
    <p class="doc" data-empty role="note">
      {letterOf(server)} has not written anything yet, or its data was lost.
    </p>
  {/if}
</div>

<style>
.server-bytes {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  align-content: start;
}

.server-bytes :global(.lanes) {
  --lane: 1.75rem;
  --gap: 0.4rem;
}

.servers {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  font-size: var(--text-ui);
}

.servers [aria-pressed='true'] {
  background: var(--ink);
  color: var(--surface);
}

.servers p {
  margin: 0 0 0 auto;
}

select {
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  color: var(--ink);
}

.doc {
  min-height: 2.8em;
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

/* Reserves the height of the hex view. */
.doc[data-empty] {
  min-height: 21.25rem;
}

@container figure (width < 40rem) {
  .doc[data-empty] {
    min-height: 38rem;
  }
}

.doc b {
  font-family: var(--font-mono);
  font-weight: 600;
  color: var(--ink);
}
</style>
