<script lang="ts">
// Exercise: list, in order, the memtables and tables that a get checks. The figure then plays the
// engine's lookup.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import MemtableStage from './MemtableStage.svelte';
import {
  allPlaces,
  askedFor,
  asking,
  checkOrders,
  firstMistake,
  type Orders,
  probeOrder,
  SOUGHT,
} from './probe.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const player = new Player(probeOrder);
const places = allPlaces();
let orders: Orders = $state.raw({});

function name(key: string, place: string): void {
  const named = orders[key] ?? [];
  const next = named.includes(place) ? named.filter((one) => one !== place) : [...named, place];
  orders = { ...orders, [key]: next };
}

/** Plays the engine's lookup of the first key with a wrong answer, or else of the last key. */
function show(): void {
  if (SOUGHT.some((key) => (orders[key] ?? []).length === 0)) return;
  player.replace(asking(firstMistake(orders) ?? (SOUGHT.at(-1) as string)), 'the engine');
  player.seek(player.entries.findLastIndex(({ event }) => event.type === 'client.get') + 1);
  player.play();
}
</script>

{#snippet solution()}
  {#each SOUGHT as key (key)}
    <p>
      <code>{key}</code>: {askedFor(key)
        .map(({ place }) => place)
        .join(', then ')}.
    </p>
  {/each}
{/snippet}

<Exercise
  id="memtable/probe-order"
  {label}
  title="Predict the lookup order"
  check={checkOrders}
  hints={[
    'A get checks the newest source first: the active memtable, the frozen memtable, and then the level 0 tables in descending order.',
    'A get skips a table if the key is outside the table’s key range.',
    'A get stops at a value, a tombstone, or a range delete that covers the key.',
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <Figure
      scenario={probeOrder}
      {player}
      question="Which sources does a get check, and in what order?"
      stageLabel="Lanes"
      stageHeight="28rem"
      actions="none"
    >
      {#snippet stage()}<MemtableStage {player} open={false} />{/snippet}
    </Figure>
    <form
      onsubmit={(event) => {
        event.preventDefault();
        judge(orders);
        show();
      }}
    >
      {#each SOUGHT as key (key)}
        <fieldset>
          <legend>get <code>{key}</code></legend>
          {#each places as place (place)}
            {@const turn = (orders[key] ?? []).indexOf(place) + 1}
            <button
              class="place"
              type="button"
              aria-pressed={turn > 0}
              aria-label="{place} for {key}{turn > 0 ? `, selected as number ${turn}` : ''}"
              onclick={() => {
                name(key, place);
                changed();
              }}
            >
              <span class="turn">{turn > 0 ? turn : ''}</span>{place}
            </button>
          {/each}
        </fieldset>
      {/each}
      <button class="action" type="submit">Check the order</button>
    </form>
  {/snippet}
</Exercise>

<style>
form {
  display: grid;
  gap: var(--space-3);
  justify-items: start;
  margin-top: var(--space-4);
}

fieldset {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  padding: 0 0 var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.place {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--target);
  padding: 0 var(--space-3) 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink);
  cursor: pointer;
}

.place[aria-pressed='true'] {
  border-color: var(--ink);
  font-weight: 600;
}

.turn {
  display: grid;
  place-items: center;
  width: 1.4rem;
  height: 1.4rem;
  border: 2px dotted var(--line-strong);
  border-radius: 50%;
  font-weight: 700;
}

.place[aria-pressed='true'] .turn {
  border: 2px solid var(--c-current);
  color: var(--c-current);
}
</style>
