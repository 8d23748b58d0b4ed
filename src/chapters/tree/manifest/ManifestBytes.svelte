<script lang="ts">
// A hex view of any file in the manifest figure, with fields labeled by the engine.

import HexGrid from '../../../kit/draw/HexGrid.svelte';
import { describeFile } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { bytesOf, conceptAt } from '../../../kit/worlds/projections/files.ts';
import type { manifest } from './scenario.ts';

let { player }: { player: PlayerOf<typeof manifest> } = $props();

const uid = $props.id();
let wanted = $state('');

// Logs are excluded because the figure tracks only their names.
const files = $derived(
  player.state.files.files.filter(
    ({ name, named }) => !name.endsWith('.wal') && named !== 'lost' && named !== 'deleted',
  ),
);
const current = $derived(files.find(({ name }) => player.state.current.includes(name)));
const newest = $derived(files.findLast(({ name }) => name.endsWith('.man')));
const file = $derived(files.find(({ name }) => name === wanted) ?? current ?? newest ?? files[0]);
const bytes = $derived(file ? bytesOf(file) : new Uint8Array(0));
const spans = $derived(file ? (describeFile(file.name, bytes).children ?? []) : []);
const event = $derived(player.entry?.event);
const lit = $derived(
  event?.type === 'file.append' && event.file === file?.name
    ? { offset: event.offset, size: event.bytes.length }
    : undefined,
);
</script>

<p class="ui-field">
  <label for="{uid}-file">File</label>
  <select class="control control-mono" id="{uid}-file" bind:value={wanted}>
    <option value="">the current event’s file</option>
    {#each files as { name } (name)}<option>{name}</option>{/each}
  </select>
</p>
{#if file}
  <HexGrid
    {bytes}
    {spans}
    label={file.name}
    conceptAt={(offset) => conceptAt(file, offset)}
    current={lit}
    rowsMax={12}
  />
{:else}
  <p>There are no files yet.</p>
{/if}
