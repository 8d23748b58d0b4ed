<script lang="ts">
// Shows both runs of an incident side by side. The figure opens at the outcome, and its one button
// replays the incident a step at a time.
import { untrack } from 'svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import IncidentRun from './IncidentRun.svelte';
import { type Incident, incidentScenario } from './incident-scenario.ts';

let { incident, question }: { incident: Incident; question: string } = $props();

const scenario = untrack(() => incidentScenario(incident));
const rows = $derived(incident.steps.at(-1)?.fixed.requests.length ?? 0);
</script>

<Figure
  {scenario}
  {question}
  storyPresses={0}
  actions={(player) => {
    const next = incident.steps[player.cursor + 1];
    return [
      next
        ? { label: `Next: ${next.action}`, action: () => player.forward() }
        : { label: 'Replay step by step', action: () => player.seek(0) },
    ];
  }}
>
  {#snippet stage(player)}
    <div class="ui-columns">
      <IncidentRun title="Without the fix" frame={player.state.broken} {rows} />
      <IncidentRun title="With the fix" frame={player.state.fixed} {rows} />
    </div>
  {/snippet}
</Figure>
