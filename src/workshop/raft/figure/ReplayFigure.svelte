<script lang="ts">
// A figure that steps through a failed run of the reader's cluster. It opens at the end, where the
// whole run is drawn and the line at which the servers diverged is marked.
import { onMount, tick } from 'svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import type { Replay } from '../judge/replay.ts';
import Diagram from './Diagram.svelte';
import EventDetails from './EventDetails.svelte';
import ServerLogs from './ServerLogs.svelte';
import Stage from './Stage.svelte';
import { focusOf, scenarioOf } from './scenario.ts';

interface Props {
  replay: Replay;
  /** The code that was run. */
  code: string;
  /** Called with the line that caused the current event. */
  onselectline: (line: number | undefined) => void;
}
let { replay, code, onselectline }: Props = $props();

// svelte-ignore state_referenced_locally (another replay is another figure)
const player = new Player(scenarioOf(replay));
const states = Array.from({ length: player.length + 1 }, (_, cursor) => player.stateAt(cursor));
const focus = $derived(focusOf(replay, player.cursor));
/** Like the line and the message, the servers are shown as of the highlighted event. */
const servers = $derived((focus >= 0 && states[focus + 1]) || player.state);

let place: HTMLElement;
let widthPx = $state(0);
let heightPx = $state(0);
/** The height of everything except the diagram. */
let otherPartsPx = $state(0);
/** The height with the verdict, which is reserved so that a shorter caption moves no controls. */
let endHeightPx = $state(0);
const isEnd = $derived(player.cursor === player.length);

// Measure while the caption shows the verdict, so that the diagram keeps its height during playback.
$effect(() => {
  void [widthPx, heightPx];
  const diagramPx = place.querySelector<HTMLElement>('.diagram-area')?.offsetHeight;
  if (!diagramPx || !isEnd) return;
  endHeightPx = place.offsetHeight;
  // Rounding must not resize the diagram, which would cause another measurement.
  const restPx = endHeightPx - diagramPx;
  if (Math.abs(restPx - otherPartsPx) > 1) otherPartsPx = restPx;
});

$effect(() => onselectline(replay.events[focus]?.line));
onMount(() => {
  void tick().then(() => place?.scrollIntoView({ block: 'nearest' }));
  return () => onselectline(undefined);
});
</script>

<div
  class="replay"
  style:--other-parts-height="{otherPartsPx}px"
  style:min-height={isEnd ? undefined : `${endHeightPx}px`}
  bind:clientWidth={widthPx}
  bind:clientHeight={heightPx}
  bind:this={place}
>
  <Figure
    {player}
    question="Where does it go wrong?"
    stageLabel="Messages"
    actions="none"
    isRecording
  >
    {#snippet stage()}
      <Stage>
        {#snippet diagram()}
          <Diagram
            {replay}
            {servers}
            cursor={player.cursor}
            {focus}
            progress={player.t}
            onseek={(cursor) => player.seek(cursor, true)}
          />
        {/snippet}
        <ServerLogs
          moment={focus < 0 ? undefined : 'at the highlighted event'}
          {servers}
          {states}
          event={replay.events[focus]}
        />
        <EventDetails events={replay.events} {focus} {code} />
      </Stage>
    {/snippet}
  </Figure>
</div>

<style>
/* The diagram takes the height that the window has left after the figure's other parts. */
.replay {
  --page-height: calc(100svh - var(--sl-nav-height) - 2px);
  --diagram-height: max(14rem, var(--view-height, var(--page-height)) - var(--other-parts-height));
  scroll-margin-top: -1.5rem;
}

/* In an exercise, the failed case just above already serves as a title. */
:global(.exercise) .replay :global(.figure:not([data-full-screen]) .figure-head) {
  display: none;
}

.replay :global(.figure) {
  margin-block: var(--space-3) 0;
}
</style>
