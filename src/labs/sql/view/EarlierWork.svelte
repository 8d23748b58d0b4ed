<script lang="ts">
// Offers to run the steps from before a reload again, or reports on a replay. It lists the steps.

import { counted } from '../../../kit/text/format.ts';
import Prose from '../../../kit/ui/Prose.svelte';
import { LAB_ACTIONS, type LabAction } from '../actions.ts';
import { contains } from '../replay.ts';
import type { Session } from '../session.svelte.ts';

interface Props {
  earlier: readonly LabAction[];
  session: Session;
  /** Called after a press, which removes its button. */
  onpress: () => void;
}
let { earlier, session, onpress }: Props = $props();

const report = $derived(earlier.length > 0 ? undefined : session.report);
const steps = $derived(counted(earlier.length, 'earlier step'));
const text = $derived(report?.text ?? `The database was reset. Repeat your ${steps}?`);
const lines = $derived(
  (report?.actions ?? earlier).map((action, index) => {
    const line = 'text' in action ? action.text : `-- ${LAB_ACTIONS.label(action)}`;
    return report?.errors[index] ? `${line}\n-- Failed: ${report.errors[index]}` : line;
  }),
);

function close(): void {
  onpress();
  if (report) session.report = undefined;
  else session.saved.earlier = [];
}
</script>

{#if earlier.length > 0 || (report && contains(session.work, report.actions))}
  <section class="ui-row ui-break" aria-label={report ? 'Replay' : 'Earlier work'}>
    <details>
      <summary aria-live="polite"><Prose {text} /></summary>
      <pre class="ui-mono">{lines.join('\n')}</pre>
    </details>
    {#if !report}
      <button
        class="action"
        type="button"
        data-primary
        aria-disabled={session.progress !== undefined}
        onclick={() => session.progress || session.restore().then(onpress)}
      >
        Run again
      </button>
    {/if}
    <button class="action" type="button" onclick={close}>{report ? 'Dismiss' : 'Discard'}</button>
  </section>
{/if}

<style>
section {
  align-items: start;
  padding: var(--space-1) var(--space-3);
  background: var(--c-current-wash);
}

details {
  flex: 1 1 16rem;
  min-width: 0;
}

summary {
  align-content: center;
  min-height: var(--target);
  cursor: pointer;
}

pre {
  margin: 0;
  white-space: pre-wrap;
}
</style>
