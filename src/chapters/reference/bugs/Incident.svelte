<script lang="ts">
// Shows both runs of an incident side by side. The figure opens at the outcome, and its one button
// replays the incident a step at a time.
import { untrack } from 'svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import IncidentRun from './IncidentRun.svelte';
import { type Incident, incidentScenario } from './incident.ts';

let { incident, question }: { incident: Incident; question: string } = $props();

const scenario = untrack(() => incidentScenario(incident));
const rows = $derived(incident.steps.at(-1)?.fixed.requests.length ?? 0);
</script>

<Figure {scenario} {question} stageLabel="Side by side" actions="none" source={false}>
  {#snippet stage(player)}
    {@const next = incident.steps[player.cursor + 1]}
    <div class="runs">
      <IncidentRun title="Without the fix" frame={player.state.broken} {rows} />
      <IncidentRun title="With the fix" frame={player.state.fixed} {rows} />
    </div>
    <div class="step" role="group" aria-label="Actions">
      <button
        class="action"
        type="button"
        onclick={() => (next ? player.moveByEvents(1) : player.seek(0))}
      >
        {next ? `Next: ${next.action}` : 'Replay step by step'}
      </button>
    </div>
  {/snippet}
</Figure>

<style>
.runs {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-3) var(--space-8);
}

.step {
  margin-top: var(--space-4);
}

/* A fixed width keeps the button under the pointer while its label changes. */
.action {
  justify-content: center;
  width: 15rem;
}

@container figure (width < 40rem) {
  .runs {
    grid-template-columns: minmax(0, 1fr);
  }

  .action {
    width: 100%;
  }
}
</style>
