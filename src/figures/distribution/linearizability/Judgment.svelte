<script lang="ts">
// What clients saw up to this moment, and what a checker says of it.
import type { Recorded, WorldEvent } from '../../../../engine/index.ts';
import ClientHistory from '../../../marks/ClientHistory.svelte';
import CaptionText from '../../../player/CaptionText.svelte';
import { judge } from './judged.ts';
import VerdictStamp from './VerdictStamp.svelte';
import { verdictCaption } from './verdict.ts';

interface Props {
  entries: readonly Recorded<WorldEvent>[];
  /** Names of the clients, from top to bottom. */
  lanes: readonly string[];
  fromTicks: number;
  /** At least so much of the time is drawn. */
  toTicks: number;
}
let { entries, lanes, fromTicks, toTicks }: Props = $props();

const judged = $derived(judge(entries));
const picture = $derived.by(() => {
  const { bars, lanes: named, toTicks: lastTicks } = judged.picture;
  // A client has another name after a call that nobody answered; its lane is the same.
  const laneOf = (lane: number) => lanes.findIndex((name) => named[lane]?.startsWith(name));
  return {
    lanes,
    bars: bars.map((bar) => ({ ...bar, lane: laneOf(bar.lane) })),
    fromTicks,
    toTicks: Math.max(toTicks, lastTicks),
  };
});
</script>

<div class="judgment">
  <VerdictStamp verdict={judged.operations.length > 0 ? judged.verdict : undefined} />
  <ClientHistory {picture} />
  <p><CaptionText caption={verdictCaption(judged.verdict, judged.operations)} /></p>
</div>

<style>
  .judgment {
    min-width: 0;
  }

  p {
    min-height: 4.2em;
    margin: var(--space-2) 0 0;
    font-size: var(--text-ui);
  }
</style>
