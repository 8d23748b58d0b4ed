<script lang="ts">
// Figure: write skew between two doctors on call.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { exampleOf } from './examples.ts';
import Stage from './Stage.svelte';
import { isolation, LEVELS } from './scenario.ts';
import { serialOrder } from './schedule.ts';

const player = new Player(isolation);
const plan = $derived(settingsOf(player));

/** The one button causes the anomaly, then prevents it, and then restores the serial order. */
function nextButton() {
  const example = exampleOf(plan.story);
  const serial = serialOrder(example);
  if (!player.state.finding && !player.playing && plan.order !== serial)
    return { label: 'Continue', action: () => player.play() };
  if (player.state.finding?.holds === false)
    return {
      label: 'Use serializable',
      action: () => playWith(player, { isolation: 'serializable' }),
    };
  return plan.isolation === 'serializable' && plan.order !== serial
    ? { label: 'One at a time', action: () => playWith(player, { order: serial }) }
    : { label: 'Overlap', action: () => playWith(player, { order: example.order }) };
}
</script>

<Figure
  {player}
  question="Can both doctors go home?"
  storyPresses={2}
  actions={() => [nextButton()]}
>
  {#snippet stage()}<Stage {player} />{/snippet}
  {#snippet controls()}
    <SelectField
      label="Isolation"
      options={LEVELS}
      value={plan.isolation}
      onchoose={(level) => playWith(player, { isolation: level })}
    />
  {/snippet}
</Figure>
