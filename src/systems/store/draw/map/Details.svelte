<script lang="ts">
// The details of a selection in the store's drawing: every version of the key, and the bytes of the
// selected file with the entry or the followed key marked.

import HexGrid from '../../../../kit/draw/HexGrid.svelte';
import { hexByte, tintOf } from '../../../../kit/draw/hex-grid.ts';
import { describeFile, manifestName, tableName, text, walName } from '../../../../kit/engine.ts';
import { tablesText } from '../../../../kit/events/store.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import SelectField from '../../../../kit/ui/SelectField.svelte';
import { bytesOf, conceptAt } from '../../../disk/projection.ts';
import { filesAt } from '../../lsm/files.ts';
import { findKey } from '../../lsm/find-key.ts';
import type { LsmScenario } from '../../lsm/scenario.ts';
import { allPlaces, copiesOf, nameOf, overlapping, partOf } from '../../lsm/state.ts';
import { entryText, short } from '../../lsm/words.ts';
import Card from './Card.svelte';
import { entrySpans, type Selection, titleOf, versionsText } from './selection.ts';

interface Props {
  player: PlayerOf<LsmScenario>;
  selection: Selection;
  followed: string | undefined;
  /** Called with undefined to close the details. */
  onselect: (selection: Selection | undefined) => void;
}
let { player, selection, followed = '', onselect }: Props = $props();

const BASE = import.meta.env.BASE_URL.replace(/\/*$/, '/');
const CHAPTERS = {
  memtable: { Memtable: 'tree/memtable', 'Skip list': 'tree/skip-list' },
  log: { 'The write-ahead log': 'durability/log-bytes', Recovery: 'durability/recovery' },
  table: { SSTable: 'tree/table', Compaction: 'tree/compaction' },
  manifest: { Manifest: 'tree/manifest' },
};
/** Plainer names for the fields of a table's entry. */
const FIELD_NAMES: Readonly<Record<string, string>> = {
  shared: 'shared prefix',
  unshared: 'key length',
  'value bytes': 'value length',
  tag: 'sequence',
  'key tail': 'key',
};
const FILE_NAMES = { log: walName, table: tableName, manifest: manifestName, memtable: () => '' };

const { place, entry } = $derived(selection);
const kind = $derived(place?.kind ?? 'manifest');
const title = $derived(titleOf(selection));
const copies = $derived(entry ? copiesOf(allPlaces(player.state), entry.key) : []);

const files = $derived(filesAt(player.entries, player.cursor));
const name = $derived(selection.file ?? FILE_NAMES[kind]((place ?? player.state.manifest).number));
const file = $derived(files.find((one) => one.name === name));
const bytes = $derived(file && bytesOf(file));
const spans = $derived((bytes?.length && describeFile(name, bytes).children) || []);
const marked = $derived(place && entry && entrySpans(spans)[place.entries.indexOf(entry)]);
const match = $derived(file && !entry ? findKey(file, followed) : undefined);
const fields = $derived(marked?.children ?? []);
const sharesPrefix = $derived(fields.some(({ name, value }) => name === 'shared' && value !== 0));

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  event.preventDefault(); // leaves a sheet or the Code panel open
  onselect(undefined);
}
</script>

<svelte:document {onkeydown} />

