<script lang="ts">
// One record, enlarged: its bytes by field, the bits of one byte, and the checksum test.
import type { LogState, WrittenRecord } from './projection.ts';
import { characterOf, checksumsOf, type FieldView, isChanged } from './record-view.ts';

interface Props {
  log: LogState;
  record: WrittenRecord;
  fields: readonly FieldView[];
  /** The record's one-based position in the log. */
  number: number;
}
let { log, record, fields, number }: Props = $props();

const BITS = [7, 6, 5, 4, 3, 2, 1, 0];
const TINTS = { frame: 'checksum', metadata: 'header', key: 'key', value: 'value' } as const;

const bytes = $derived(fields.flatMap((field) => field.bytes));
/** The first damaged byte, or else the byte that "Flip a bit" changes. */
const shown = $derived(bytes.find(isChanged) ?? bytes.at(-1));
const checksums = $derived(checksumsOf(log, record));
const matches = $derived(checksums !== undefined && checksums.stored === checksums.computed);

const hexOf = (checksum: number) => checksum.toString(16).padStart(8, '0');
</script>

<div class="close-up ui-stack" role="group" aria-label="Record {number} in detail">
  <div class="cells">
    {#each fields as { name, bytes: own }, index (index)}
      {@const isText = name === 'key' || name === 'value'}
      {@const isLength = own.length === 1 && !isText}
      <div class="part" data-field={isLength ? 'length' : TINTS[name]} style:flex-grow={own.length}>
        <span class="ui-note">{isLength ? 'size' : name}</span>
        <span class="cells">
          {#each isText ? own : [] as byte (byte.offset)}
            <b class:changed={isChanged(byte)}>{characterOf(byte)}</b>
          {:else}
            <span class:changed={own.some(isChanged)}>
              {isLength ? own[0]?.value : `${own.length} bytes`}
            </span>
          {/each}
        </span>
      </div>
    {/each}
  </div>
  <div class="ui-columns">
    {#if shown?.value !== undefined}
      {@const { value, written } = shown}
      <p class="ui-spread">
        <span class="ui-note">Record {number}, {value === written ? 'last' : 'damaged'} byte</span>
        <span class="cells">
          {#each BITS as bit (bit)}
            <b class:changed={((value ^ written) >> bit) & 1}>{(value >> bit) & 1}</b>
          {/each}
        </span>
      </p>
    {/if}
    <p class="test ui-spread {matches ? 'ui-good' : 'ui-bad'}" data-part="checksums">
      {#if checksums}
        <span><span class="ui-note">stored checksum</span> <b>{hexOf(checksums.stored)}</b></span>
        <b>{matches ? '=' : '≠'}</b>
        <span>
          <span class="ui-note">computed from the bytes</span> <b>{hexOf(checksums.computed)}</b>
        </span>
      {:else}
        The file ends before the end of this record.
      {/if}
    </p>
  </div>
</div>

<style>
.close-up {
  padding: var(--space-2);
  border: 1px solid var(--line-strong);
}

.ui-note {
  display: block;
}

b {
  font-family: var(--font-mono);
  font-size: 1.125rem;
}

.cells {
  display: flex;
  gap: 1px;
}

span.cells > * {
  display: grid;
  flex: 1;
  place-items: center;
  min-width: 1rem;
  height: 2rem;
  background: var(--tint, var(--band));
  white-space: nowrap;
  color: var(--tint-ink, var(--ink));
}

span.cells > .changed {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.ui-spread {
  align-items: center;
}

.test {
  align-items: end;
}
</style>
