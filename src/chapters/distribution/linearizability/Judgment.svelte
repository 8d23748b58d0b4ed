<script lang="ts">
// The client history up to the current event, with the linearizability checker's verdict.

import ClientHistory from '../../../kit/draw/ClientHistory.svelte';
import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import CaptionText from '../../../kit/ui/CaptionText.svelte';
import { judge } from './judged.ts';
import VerdictStamp from './VerdictStamp.svelte';
import { verdictCaption } from './verdict.ts';

interface Props {
  entries: readonly Recorded<WorldEvent>[];
  /** Client names, from top to bottom. */
  lanes: readonly string[];
  fromTicks: number;
  /** The time axis extends at least this far. */
  toTicks: number;
}
let { entries, lanes, fromTicks, toTicks }: Props = $props();

const judged = $derived(judge(entries));
const picture = $derived.by(() => {
  const { bars, lanes: named, toTicks: lastTicks } = judged.picture;
  // A client gets a new name after a call without a response, but keeps its lane.
  const laneOf = (lane: number) => lanes.findIndex((name) => named[lane]?.startsWith(name));
  return {
    lanes,
    bars: bars.map((bar) => ({ ...bar, lane: laneOf(bar.lane) })),
    fromTicks,
    toTicks: Math.max(toTicks, lastTicks),
  };
});
</script>

<div>
  <VerdictStamp verdict={judged.operations.length > 0 ? judged.verdict : undefined} />
  <ClientHistory {picture} />
  <p><CaptionText caption={verdictCaption(judged.verdict, judged.operations)} /></p>
</div>

<style>
p {
  min-height: 4.2em;
  margin-block-start: var(--space-2);
}
</style>