<section class="ui-stack" aria-label="Details">
  <header class="ui-row">
    {#if place && entry}
      <SelectField
        label={title}
        options={[...place.entries.keys()]}
        value={place.entries.indexOf(entry)}
        textOf={(index) => entryText(place.entries[index] ?? entry)}
        onchoose={(index) => onselect({ place, entry: place.entries[index] })}
      />
    {:else}
      <b>{title}</b>
    {/if}
    <button
      class="action"
      type="button"
      onclick={() => onselect(undefined)}
      {@attach (button) => button.focus({ preventScroll: true })}
    >
      Close
    </button>
  </header>
  {#if entry}
    <div class="ui-row" role="group" aria-label="Versions, newest first">
      {#each copies as copy (partOf(copy.place, copy.entry))}
        <button
          class="version ui-pressable"
          type="button"
          aria-pressed={copy.entry === entry}
          onclick={() => onselect(copy)}
        >
          <Card entry={copy.entry} isHidden={copy.entry.sequence !== copies[0]?.entry.sequence} />
          {nameOf(copy.place)}
        </button>
      {/each}
    </div>
    <p>
      {versionsText(copies, entry.key)}
      {#if place?.kind === 'table' && player.state.tables.length > 1}
        This table’s key range overlaps {tablesText(overlapping(player.state, place))}.
      {/if}
    </p>
  {:else if match?.kind === 'other'}
    <p>
      This file doesn’t store the key <b dir="auto">{short(followed)}</b>. The marked bytes belong
      to other data that contains the same text, such as a longer key, a value or a checksum.
    </p>
  {:else if name.endsWith('.man')}
    <p>
      {#if match}<b>The marked bytes are the key {short(followed)}.</b>{/if}
      The manifest is a log of edits to the list of tables. An edit includes each new table’s first and
      last key, so a deleted key can remain here, without its value. The first edit after a restart writes
      a new manifest: to remove such a key, cut the power and then compact.
    </p>
  {/if}
  {#if marked && bytes}
    <dl class="ui-row" aria-label="Bytes of the entry">
      {#each fields as field (field.name)}
        {const own = $derived(bytes.subarray(field.offset, field.offset + field.size))}
        {const isText = $derived(field.kind === 'key' || field.kind === 'value')}
        <div class="ui-break" data-field={tintOf(field.kind)} title={field.doc}>
          <dt>
            {FIELD_NAMES[field.name] ?? field.name}:
            <b dir="auto">{isText ? text(own) : field.value}</b>
          </dt>
          <dd class="ui-mono">{Array.from(own, hexByte).join(' ')}</dd>
        </div>
      {/each}
    </dl>
    {#if sharesPrefix}<p>
        The table omits the bytes that this key shares with the one before it.
      </p>{/if}
  {/if}
  <p class="ui-spread ui-note">
    {bytes
      ? `${name} has ${bytes.length} bytes:`
      : 'A memtable has no file. Its writes are also in the log.'}
    <span class="ui-row">
      Chapters:
      {#each Object.entries(CHAPTERS[kind]) as [chapter, page] (page)}
        <a href="{BASE}{page}/">{chapter}</a>
      {/each}
    </span>
  </p>
  {#if file && bytes}
    {#key selection}
      <HexGrid
        {bytes}
        {spans}
        label={name}
        rowsMax={entry || match ? 5 : 8}
        current={marked ?? match}
        selected={(fields.find((field) => field.kind === 'key') ?? marked ?? match)?.offset ?? 0}
        conceptAt={(offset) => (conceptAt(file, offset) === 'volatile' ? 'volatile' : undefined)}
      />
    {/key}
  {/if}
</section>

<style>
section {
  --gap: 6px;
  padding: 6px var(--space-2);
  font-size: var(--text-label);
}

header {
  flex-wrap: nowrap;
  justify-content: space-between;
}

header :global(label) {
  font-size: var(--text-ui);
  font-weight: 600;
}

header :global(select) {
  max-width: 20rem;
  font-weight: 400;
}

a {
  color: var(--accent);
}

dl,
[role='group'] {
  --gap: 3px;
}

dl div {
  padding: 1px 6px;
  background: var(--tint);
  color: var(--tint-ink);
}

.version {
  --card-width: 3.6rem;
  --card-height: 1.8rem;
  --card-text: var(--text-min);
  display: grid;
  gap: 2px;
  justify-items: center;
  padding: 4px 3px 0;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  font-size: var(--text-min);
}

.version[aria-pressed='true'] {
  background: var(--band);
  border-color: var(--ink);
}

/* With eight bytes in a row, the list of fields fits beside the bytes. */
section :global(.hex) {
  max-width: 639px;
}

@container figure (width > 37rem) {
  section :global(.hex .body[data-fields]) {
    grid-template-columns: 44ch minmax(0, 1fr);
  }
}
</style>
