<script lang="ts">
// The most recent statements of both connections. The rest of the lab describes the last one.
import { counted } from '../../../kit/text/format.ts';
import { durationText } from '../duration-text.ts';
import { STOPPED } from '../events.ts';
import type { StatementState } from '../state.ts';

const SHOWN = 50;

let { statements, isTimed }: { statements: readonly StatementState[]; isTimed: boolean } = $props();

function summaryOf({ outcome, keysRead, elapsedMs }: StatementState): string {
  const code = outcome?.failure?.code;
  if (code) return { FERRIS_CONFLICT: 'conflict', [STOPPED]: 'stopped' }[code] ?? 'error';
  const parts = [keysRead > 0 && counted(keysRead, 'key'), isTimed && durationText(elapsedMs)];
  return parts.filter(Boolean).join(', ');
}

function scrollToLatest(list: Element): void {
  void statements;
  list.closest('[role="group"]')?.scrollTo(0, list.scrollHeight);
}
</script>

<ol aria-label="Recent statements" {@attach scrollToLatest}>
  {#each statements.slice(-SHOWN) as statement, index (index)}
    <li data-part={statement === statements.at(-1) ? 'statement' : undefined}>
      <b><span class="sr-only">Connection</span> {statement.who}</b>
      <p class="text ui-mono verbatim">{statement.text}</p>
      <b class={{ 'ui-bad': statement.outcome?.failure }}>{summaryOf(statement)}</b>
    </li>
  {:else}
    <li>No statement has run yet.</li>
  {/each}
</ol>

<style>
li {
  position: relative;
  display: flex;
  gap: var(--space-2);
  padding: 2px var(--space-1);
}

.text {
  display: -webkit-box;
  flex: 1;
  overflow: hidden;
  font-size: var(--text-min);
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
  line-clamp: 3;
}
</style>
