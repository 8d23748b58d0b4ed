<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../kit/play/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/draw/raft/ClusterFigure.svelte';
import { fullCaption } from '../../../kit/play/full.ts';
import { EVENTS_MAX } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import { grouped } from '../../../kit/ui/format.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import ServerScene from './ServerScene.svelte';
import { buttonsOf } from './story.ts';

/** More than the events of any action, so that no run stops in the middle of one. */
const ACTION_EVENTS_MAX = 2000;

const player = new Player(election);

function act(action: ClusterAction): void {
  if (player.cursor < EVENTS_MAX - ACTION_EVENTS_MAX) player.act(action);
  else player.notify(fullCaption(`${grouped(EVENTS_MAX)} events`, 'raft'));
}
</script>

<ClusterFigure
  scenario={election}
  {player}
  openingLabel="Votes"
  openingButtons={(state) =>
    buttonsOf(state).map(({ action, label = election.label(action), ...button }) => ({
      ...button,
      label,
      action: () => act(action),
    }))}
  question="How do five servers choose a leader?"
  storyPresses={3}
>
  {#snippet opening()}<ServerScene {player} {act} />{/snippet}
</ClusterFigure>
