<script lang="ts">
// One part of the lab, with a heading. Its contents scroll if the layout limits its height.
import type { Snippet } from 'svelte';
import { type Overflow, watchOverflow } from './overflow.ts';

interface Props {
  title: string;
  note?: string;
  /** Emphasizes the note with color. */
  isUrgent?: boolean;
  /** Makes the panel as tall as its contents need. */
  grows?: boolean;
  /** Dims the contents, which a running statement is about to replace. */
  isOutdated?: boolean;
  /** When this value changes, the contents scroll back to their start. */
  subject?: unknown;
  /** A control in the heading. */
  tool?: Snippet;
  children: Snippet;
}
let {
  title,
  note = '',
  isUrgent = false,
  grows = false,
  isOutdated = false,
  subject,
  tool,
  children,
}: Props = $props();

const CUES = { below: 'Scroll for more ↓', right: 'Scroll for more →' };

let overflow: Overflow = $state();

function scrollToStart(body: Element): void {
  if (subject !== undefined) body.scrollTo(0, 0);
}
</script>

<div class={['panel ui-break', { grows }]} data-panel={title}>
  <p class="ui-spread">
    <b>{title}</b><b class={{ urgent: isUrgent }}>{note}</b>{@render tool?.()}
  </p>
  {#if grows}
    <div class="body" role="group" aria-label={title} aria-busy={isOutdated}>
      {@render children()}
    </div>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll it) -->
    <div
      class="body"
      role="group"
      aria-label={title}
      aria-busy={isOutdated}
      tabindex="0"
      {@attach scrollToStart}
      {@attach watchOverflow((value) => (overflow = value))}
    >
      <div>{@render children()}</div>
    </div>
    {#if overflow}<span class="cue" aria-hidden="true"><b>{CUES[overflow]}</b></span>{/if}
  {/if}
</div>

<style>
.panel {
  position: relative;
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: var(--panel-height, 0);
  font-size: var(--text-label);
  line-height: 1.35;
}

.panel:not(.grows) {
  max-height: var(--panel-height, var(--panel-height-max, none));
}

p {
  margin-block-end: var(--space-1);
  border-block-end: 1px solid var(--line);
  font-size: var(--text-ui);
}

.urgent {
  color: var(--panel-tone, var(--c-current));
}

.body {
  flex: auto;
  min-height: 0;
}

/* The delay keeps a fast statement from causing a flicker. */
.body[aria-busy='true'] {
  opacity: 0.3;
  transition: opacity 0s 0.15s;
}

.cue {
  position: absolute;
  inset: auto 0 0;
  padding-block-start: var(--space-3);
  background: linear-gradient(transparent, var(--panel-background, var(--surface)) 45%);
  color: var(--ink-soft);
  pointer-events: none;
}

/* The padding leaves room for the outlines of focused and highlighted parts. */
.panel:not(.grows) .body {
  padding: 4px;
  margin: -2px -4px 0;
  overflow: auto;
  outline-offset: -2px;
  scroll-padding-block-end: 2rem;
}
</style>
