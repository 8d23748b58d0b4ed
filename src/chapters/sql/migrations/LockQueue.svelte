<script lang="ts">
// Figure: the sessions that hold or wait for the lock of one table, in order of arrival.
import Figure from '../../../kit/ui/Figure.svelte';
import { lockQueue, SESSIONS, type Status } from './queue-scenario.ts';

const LABELS: Record<Status, string> = {
  idle: 'not sent yet',
  holding: 'holds the lock',
  waiting: 'waits for',
  done: 'done',
  canceled: 'canceled',
};
</script>

<Figure
  scenario={lockQueue}
  question="Why does a quick migration block queries?"
  storyPresses={4}
  stageHeight="17rem"
>
  {#snippet stage({ state })}
    <ol class="ui-stack" aria-label="Sessions, in order of arrival">
      {#each SESSIONS as { name, sql, mode }, session (name)}
        {const status = $derived(state.statuses[session] ?? 'idle')}
        {const blockers = $derived(state.blockers[session]?.map((other) => SESSIONS[other]?.name))}
        <li data-part={name} data-status={status}>
          <div class="ui-spread">
            <span><b>{name}</b> <span class="ui-note">{mode} lock</span></span>
            <b class="status">{LABELS[status]} {blockers?.join(', ')}</b>
          </div>
          <span class="ui-mono">{sql}</span>
        </li>
      {/each}
    </ol>
  {/snippet}
</Figure>

<style>
ol {
  --gap: var(--space-2);
  width: min(100%, 32rem);
  margin-inline: auto;
}

li {
  padding: var(--space-1) var(--space-2);
  border: var(--stroke) solid var(--line);
  border-radius: var(--radius);
  color: var(--ink-soft);
}

[data-status='holding'] {
  background: var(--band);
  border-color: var(--ink);
  color: var(--ink);
}

[data-status='waiting'] {
  border-style: dashed;
  border-color: var(--x-intent);
  color: var(--ink);
}

[data-status='waiting'] .status {
  color: var(--x-intent);
}
</style>
