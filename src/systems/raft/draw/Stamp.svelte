<script lang="ts">
// A one-word badge for a checker's verdict, so that color is never the only cue.
let { verdict, word }: { verdict: 'right' | 'wrong' | 'open'; word: string } = $props();
</script>

<p class="stamp ui-mono" data-verdict={verdict}>{word}</p>

<style>
.stamp {
  display: inline-block;
  margin: 0 0 var(--space-2);
  padding: 0 var(--space-2);
  border: var(--stroke) dashed var(--line-strong);
  font-weight: 600;
  color: var(--ink-soft);
}

.stamp[data-verdict='right'] {
  border: 2px solid var(--s-committed);
  color: var(--s-committed);
}

.stamp[data-verdict='wrong'] {
  border: 2.5px solid var(--c-corrupt);
  background: var(--c-corrupt-wash);
  color: var(--c-corrupt);
}
</style>
