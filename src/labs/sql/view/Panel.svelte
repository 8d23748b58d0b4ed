<script lang="ts">
// One part of the lab, with a heading. Its contents scroll if the layout limits its height.
import type { Snippet } from 'svelte';

interface Props {
  title: string;
  note?: string;
  /** Shows the note in the accent color. */
  isUrgent?: boolean;
  /** Makes the panel as tall as its contents need. */
  grows?: boolean;
  /** A control in the heading. */
  tool?: Snippet;
  children: Snippet;
}
let { title, note = '', isUrgent = false, grows = false, tool, children }: Props = $props();
</script>

<div class="panel ui-break" class:grows data-panel={title}>
  <p class="ui-spread"><b>{title}</b><b class:urgent={isUrgent}>{note}</b>{@render tool?.()}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll it) -->
  <div class="body" role="group" aria-label={title} tabindex={grows ? undefined : 0}>
    {@render children()}
  </div>
</div>

<style>
.panel {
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
  color: var(--accent);
}

.body {
  flex: auto;
  min-height: 0;
}

/* The padding leaves room for the outlines of focused and highlighted parts. */
.panel:not(.grows) .body {
  padding: 4px;
  margin: -2px -4px 0;
  overflow: auto;
  outline-offset: -2px;
}
</style>
