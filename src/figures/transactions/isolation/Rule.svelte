<script lang="ts">
// Shows the invariant that the programs are meant to preserve, and whether it holds.
import type { Finding } from './stories.ts';

let { rule, finding }: { rule: string; finding: Finding | undefined } = $props();

const word = $derived(finding === undefined ? 'not yet' : finding.holds ? 'holds' : 'broken');
</script>

<p class="rule" data-rule={word}>
  <b>{rule}</b>
  <span class="word">{word}</span>
  <span class="found">{finding?.found ?? ' '}</span>
</p>

<style>
  .rule {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 0 var(--space-3);
    margin: 0 0 var(--space-3);
    padding: var(--space-2) var(--space-3);
    border: var(--stroke) dashed var(--line-strong);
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
    border: 2.5px solid var(--c-corrupt);
    background: var(--c-corrupt-wash);
  }

  [data-rule='broken'] :is(.word, .found) {
    color: var(--c-corrupt);
  }
</style>
