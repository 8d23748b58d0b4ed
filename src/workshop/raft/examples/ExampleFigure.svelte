<script lang="ts">
// Draws an example in the notation of the replays. It opens on the initial state of the servers, but
// with the whole diagram, so that it can be read without playing it.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Diagram from '../figure/Diagram.svelte';
import ServerLogs from '../figure/ServerLogs.svelte';
import Stage from '../figure/Stage.svelte';
import { scenarioOf } from '../figure/scenario.ts';
import type { Example } from './examples.ts';

let { example }: { example: Example } = $props();

// svelte-ignore state_referenced_locally (an example never changes)
const { id, question, opening, button, recording, steps } = example;
const player = new Player({
  ...scenarioOf(recording),
  id,
  opening,
  poster: () => 0,
  narrate: () => steps.map(({ caption, at, node }) => ({ caption, at, focus: `node-${node}` })),
});
const states = Array.from({ length: player.length + 1 }, (_, cursor) => player.stateAt(cursor));

function playExample(): void {
  player.seek(0);
  player.play();
}
</script>

<Figure
  {player}
  {question}
  storyPresses={0}
  actions={() => [{ action: playExample, label: button }]}
>
  {#snippet stage()}
    <Stage rowGap="0.5rem">
      {#snippet diagram()}
        <Diagram
          replay={recording}
          servers={player.state}
          cursor={player.cursor || player.length}
          focus={player.cursor - 1}
          progress={player.t}
          onseek={(cursor) => player.seek(cursor, true)}
        />
      {/snippet}
      <ServerLogs servers={player.state} {states} event={undefined} />
    </Stage>
  {/snippet}
</Figure>
