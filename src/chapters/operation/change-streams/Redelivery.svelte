<script lang="ts">
// Figure: a consumer crashes halfway through a commit, and then repeats or skips it.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Systems from './Systems.svelte';
import { redelivery, SAVES } from './scenario.ts';

const player = new Player(redelivery);
const actions = () => [{ label: 'Run and crash', action: () => playWith(player, {}) }];
</script>

<Figure {player} question="What if the consumer crashes?" stageHeight="25rem" {actions}>
  {#snippet stage({ state })}<Systems view={state} hasInbox />{/snippet}
  {#snippet controls()}
    <RadioRow
      label="Save the position"
      options={SAVES}
      value={settingsOf(player).saves}
      onchoose={(saves) => playWith(player, { saves })}
    />
  {/snippet}
</Figure>
