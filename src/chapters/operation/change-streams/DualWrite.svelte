<script lang="ts">
// Figure: a kill between two writes leaves the cache stale, until a consumer of the log repairs it.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Systems from './Systems.svelte';
import { dualWrite, KILL } from './scenario.ts';

const player = new Player(dualWrite);

function kill(): void {
  const offset = Math.floor(100 * (player.leg?.progress ?? 0));
  if (!player.buttons[0]?.unavailable) player.act(offset > 0 ? { do: 'cut', offset } : KILL);
}

const actions = () =>
  player.buttons.map((button) =>
    button.action === KILL ? { ...button, label: dualWrite.label(KILL), action: kill } : button,
  );
</script>

<Figure
  {player}
  question="Does the cache match the database?"
  storyPresses={5}
  stageHeight="19rem"
  {actions}
>
  {#snippet stage()}<Systems {player} onkill={kill} />{/snippet}
</Figure>
