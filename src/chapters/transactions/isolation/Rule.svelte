<script lang="ts">
// Shows the invariant that the programs are meant to preserve, and whether it holds.
import type { Snippet } from 'svelte';
import type { Finding } from './stories.ts';

interface Props {
  rule: string;
  finding: Finding | undefined;
  /** A drawing that replaces the text of the finding. */
  drawing?: Snippet | undefined;
}
let { rule, finding, drawing }: Props = $props();

const word = $derived(finding === undefined ? 'pending' : finding.holds ? 'holds' : 'broken');
</script>

<div class="rule" data-rule={word}>
  <b>Rule: {rule}</b>
  <span class="word">{word}</span>
  {#if drawing}{@render drawing()}{:else}<span class="found">{finding?.found ?? ' '}</span>{/if}
</div>

<style>
.rule {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 0 var(--space-3);
  margin: 0 0 var(--space-2);
  padding: var(--space-1) var(--space-3);
  border: 2px dashed var(--line-strong);
}

.word {
  font-family: var(--font-mono);
  font-weight: 600;
  color: var(--ink-soft);
}

.found {
  grid-column: 1 / -1;
  color: var(--ink-soft);
}

[data-rule='holds'] {
  border: 2px solid var(--s-committed);
}

[data-rule='holds'] .word {
  color: var(--s-committed);
}

[data-rule='broken'] {
  border: 2px solid var(--c-corrupt);
  background: var(--c-corrupt-wash);
}

[data-rule='broken'] :is(.word, .found) {
  color: var(--c-corrupt);
}
</style>
