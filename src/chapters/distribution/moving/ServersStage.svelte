<script lang="ts">
// The stage of the opening rebalancing figure: the machines of the live cluster, each with its load
// and its ranges. Every key has a bar for its share of the requests.
import Machine from '../../../kit/draw/Server.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import { PER_SECOND, PRODUCT_KEYS } from './load.ts';
import { choicesIn, keyRates, keysIn } from './rebalance.ts';
import { lastReport, type MovingScenario, requestRates } from './scenario.ts';

let { player }: { player: PlayerOf<MovingScenario> } = $props();

/** A server with more than this share of the requests is drawn as hot. */
const HOT_SHARE = 0.6;

const now = $derived(player.state);
const rates = $derived(requestRates({ seconds: [lastReport(now)] }));
const heat = $derived(keyRates(now.load));
const hottest = $derived(Math.max(...heat, 1));
// A press during playback takes effect after the current action, so it must fit the final state.
const buttons = $derived(choicesIn(player.playing ? player.stateAt(player.length) : now));
</script>

<div class="servers" style:--keys={PRODUCT_KEYS.length}>
  {#each STORAGE as node, i (node)}
    {@const rate = rates[i] ?? 0}
    {@const isHot = rate > HOT_SHARE * PER_SECOND}
    <div class="server">
      <Machine {node} warning={isHot ? 'hot' : undefined}>
        <p class="load" class:hot={isHot}><b>{rate}</b> requests/s</p>
        {#if !now.ranges.some((range) => range.node === node)}<p class="idle">idle</p>{/if}
      </Machine>
    </div>
  {/each}
  {#each now.ranges.filter((range) => keysIn(range).length > 0) as range (range.start)}
    {@const keys = keysIn(range)}
    <div
      class="slot"
      data-moves
      style:--column={STORAGE.indexOf(range.node)}
      style:--row={PRODUCT_KEYS.indexOf(keys[0] ?? '')}
    >
      <ul aria-label="A range on S{STORAGE.indexOf(range.node) + 1}">
        {#each keys as key (key)}
          <li>
            {key}<i style:transform="scaleX({(heat[PRODUCT_KEYS.indexOf(key)] ?? 0) / hottest})"
            ></i>
          </li>
        {/each}
      </ul>
    </div>
  {/each}
</div>
<p class="note">Each box is a range of keys. A longer bar means more requests for that key.</p>
<Actions {player} {buttons} />

<style>
.servers {
  --machine-text: var(--text-ui);
  --motion-step: calc(var(--motion-quick) * 4);
  --pitch: 1.5rem;
  --head: 5.1rem;
  position: relative;
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  max-width: 46rem;
  height: calc(var(--head) + var(--keys) * var(--pitch) + 0.4rem);
  margin: var(--space-2) auto 0;
}

.server {
  padding-inline: 3%;
}

p {
  margin: 0;
  font-size: var(--text-label);
  text-align: center;
  color: var(--ink-soft);
}

.load b {
  display: block;
  font-size: 1.9rem;
  line-height: 1.05;
  color: var(--ink);
}

.hot b {
  color: var(--wrong);
}

.idle {
  margin-block-start: 5rem;
  font-size: var(--text-ui);
}

.slot {
  position: absolute;
  top: calc(var(--head) + var(--row) * var(--pitch));
  box-sizing: border-box;
  width: calc(100% / 3);
  padding-inline: 2.4%;
  transform: translateX(calc(var(--column) * 100%));
}

ul {
  display: grid;
  margin: 0;
  padding: 0 0.3rem;
  background: var(--c-durable-wash);
  border: var(--stroke) solid var(--c-durable);
  border-radius: var(--radius);
}

li {
  display: grid;
  grid-template-columns: 1.8rem minmax(0, 1fr);
  align-items: center;
  height: var(--pitch);
  margin: 0;
  font-size: var(--text-label);
  line-height: 1;
}

/* Leaves a gap between adjacent ranges. */
li:first-child {
  margin-block-start: -4px;
}

li:last-child {
  margin-block-end: -3px;
}

i {
  height: 0.65rem;
  background: var(--accent);
  transform-origin: left;
}

.note {
  margin-block-start: var(--space-2);
  line-height: 1.25;
}
</style>
