<script lang="ts">
// The most recent statements of both connections. The rest of the lab describes the last one.
import { counted, durationText } from '../counted.ts';
import type { StatementState } from '../state.ts';

const SHOWN = 3;

interface Props {
  statements: readonly StatementState[];
  /** The simulator's current task, which takes the last line. */
  progress: string;
}
let { statements, progress }: Props = $props();

function summaryOf({ outcome, keysRead, elapsedMs }: StatementState): string {
  if (outcome?.failure) return outcome.failure.code === 'FERRIS_CONFLICT' ? 'conflict' : 'error';
  return `${counted(keysRead, 'key')}, ${durationText(elapsedMs)}`;
}
</script>

<ol aria-label="Recent statements">
  {#each statements.slice(progress ? 1 - SHOWN : -SHOWN) as statement, index (index)}
    <li data-part={statement === statements.at(-1) ? 'statement' : undefined}>
      <b>{statement.who}</b>
      <span class="ui-mono ui-break">{statement.text}</span>
      <b class:ui-bad={statement.outcome?.failure}>{summaryOf(statement)}</b>
    </li>
  {/each}
  {#if progress}<li><b>{progress}</b></li>{/if}
</ol>

<style>
ol {
  display: flex;
  flex-direction: column;
  justify-content: end;
  height: 5.5rem;
  background: var(--band);
  font-size: var(--text-label);
}

li {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
  padding: 2px var(--space-2);
  white-space: nowrap;
}

span {
  display: -webkit-box;
  flex: 1;
  overflow: hidden;
  font-size: var(--text-min);
  white-space: normal;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: var(--lines, 1);
  line-clamp: var(--lines, 1);
}

li:last-child {
  --lines: 2;
  background: var(--accent-wash);
}
</style>
