<script lang="ts">
// An entry, which looks the same in every place: its key above its value, in the key's color. A
// tombstone is dark and rounded. Without room for a label, the entry is a stripe.
// `--card-width`, `--card-height` and `--card-text` set its size.
import { getContext } from 'svelte';
import type { HTMLAttributes } from 'svelte/elements';
import { entryText, forksOf, visible } from '../../lsm/words.ts';
import { hueOf, lengthOf } from './layout.ts';

interface Props extends HTMLAttributes<HTMLSpanElement> {
  entry: {
    readonly key: string;
    /** Null for a tombstone. A card without a value, such as a request, shows only its key. */
    readonly value?: string | null;
    readonly sequence?: number;
    /** The state of its bytes. An entry that is not synced is `volatile`. */
    readonly record?: 'volatile' | 'durable' | 'lost' | 'corrupt' | undefined;
  };
  /** The kind of place that holds the entry. */
  kind?: string;
  part?: string;
  isStripe?: boolean;
  /** Puts the value beside the key, for a low card. */
  isRow?: boolean;
  /** Set if a newer version hides this one. */
  isHidden?: boolean;
}
let { entry, kind, part, isStripe, isRow, isHidden, ...attributes }: Props = $props();

const { key, value } = $derived(entry);
const actionsOfLab = getContext<(() => readonly { key?: string }[]) | undefined>('lab-actions');
/** A long key keeps its end, or, if another key has that end, the word that distinguishes them. */
const [start, kept, end] = $derived.by(() => {
  const [, head = visible(key), tail] = /^(.{6,})(.{4})$/u.exec(visible(key)) ?? [];
  const alike = actionsOfLab?.().flatMap(({ key }) => (tail && key?.endsWith(tail) ? key : []));
  const [words, forks] = forksOf(visible(key), alike?.map(visible) ?? []);
  const fork = Math.max(...forks);
  if (fork < 0) return [head, tail];
  return [words.slice(0, fork).join(''), words[fork], words.slice(fork + 1).join('')];
});
</script>

<span
  translate="no"
  title={value === undefined ? visible(key) : entryText({ key, value })}
  data-in={kind}
  data-sequence={entry.sequence}
  data-part={part}
  data-concept={entry.record}
  {...attributes}
  class={[
    'entry entry-card',
    { stripe: isStripe, row: isRow, hidden: isHidden, tombstone: value === null },
    attributes.class,
  ]}
  style:--length={lengthOf(entry)}
  style:--hue={hueOf(key)}
>
  {#if !isStripe}
    <b dir="auto"><span>{start}</span>{kept}<span>{end}</span></b>
    {#if value !== undefined}
      <span dir="auto">{value === null ? 'deleted' : visible(value)}</span>
    {/if}
  {/if}
</span>

<style>
.entry {
  position: relative;
  z-index: 1;
  display: grid;
  flex: 0 var(--length) auto;
  align-content: center;
  width: max(var(--card-width, 3.75rem), var(--length) * 0.58em);
  min-width: 0;
  height: var(--card-height, 2.25rem);
  font-size: var(--card-text, var(--text-label));
  line-height: 1.05;
  text-align: center;
}

.row,
b {
  display: flex;
  justify-content: center;
}

.row {
  gap: 0.35em;
  align-items: center;
}

.entry * {
  min-width: 0;
  overflow-x: clip;
  text-overflow: ellipsis;
  white-space: pre;
}

.hidden > span,
[data-concept='lost'] > * {
  text-decoration: line-through;
}

.stripe {
  flex: 1 1 0;
  background: var(--edge);
  border: 0;
  border-radius: 0;
  box-shadow: inset -0.5px 0 var(--surface);
}

.stripe.tombstone {
  background: var(--ink);
}

/* Recovery has verified this record's checksum. */
[data-checked]::after {
  position: absolute;
  inset: -0.65rem -3px auto auto;
  width: 0.9rem;
  height: 0.9rem;
  background: var(--right);
  border-radius: 50%;
  font: 700 var(--text-min) / 0.9rem var(--font-ui);
  color: var(--on-solid);
  content: '✓' / 'valid';
}

[data-concept='volatile'] {
  border: 2px dashed var(--tone);
}

[data-concept='lost'] {
  background: none;
  border: var(--stroke) dotted var(--tone);
  color: var(--ink-soft);
}

[data-concept='corrupt'] {
  padding-inline-end: 8px;
  background: linear-gradient(var(--tone) 0 0) 100% 0 / 8.5px 100% no-repeat var(--fill);
  border-color: var(--tone);
  clip-path: var(--torn-edge);
}
</style>
