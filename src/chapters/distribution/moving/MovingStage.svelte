<script lang="ts">
// The heat map view of the rebalancing figures: each server's load, the heat map, and the key whose
// range the buttons split or move.
import { rangeAt } from '../../../kit/worlds/database/key-line.ts';
import HeatMap from './HeatMap.svelte';
import Loads from './Loads.svelte';
import type { MovingState } from './scenario.ts';

interface Props {
  state: MovingState;
  keys: readonly string[];
  chosen: string;
  onchoose: (key: string) => void;
  /** The target maximum of requests per second on any server. */
  limit?: number;
}
let { state, keys, chosen, onchoose, limit }: Props = $props();

const uid = $props.id();
const range = $derived(rangeAt(state.seconds.at(-1) ?? [], chosen));
</script>

<div class="ui-stack">
  <Loads {state} {limit} />
  <HeatMap {keys} seconds={state.seconds} {chosen} {onchoose} />
  <div class="ui-field">
    <label for="{uid}-key">The range of</label>
    <select class="control control-mono" id="{uid}-key" bind:value={() => chosen, onchoose}>
      {#each keys as key (key)}<option>{key}</option>{/each}
    </select>
    <span class="ui-note">
      {#if !range?.perSecond}has no requests.
      {:else if range.middle}is best split before <code>{range.middle}</code>.
      {:else}has one hot key.{/if}
    </span>
  </div>
</div>
