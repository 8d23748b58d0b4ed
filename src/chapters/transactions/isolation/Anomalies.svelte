<script lang="ts">
// Figure: a gallery of anomalies, and the isolation levels that prevent them.
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { EXAMPLE_NAMES, EXAMPLES } from './examples.ts';
import Stage from './Stage.svelte';
import { anomalies, LEVELS } from './scenario.ts';
</script>

<Figure
  scenario={anomalies}
  question="Which level keeps the rule?"
  actions={(player) => [{ label: 'Run', action: () => playWith(player, {}) }]}
>
  {#snippet stage(player)}<Stage {player} />{/snippet}
  {#snippet controls(player)}
    {const plan = $derived(settingsOf(player))}
    <SelectField
      label="Anomaly"
      options={EXAMPLE_NAMES}
      value={plan.story}
      onchoose={(story) => playWith(player, { story, order: EXAMPLES[story].order })}
    />
    <SelectField
      label="Isolation"
      options={LEVELS}
      value={plan.isolation}
      onchoose={(isolation) => playWith(player, { isolation })}
    />
  {/snippet}
</Figure>
