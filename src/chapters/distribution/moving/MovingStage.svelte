<script lang="ts">
// The stage of the rebalancing figure: each server's load, the heat map, and the controls for
// splitting and moving a range.
import { letterOf } from '../../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rangeAt } from '../../../kit/worlds/database/key-line.ts';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import HeatMap from './HeatMap.svelte';
import { PER_SECOND } from './load.ts';
import { type MovingScenario, requestRates } from './scenario.ts';

interface Props {
  player: PlayerOf<MovingScenario>;
  keys: readonly string[];
  /** The target maximum of requests per second on any server. */
  limit?: number;
}
let { player, keys, limit }: Props = $props();

const uid = $props.id();
let wanted = $state('eel');

const now = $derived(player.state);
const busy = $derived(requestRates(now));
const range = $derived(rangeAt(now.seconds.at(-1) ?? [], wanted));
const isStart = $derived(range?.start === wanted || wanted === keys[0]);
const others = $derived(STORAGE.filter((node) => node !== range?.node));
</script>

<dl>
  {#each STORAGE as node, i (node)}
    <div data-over={limit !== undefined && (busy[i] ?? 0) > limit ? '' : undefined}>
      <dt>{letterOf(node)}</dt>
      <dd>
        <span class="bar" style:width="{((busy[i] ?? 0) / PER_SECOND) * 100}%"></span>
        {#if limit !== undefined}<span class="limit" style:left="{(limit / PER_SECOND) * 100}%"
          ></span>{/if}
      </dd>
      <dd class="number">{busy[i]}/s</dd>
    </div>
  {/each}
</dl>

<HeatMap {keys} seconds={now.seconds} chosen={wanted} onchoose={(key) => (wanted = key)} />

<div class="hands">
  <label for="{uid}-key">The range of</label>
  <select class="control control-mono" id="{uid}-key" bind:value={wanted}>
    {#each keys as key (key)}<option>{key}</option>{/each}
  </select>
  <button
    class="action"
    type="button"
    disabled={isStart}
    title={isStart ? 'A range already starts at this key.' : undefined}
    onclick={() => player.act({ do: 'split', key: wanted })}
  >
    Split before {wanted}
  </button>
  {#each others as node (node)}
    <button
      class="action"
      type="button"
      onclick={() => player.act({ do: 'move', key: wanted, to: node })}
    >
      Move to {letterOf(node)}
    </button>
  {/each}
</div>
<p>
  {#if !range?.perSecond}
    This range has no requests.
  {:else if range.middle}
    Its server suggests splitting this range before <code>{range.middle}</code>.
  {:else}
    All requests to this range are for one key.
  {/if}
</p>

<style>
dl {
  display: grid;
  gap: 2px;
  margin: 0 0 var(--space-3);
}

dl div {
  display: grid;
  grid-template-columns: 2rem minmax(0, 1fr) 3.25rem;
  align-items: center;
}

dt,
.number {
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

dd {
  position: relative;
  margin: 0;
}

.number {
  font-weight: 600;
  text-align: end;
}

.bar {
  display: block;
  height: 0.9rem;
  background: var(--s-replicated);
}

[data-over] .bar {
  background: var(--c-corrupt);
}

.limit {
  position: absolute;
  inset-block: -2px;
  border-inline-start: 2px dashed var(--ink);
}

.hands {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  margin-block-start: var(--space-3);
}

p {
  min-height: 1.6rem;
  margin: var(--space-2) 0 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>
