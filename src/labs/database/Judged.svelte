<script lang="ts">
// Shows recent transactions, and the serializability checker's verdict on the whole history. The
// checker runs only while playback is paused.

import ClientHistory from '../../kit/draw/ClientHistory.svelte';
import Stamp from '../../kit/draw/Stamp.svelte';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import { barsOf, judge } from './judged.ts';

let { player }: { player: PlayerOf<DatabaseScenario> } = $props();

const WINDOW_TICKS = 200_000;

const judged = $derived(player.playing ? undefined : judge(player.entries.slice(0, player.cursor)));
const isRight = $derived(judged?.verdict === 'strictly serializable' && !judged.lie);
const word = $derived(judged ? (judged.lie ? 'incorrect result' : judged.verdict) : 'running');
</script>

<Stamp verdict={judged ? (isRight ? 'right' : 'wrong') : 'open'} {word} />
<ClientHistory picture={barsOf(player.state, player.nowTicks, WINDOW_TICKS)} />
<p>
  {#if !judged}
    Pause the simulation to check the history.
  {:else if judged.lie}
    {judged.lie}.
  {:else if judged.anomaly}
    {judged.anomaly.name}: {judged.anomaly.reasons.join('; ')}.
  {:else}
    All {judged.count} transactions fit a serial order that is consistent with their start and end times.
  {/if}
</p>

<style>
p {
  min-height: 3em;
  margin-block-start: var(--space-2);
}
</style>
