<script lang="ts">
// The heat map view of the rebalancing figures: each server's load, the heat map, and the key whose
// range the buttons split or move.
import SelectField from '../../../kit/ui/SelectField.svelte';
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

const range = $derived(rangeAt(state.seconds.at(-1) ?? [], chosen));
</script>

<div class="ui-stack">
  <Loads {state} {limit} />
  <HeatMap {keys} seconds={state.seconds} {chosen} {onchoose} />
  <div class="ui-row">
    <SelectField label="The range of" options={keys} value={chosen} {onchoose} />
    <span class="ui-note">
      {#if !range?.perSecond}has no requests.
      {:else if range.middle}is best split before <code>{range.middle}</code>.
      {:else}has one hot key.{/if}
    </span>
  </div>
</div>
