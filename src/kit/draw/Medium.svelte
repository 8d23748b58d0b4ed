<script lang="ts">
// A disk or a machine's memory, drawn as a labeled frame around its contents. Memory has the dashed
// outline and tint of volatile data, and goes dark without power.
import type { Snippet } from 'svelte';

interface Props {
  kind: 'disk' | 'memory';
  /** Defaults to "Disk" or "Memory". */
  name?: string;
  /** Shown after the name, such as a size. */
  note?: string | undefined;
  /** Set while the power is off. Memory then hides its contents. */
  isOff?: boolean;
  /** The name by which a step highlights the frame. Defaults to `kind`. */
  part?: string;
  children?: Snippet;
}
let { kind, name, note, isOff = false, part = kind, children }: Props = $props();

const ICONS = {
  disk: 'M2 4a6 2.5 0 0 0 12 0A6 2.5 0 0 0 2 4v8a6 2.5 0 0 0 12 0V4',
  memory: 'M1 4h14v7H1zM4 11v3M8 11v3M12 11v3M5 6v3M11 6v3M8 6v3',
};
const isLost = $derived(isOff && kind === 'memory');
</script>

<div class={['medium', { lost: isLost }]} data-medium={kind} data-part={part}>
  <p>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d={ICONS[kind]} /></svg>
    <b>{name ?? (kind === 'disk' ? 'Disk' : 'Memory')}</b>
    <span class="ui-note">{isLost ? 'erased by the power cut' : note}</span>
  </p>
  <div class="contents">{@render children?.()}</div>
</div>

<style>
.medium {
  min-width: 0;
  padding: var(--space-1) var(--space-2) var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  border-radius: 6px;
  box-shadow: 0 3px 0 var(--line);
}

[data-medium='memory'] {
  background: var(--c-volatile-wash);
  border: var(--stroke) dashed var(--c-volatile);
  box-shadow: none;
  transition: background var(--motion-step) var(--motion-ease);
}

/* These two colors are the same in both themes. */
.lost {
  --ink-soft: #a8b5ac;
  background: #080c0a;
  border-color: var(--c-lost);
  color: var(--ink-soft);
}

.lost .contents {
  visibility: hidden;
  opacity: 0;
}

p {
  display: flex;
  gap: 0.4em;
  align-items: center;
  margin-block-end: var(--space-1);
  font-size: var(--text-label);
}

svg {
  flex: none;
  width: 16px;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.3;
}
</style>
