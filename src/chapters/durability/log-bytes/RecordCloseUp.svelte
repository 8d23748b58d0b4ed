<script lang="ts">
// One record, enlarged: its bytes by field, and the checksum test.
import type { LogState, WrittenRecord } from './projection.ts';
import {
  checksumsOf,
  checksumText,
  type FieldView,
  FRAME_NAMES,
  isChanged,
  isMissing,
} from './record-view.ts';

interface Props {
  log: LogState;
  record: WrittenRecord;
  fields: readonly FieldView[];
  /** The record's one-based position in the log. */
  number: number;
  /** A hidden close-up reserves its height, and has no parts that a cue could outline. */
  isHidden: boolean;
}
let { log, record, fields, number, isHidden }: Props = $props();

/** A longer key or value also takes the line of its bytes, so that all of it is legible. */
const ONE_LINE_MAX = 5;

const checksums = $derived(checksumsOf(log, record));
const matches = $derived(checksums !== undefined && checksums.stored === checksums.computed);

const part = (name: string) => (isHidden ? undefined : name);
const hexOf = (bytes: FieldView['bytes']) =>
  bytes.map(({ value }) => value?.toString(16).padStart(2, '0') ?? '··').join(' ');
</script>

{#snippet field({ name, kind, text, bytes: own }: FieldView)}
  {const isLong = $derived((kind === 'key' || kind === 'value') && text.length > ONE_LINE_MAX)}
  <div
    class={['part', { long: isLong }]}
    style:--characters={isLong ? Math.ceil(text.length / 2) : undefined}
    data-field={kind}
    data-part={part(kind === 'checksum' ? kind : name)}
  >
    <span class="ui-small">{name}</span>
    <span class={['box', { changed: own.some(isChanged), missing: own.some(isMissing) }]}>
      <b class={isLong ? 'ui-break' : 'ui-ellipsis'}>{text}</b>
      {#if !isLong}<span class="ui-ellipsis">{hexOf(own)}</span>{/if}
    </span>
  </div>
{/snippet}

<div
  class={['close-up ui-stack', { hidden: isHidden }]}
  role="group"
  aria-label="Record {number} in detail"
>
  <div class="record ui-columns">
    <div class="ui-equal" data-part={part('frame')}>
      {#each fields.slice(0, FRAME_NAMES.length) as one}{@render field(one)}{/each}
    </div>
    <div class="cells" data-part={part('payload')} data-bare>
      {#each fields.slice(FRAME_NAMES.length) as one}{@render field(one)}{/each}
    </div>
  </div>
  <p class="test ui-spread {matches ? 'ui-good' : 'ui-bad'}" data-part={part('checksums')}>
    {#if checksums}
      <span>
        <span class="ui-note">stored checksum</span> <b>{checksumText(checksums.stored)}</b>
      </span>
      <b>{matches ? '=' : '≠'}</b>
      <span>
        <span class="ui-note">
          computed from {record.copyOf === undefined
            ? 'the bytes'
            : `bytes and offset ${record.offset}`}
        </span>
        <b>{checksumText(checksums.computed)}</b>
      </span>
    {:else}
      The file ends before the end of this record.
    {/if}
  </p>
</div>

<style>
.close-up {
  gap: 2px;
  align-content: space-evenly;
  padding: 2px var(--space-2);
  border: 1px solid var(--line-strong);
  transition: opacity var(--motion-step) var(--motion-ease);
}

.hidden {
  visibility: hidden;
  opacity: 0;
}

.ui-note {
  display: block;
}

b {
  font-family: var(--font-mono);
  font-size: 1.125rem;
}

.record {
  --column: 18rem;
  gap: var(--space-1) var(--space-2);
}

.part {
  flex: auto;
  min-width: 1.75rem;
  text-align: center;
}

.part[data-field='header'] {
  flex: 1 0 4.25rem;
}

.part:global([data-focus]) {
  z-index: 1;
}

.box {
  display: grid;
  grid-template: 1.5rem 1.125rem / minmax(0, 1fr);
  background: var(--tint, var(--band));
  font: var(--text-min) / 1.5 var(--font-mono);
  font-variant-ligatures: none;
  word-spacing: -0.35em;
  color: var(--tint-ink, var(--ink));
}

.box b {
  font-size: var(--text-label);
}

.long {
  min-width: calc(var(--characters) * 0.61 * var(--text-label));
}

.long b {
  grid-row: span 2;
  align-content: center;
  overflow: hidden;
  line-height: 1.05;
}

.cells {
  display: flex;
  gap: 1px;
}

.missing {
  background: var(--surface);
  box-shadow: inset 0 0 0 1px var(--c-lost);
  color: var(--ink-soft);
}

.changed {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.test {
  justify-content: space-evenly;
  align-items: end;
  min-height: 2.75rem;
}
</style>
