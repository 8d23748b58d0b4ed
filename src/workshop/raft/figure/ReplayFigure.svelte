<script lang="ts">
// A figure that steps through a failed run of the reader's cluster. It opens at the end, where the
// whole run is drawn and the line at which the servers diverged is marked.
import { onMount } from 'svelte';
import Figure from '../../../player/Figure.svelte';
import { Player } from '../../../player/player.svelte.ts';
import type { Replay } from '../judge/replay.ts';
import Diagram from './Diagram.svelte';
import EventDetails from './EventDetails.svelte';
import ServerStates from './ServerStates.svelte';
import { focusOf, scenarioOf } from './scenario.ts';

interface Props {
  replay: Replay;
  /** The code that was run. */
  code: string;
  /** Called with the line that caused the current event. */
  online: (line: number | undefined) => void;
}
let { replay, code, online }: Props = $props();

// svelte-ignore state_referenced_locally (another replay is another figure)
const scenario = scenarioOf(replay);
const player = new Player(scenario);
const states = Array.from({ length: player.length + 1 }, (_, cursor) => player.stateAt(cursor));
const focus = $derived(focusOf(replay, player.cursor));

let place: HTMLElement;
let detailsPx = $state(0);

$effect(() => online(replay.events[focus]?.line));
onMount(() => {
  place.scrollIntoView({ block: 'nearest' });
  return () => online(undefined);
});
</script>

<div class="replay" style:--details-height="{detailsPx}px" bind:this={place}>
  <Figure
    {scenario}
    {player}
    question="Where does it go wrong?"
    stageLabel="Messages"
    actions="none"
    source={false}
    isRecording
  >
    {#snippet stage()}
      <Diagram
        {replay}
        servers={player.state}
        cursor={player.cursor}
        {focus}
        progress={player.t}
        onseek={(cursor) => player.seek(cursor, true)}
      />
      <div bind:clientHeight={detailsPx}>
        <EventDetails events={replay.events} {focus} {code} />
        <ServerStates servers={player.state} {states} event={replay.events[player.cursor - 1]} />
      </div>
    {/snippet}
  </Figure>
</div>

<style>
  .replay :global(.figure) {
    margin-block: var(--space-3) 0;
  }
</style>
