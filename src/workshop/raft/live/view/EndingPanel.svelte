<script lang="ts">
// Explains why a run has stopped, with the reader's line if one is to blame.
import type { Ending } from '../run/raft-source.svelte.ts';

let { ending, code }: { ending: Ending; code: string } = $props();

const title = $derived.by(() => {
  const { violated, message = '' } = ending;
  if (violated === 'error') return 'The code failed.';
  const isNamed = violated === undefined || message.toLowerCase().includes(violated);
  return isNamed ? 'The run has stopped.' : `Violation of ${violated}.`;
});
</script>

<p class="ui-break">
  <b class={{ 'ui-bad': ending.violated }}>{title}</b>
  {ending.message ?? 'Searching for a short run with the same failure…'}
</p>
{#if ending.line !== undefined}
  <p class="ui-note ui-break">
    Line {ending.line}: <code>{code.split('\n')[ending.line - 1]?.trim()}</code>
  </p>
{/if}
