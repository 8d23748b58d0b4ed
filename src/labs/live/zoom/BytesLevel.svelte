<script lang="ts">
// The annotated bytes of one record or block, with the selected balance decoded beside them.

import HexGrid from '../../../kit/draw/HexGrid.svelte';
import { asciiOf, hexByte } from '../../../kit/draw/hex-grid.ts';
import { cssPercent } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import type { TransactionName } from '../../../systems/database/state.ts';
import { shortBytes } from '../../../systems/store/draw/level-tree.ts';
import ChapterLink from './ChapterLink.svelte';
import { filePartOf } from './file-part.ts';
import type { FilePlace, Instant } from './instant.ts';
import { isSameTransaction, keyName } from './writes.ts';

interface Props {
  instant: Instant;
  node: number;
  place: FilePlace;
  followed: TransactionName | undefined;
  onmove: (place: FilePlace) => void;
}
let { instant, node, place, followed, onmove }: Props = $props();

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

/** The value that contains the selected byte, or else the nearest one. */
const write = $derived(
  part?.writes.findLast(({ offset }) => offset <= place.offset) ?? part?.writes[0],
);
const { offset: valueOffset, size } = $derived(write ?? { offset: 0, size: 0 });
/** The grid scrolls to this range whenever the object changes, so it depends only on numbers. */
const current = $derived(size > 0 ? { offset: valueOffset - start, size } : undefined);
const isFollowed = $derived(isSameTransaction(write?.transaction, followed));

/** The grid scrolls a byte only as far as its edge, which would hide the rows after the value. */
function center(root: HTMLElement): () => void {
  void widthPx;
  const frame = requestAnimationFrame(() => {
    const grid = root.querySelector('[role="listbox"]');
    const row = root.querySelector('[data-selected]')?.parentElement;
    if (grid && row) grid.scrollTop = row.offsetTop + (row.offsetHeight - grid.clientHeight) / 2;
  });
  return () => cancelAnimationFrame(frame);
}

const move = (offset: number) => onmove({ file: place.file, offset });
const percent = (bytes: number) => cssPercent(bytes, part?.fileBytes);
</script>

{#if part}
  {const isDurable = $derived(end <= part.durableBytes)}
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
      <span class="part ui-extent" style:left={percent(start)} style:width={percent(end - start)}
      ></span>
    </div>
    <LiveButton isAvailable={end < part.fileBytes} onpress={() => move(end)}>Next</LiveButton>
  </div>
  <div class="dump ui-stack" bind:clientWidth={widthPx} {@attach center}>
    {#if write && current}
      {const name = $derived(keyName(write.key))}
      {const balance = $derived(instant.state.accounts[write.key])}
      <div class="decoded" data-followed={isFollowed ? '' : undefined}>
        <p class="digits ui-mono" aria-hidden="true">
          {#each part.bytes.subarray(current.offset, current.offset + current.size) as byte, index (index)}
            <span><b>{hexByte(byte)}</b>{asciiOf(byte)}</span>
          {/each}
        </p>
        <p aria-live="polite">
          These bytes are the text “{write.value}”:
          <b>
            {name === write.key ? `the value of ${name}` : `${name}’s balance of $${write.value}`}
          </b>{isFollowed ? ', as this transfer wrote it' : ''}.
          {#if balance !== undefined && balance !== Number(write.value)}The committed balance is now
            ${balance}.{/if}
        </p>
      </div>
    {/if}
    <HexGrid
      bytes={part.bytes}
      spans={part.fields}
      base={start}
      label={place.file}
      rowsMax={widthPx < 480 ? 5 : 7}
      {current}
      bind:selected={() => selected, (offset) => move(start + offset)}
    />
  </div>
  <p class="ui-note field-doc ui-break">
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
  background: var(--c-current-wash);
  outline: 2px solid var(--ink);
}

.dump {
  gap: var(--space-2) var(--space-3);
}

.decoded {
  display: flex;
  gap: var(--space-2) var(--space-3);
  align-items: center;
  padding: var(--space-2);
  background: var(--c-current-wash);
}

.digits {
  display: flex;
  gap: 2px;
  font-size: 1.25rem;
  text-align: center;
}

.digits b,
.dump :global(.hex .bytes .byte[data-event]) {
  display: block;
  background: var(--c-current);
  font-weight: 700;
  color: var(--on-solid);
}

.digits b {
  padding-inline: var(--space-1);
}

/* Only the balance is solid, so the selected field is underlined instead. */
.dump :global(.hex .grid [data-lit]) {
  background: var(--tint);
  box-shadow: inset 0 -2px var(--tint-ink);
  color: var(--tint-ink);
}

.dump :global([aria-label='Fields']) {
  display: none;
}

@container opened (width >= 30rem) {
  .dump {
    grid-template-columns: 20rem minmax(0, 1fr);
  }

  .decoded {
    flex-direction: column;
    grid-area: 1 / 2;
    justify-content: center;
    font-size: var(--text-ui);
    text-align: center;
  }

  .dump :global(.hex [aria-label='Fields']) {
    display: grid;
    max-height: 5.625rem;
  }
}

.field-doc {
  min-height: 2.7em;
}
</style>
