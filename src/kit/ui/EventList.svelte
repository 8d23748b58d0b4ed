<script lang="ts">
// A list of the run's events with the current one highlighted. It is the figure's text alternative,
// and shares its cursor. Only visible rows are rendered, so long runs cost no more than short ones.

import type { AnyPlayer } from '../play/player.svelte.ts';
import Prose from './Prose.svelte';
import { indices, windowOf } from './window.ts';

let { player }: { player: AnyPlayer } = $props();

const ROW_PX = 44;
const id = $props.id();
let scroller: HTMLElement | undefined = $state();
let scrollTop = $state(0);
let heightPx = $state(320);

// Row 0 represents the state before the first event.
const rows = $derived(player.length + 1);
const shown = $derived(windowOf(rows, ROW_PX, scrollTop, heightPx));

// Keep the current row in view whenever the cursor moves.
$effect(() => {
  const top = player.cursor * ROW_PX;
  if (!scroller) return;
  if (top < scroller.scrollTop) scroller.scrollTop = top;
  const bottom = top + ROW_PX - scroller.clientHeight;
  if (bottom > scroller.scrollTop) scroller.scrollTop = bottom;
});

const STEPS: Record<string, (cursor: number) => number> = {
  ArrowUp: (cursor) => cursor - 1,
  ArrowDown: (cursor) => cursor + 1,
  PageUp: (cursor) => cursor - 6,
  PageDown: (cursor) => cursor + 6,
};

function onkeydown(event: KeyboardEvent): void {
  const step = STEPS[event.key];
  if (!step) return;
  event.preventDefault();
  player.seek(step(player.cursor));
}
</script>

<div
  class="events ledger"
  role="listbox"
  tabindex="0"
  aria-label="Events"
  aria-activedescendant="{id}-{player.cursor}"
  bind:this={scroller}
  bind:clientHeight={heightPx}
  onscroll={() => (scrollTop = scroller?.scrollTop ?? 0)}
  {onkeydown}
>
  <div class="all" style:height="{rows * ROW_PX}px" role="presentation">
    {#each indices(shown) as cursor (cursor)}
      {const type = $derived(player.entries[cursor - 1]?.event.type)}
      <!-- svelte-ignore a11y_click_events_have_key_events (the list handles the keys of all its options) -->
      <div
        class="row"
        id="{id}-{cursor}"
        role="option"
        tabindex="-1"
        aria-selected={cursor === player.cursor}
        aria-setsize={rows}
        aria-posinset={cursor + 1}
        data-band={cursor % 2 ? '' : undefined}
        data-current={cursor === player.cursor ? '' : undefined}
        style:top="{cursor * ROW_PX}px"
        style:height="{ROW_PX}px"
        onclick={() => player.seek(cursor)}
      >
        <span class="number">{cursor}</span>
        <span class="type">{type ?? ''}</span>
        <span class="words ui-ellipsis"><Prose text={player.captionAt(cursor)} /></span>
      </div>
    {/each}
  </div>
</div>

<style>
.events {
  height: max(var(--stage-height, 16rem) - 2 * var(--figure-pad, 1rem), 13rem);
  overflow-y: auto;
  border: 1px solid var(--line);
}

.all {
  position: relative;
  padding: 0;
  background: none !important;
}

.row {
  position: absolute;
  inset-inline: 0;
  display: grid;
  grid-template-columns: 3ch minmax(11rem, max-content) 1fr;
  align-items: center;
  gap: var(--space-3);
  padding-inline: var(--space-3);
  cursor: pointer;
}

.row[data-band] {
  background: var(--band);
}

.row:hover {
  background: var(--accent-wash);
}

.row[data-current] {
  outline: 2px solid var(--c-current);
  outline-offset: -2px;
  background: var(--c-current-wash);
}

.number {
  text-align: end;
  color: var(--ink-soft);
}

.words {
  font-family: var(--font-ui);
}

.words :global(.concept)::before {
  margin-inline-start: 0.15em;
}

@container figure (width < 40rem) {
  .row {
    grid-template-columns: 3ch 1fr;
    grid-template-rows: 1fr 1fr;
    gap: 0 var(--space-2);
  }
  .number {
    grid-row: span 2;
  }
  .type {
    align-self: end;
    font-size: var(--text-min);
    color: var(--ink-soft);
  }
  .words {
    align-self: start;
  }
}
</style>
