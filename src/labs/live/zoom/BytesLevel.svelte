<script lang="ts">
// The annotated bytes of one record or block, and its position in the file.

import HexGrid from '../../../kit/draw/HexGrid.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import { letterOf } from '../../../kit/draw/nodes.ts';
import { cssPercent } from '../../../kit/ui/format.ts';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import ChapterLink from './ChapterLink.svelte';
import { filePartOf } from './file-part.ts';
import type { FilePlace, Instant } from './instant.ts';

interface Props {
  instant: Instant;
  node: number;
  place: FilePlace;
  onmove: (place: FilePlace) => void;
}
let { instant, node, place, onmove }: Props = $props();

const WAL = { name: 'write-ahead log', chapter: 'durability/log-bytes', end: 'A flush' };
const KINDS: Readonly<Record<string, typeof WAL>> = {
  rft: { name: 'Raft log', chapter: 'distribution/real-log', end: 'A newer log file' },
  sst: { name: 'SSTable', chapter: 'tree/table', end: 'A compaction' },
};

let widthPx = $state(0);

const kind = $derived(KINDS[place.file.slice(-3)] ?? WAL);
const part = $derived(filePartOf(instant, node, place));
const start = $derived(part?.span.offset ?? 0);
const end = $derived(start + (part?.span.size ?? 0));
const selected = $derived(Math.max(place.offset - start, 0));
const field = $derived(part?.fields.findLast(({ offset }) => offset <= selected));
const valueText = $derived(
  field?.value === undefined || field.kind === 'checksum'
    ? ''
    : ` ${field.value}`.replaceAll('\0', ''),
);

const move = (offset: number) => onmove({ file: place.file, offset });
const percent = (bytes: number) => cssPercent(bytes, part?.fileBytes);
</script>

{#if part}
  {@const isDurable = end <= part.durableBytes}
  <p>
    {letterOf(node)}’s <ChapterLink chapter={kind.chapter} text={kind.name} /> has {shortBytes(
      part.fileBytes,
    )}.
    {part.span.name === 'record' ? 'This' : 'Its'}
    {part.span.name}, of {part.span.size} bytes, is
    <span class="concept" data-concept={isDurable ? 'durable' : 'volatile'}>
      {isDurable ? 'synced' : 'not synced yet'}
    </span>.
  </p>
  <div class="ui-row">
    <LiveButton isAvailable={start > 0} onpress={() => move(start - 1)}>Previous</LiveButton>
    <div class="file" role="img" aria-label="Bytes {start} to {end - 1} of {part.fileBytes}">
      <span class="shape" data-concept="durable" style:width={percent(part.durableBytes)}></span>
      {#if part.durableBytes < part.fileBytes}<span class="shape rest" data-concept="volatile"
        ></span>{/if}
      <span
        class="part"
        data-followed
        style:left={percent(start)}
        style:width={percent(end - start)}
      ></span>
    </div>
    <LiveButton isAvailable={end < part.fileBytes} onpress={() => move(end)}>Next</LiveButton>
  </div>
  <div bind:clientWidth={widthPx}>
    <HexGrid
      bytes={part.bytes}
      spans={part.fields}
      base={start}
      label={place.file}
      rowsMax={widthPx < 640 ? 7 : 10}
      bind:selected={() => selected, (offset) => move(start + offset)}
    />
  </div>
  <p class="ui-note field-doc">
    {#if field}<b>{field.name.split(' / ').at(-1)}</b>{valueText}: {field.doc}.{/if}
  </p>
{:else}
  <p>
    This {kind.name} does not exist at this instant. {kind.end} replaces such a file, and {letterOf(
      node,
    )} then deletes it.
  </p>
{/if}

<style>
.file {
  position: relative;
  display: flex;
  flex: 1;
  height: 1.25rem;
}

.rest {
  flex: 1;
}

.part {
  position: absolute;
  inset-block: 0;
  background: var(--accent-wash);
}

.field-doc {
  min-height: 2.7em;
  overflow-wrap: anywhere;
}
</style>
