<script lang="ts">
// A SQL statement, with its keywords in bold and one part optionally highlighted.
import { statementParts } from './statement-parts.ts';

interface Props {
  text: string;
  /** The part of `text` to highlight, such as a WHERE clause. */
  highlight?: string | undefined;
  /** Precedes the statement, as its number in a list does. */
  label?: string | undefined;
}
let { text, highlight, label }: Props = $props();
</script>

<div class="statement">
  {#if label}<b>{label}</b>{/if}
  <span class="text ui-break">
    {#each statementParts(text, highlight) as part, index (index)}<span
        class={{ keyword: part.isKeyword, highlighted: part.isHighlighted }}
      >
        {part.text}
      </span>{/each}
  </span>
</div>

<style>
.statement {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
  padding: var(--space-1) var(--space-2);
  background: var(--band);
  border-inline-start: 3px solid var(--line-strong);
}

.text {
  min-width: 0;
  font: var(--text-ui) / 1.45 var(--font-mono);
  font-variant-ligatures: none;
  white-space: pre-wrap;
}

.keyword {
  font-weight: 700;
}

.highlighted {
  background: var(--f-key);
  color: var(--f-key-ink);
  white-space: pre;
}

@container figure (width < 40rem) {
  .text {
    font-size: var(--text-min);
  }
}
</style>
