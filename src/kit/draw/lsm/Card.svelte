<script lang="ts">
// An entry, which looks the same in every place: its key above its value, in the key's color. A
// tombstone is dark and rounded. Without room for a label, the entry is a stripe.
import type { Entry } from '../../worlds/lsm/state.ts';
import { entryText, visible } from '../../worlds/lsm/words.ts';
import { hueOf, lengthOf } from './layout.ts';

interface Props {
  entry: Entry;
  /** The kind of place that holds the entry. */
  kind?: string;
  part?: string;
  isStripe?: boolean;
  /** Set if a newer version hides this one. */
  isHidden?: boolean;
}
let { entry, kind, part, isStripe = false, isHidden = false }: Props = $props();

/** A long key is truncated before its last characters, which often distinguish it. */
const [start, end] = $derived(
  /^(.{6,})(.{4})$/u.exec(visible(entry.key))?.slice(1) ?? [visible(entry.key)],
);
</script>

<span
  class={[
    'entry entry-card',
    { stripe: isStripe, hidden: isHidden, tombstone: entry.value === null },
  ]}
  translate="no"
  title={entryText(entry)}
  data-in={kind}
  data-sequence={entry.sequence}
  data-part={part}
  data-concept={entry.record}
  style:--length={lengthOf(entry)}
  style:--hue={hueOf(entry.key)}
>
  {#if !isStripe}
    <b dir="auto"><span>{start}</span>{end}</b>
    <span dir="auto">{entry.value === null ? 'deleted' : visible(entry.value)}</span>
  {/if}
</span>

<style>
.entry {
  position: relative;
  z-index: 1;
  display: grid;
  flex: 0 var(--length) auto;
  align-content: center;
  width: max(var(--card-width), var(--length) * 0.58em);
  min-width: 0;
  height: var(--card-height);
  font-size: var(--card-text);
  line-height: 1.05;
  text-align: center;
}

b {
  display: flex;
  justify-content: center;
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

/* A log record has a frame that shows whether it is synced. */
[data-concept='durable'] {
  box-shadow: 0 0 0 2.5px var(--tone);
}

[data-concept='volatile'] {
  border: 2px dashed var(--tone);
}

[data-concept='lost'] {
  background: none;
  border: var(--stroke) dotted var(--tone);
  color: var(--ink-soft);
}
</style>
