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

<div class="close-up" role="group" aria-label="Record {number} in detail">
  <div class="fields">
    {#each fields as { name, bytes: own }, index (index)}
      {@const isText = name === 'key' || name === 'value'}
      <div
        class="part"
        data-field={TINTS[name]}
        data-text={isText ? '' : undefined}
        style:--bytes={own.length}
      >
        <span class="name">
          {own.length === 1 && !isText ? '' : name}{#if name === 'frame'}<span class="more">
              , with the length and checksums
            </span>{/if}
        </span>
        <span class="cells">
          {#each own as byte (byte.offset)}
            <span
              data-changed={isChanged(byte) ? '' : undefined}
              data-shown={byte === shown ? '' : undefined}
            >
              {isText ? characterOf(byte) : ''}
            </span>
          {/each}
        </span>
      </div>
    {/each}
  </div>
  {#if shown?.value !== undefined}
    {@const { value, written } = shown}
    <p class="bits">
      <span class="name">{value === written ? 'Bits of the last byte' : 'The damaged byte'}</span>
      <span class="cells">
        {#each BITS as bit (bit)}
          <span data-changed={((value ^ written) >> bit) & 1 ? '' : undefined}>
            {(value >> bit) & 1}
          </span>
        {/each}
      </span>
    </p>
  {/if}
  <p class="test" data-matches={matches}>
    {#if checksums}
      <span><span class="name">stored checksum</span> <b>{hexOf(checksums.stored)}</b></span>
      <b class="sign">{matches ? '=' : '≠'}</b>
      <span>
        <span class="name">computed from the bytes</span> <b>{hexOf(checksums.computed)}</b>
      </span>
    {:else}
      The file ends before the end of this record.
    {/if}
  </p>
</div>

<style>
.close-up {
  display: grid;
  grid-template: 'fields fields' auto 'test bits' 1fr / auto auto;
  gap: var(--space-2) var(--space-4);
  justify-content: stretch;
  box-sizing: border-box;
  min-height: 11rem;
  padding: var(--space-3) var(--space-4);
  border: 2px solid var(--c-current);
  border-radius: var(--radius);
}

p {
  margin: 0;
}

.name {
  display: block;
  min-height: 1lh;
  font-size: var(--text-label);
  white-space: nowrap;
  color: var(--ink-soft);
}

.fields {
  display: flex;
  grid-area: fields;
  gap: 2px;
}

.part {
  flex: var(--bytes) 1 0;
  min-width: 0;
}

.part[data-text] {
  flex-grow: calc(2.6 * var(--bytes));
  min-width: min-content;
}

.cells {
  display: flex;
  gap: 1px;
  font-family: var(--font-mono);
  font-size: 1.25rem;
  font-weight: 600;
}

.cells > span {
  display: grid;
  flex: 1 1 0;
  place-items: center;
  height: 2.5rem;
  background: var(--tint, var(--band));
  color: var(--tint-ink, var(--ink));
}

.cells > [data-shown] {
  box-shadow: inset 0 -3px 0 var(--ink);
}

.cells > [data-changed] {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.bits {
  grid-area: bits;
  place-self: center end;
}

.bits .cells > span {
  flex: none;
  width: 2rem;
  height: 2rem;
}

.test {
  display: flex;
  grid-area: test;
  gap: var(--space-4);
  align-items: end;
  align-self: center;
  color: var(--wrong);
}

.test[data-matches='true'] {
  color: var(--right);
}

.test b {
  font-family: var(--font-mono);
  font-size: 1.375rem;
}

@container figure (width < 40rem) {
  .close-up {
    grid-template: 'fields' 'bits' 'test' / minmax(0, 1fr);
    padding: var(--space-2);
  }

  .name {
    font-size: var(--text-min);
  }

  .more {
    display: none;
  }

  .part[data-text] {
    flex-grow: calc(3.6 * var(--bytes));
  }

  .cells {
    font-size: 1rem;
  }

  .cells > span {
    height: 2rem;
  }

  .bits {
    display: flex;
    gap: var(--space-2);
    align-items: center;
  }

  .bits .cells > span {
    width: 1.125rem;
    height: 1.625rem;
  }

  .test {
    gap: var(--space-2);
    justify-content: space-between;
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
  }

  .test b {
    font-size: 1.125rem;
  }
}
</style>
