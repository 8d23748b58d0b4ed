<script lang="ts">
// A small panel of actions, drawn over the cluster map next to a machine.
import type { Snippet } from 'svelte';
import { type Place, ROWS } from '../draw/cluster/layout.ts';

interface Props {
  title: string;
  place: Place;
  /** Set if the focus should move into the panel. */
  takesFocus: boolean;
  onclose: () => void;
  children: Snippet;
}
let { title, place, takesFocus, onclose, children }: Props = $props();

const isAbove = $derived(place.tier === 'storage');

function focusFirst(panel: HTMLElement): void {
  if (takesFocus) panel.querySelector<HTMLElement>('.action')?.focus({ preventScroll: true });
}
</script>

<div
  class="menu"
  class:above={isAbove}
  role="group"
  aria-label={title}
  style:--x="{place.x}cqw"
  style:--y={isAbove ? ROWS.storage.top - 18 : ROWS[place.tier].bottom + 10}
  {@attach focusFirst}
>
  <p>{title}</p>
  <div class="actions">{@render children()}</div>
  <button class="close" type="button" aria-label="Close" onclick={onclose}>×</button>
</div>

<style>
.menu {
  --width: min(19.5rem, 100cqw);
  position: absolute;
  top: calc(var(--y) * var(--unit));
  left: clamp(0px, var(--x) - var(--width) / 2, 100cqw - var(--width));
  z-index: 4;
  box-sizing: border-box;
  width: var(--width);
  padding: 0 var(--space-2) var(--space-2);
  background: var(--surface);
  border: 2px solid var(--c-current);
  border-radius: 6px;
  box-shadow: 0 6px 18px color-mix(in srgb, var(--ground) 40%, rgb(0 0 0 / 0.3));
}

.above {
  translate: 0 -100%;
}

p {
  display: flex;
  align-items: center;
  min-height: var(--target);
  margin: 0 var(--target) 0 0;
  font-weight: 600;
  line-height: 1.2;
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}

.actions :global(.action) {
  flex: 1 0 40%;
  justify-content: center;
  padding-inline: var(--space-1);
}

.actions :global(.action[data-kind='fault']) {
  padding-inline-start: var(--space-4);
}

.close {
  position: absolute;
  top: 0;
  right: 0;
  width: var(--target);
  height: var(--target);
  padding: 0;
  background: none;
  border: 0;
  font-size: 1.5rem;
  cursor: pointer;
}
</style>
