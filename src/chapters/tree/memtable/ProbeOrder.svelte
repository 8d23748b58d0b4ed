<script lang="ts">
// Exercise: list, in order, the memtables and tables that a get checks. The figure then plays the
// engine's lookup.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import FlushStage from './FlushStage.svelte';
import {
  actionsToGet,
  allPlaces,
  askedFor,
  checkOrders,
  firstMistake,
  type Orders,
  probeOrder,
  SOUGHT,
} from './probe-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const player = new Player(probeOrder);
const places = allPlaces();
let orders: Orders = $state.raw({});
/** A phone shows one key's row at a time, so that the row fits beside the drawing. */
let shownKey = $state(SOUGHT[0]!);

function toggle(key: string, place: string): void {
  const named = orders[key] ?? [];
  const next = named.includes(place) ? named.filter((one) => one !== place) : [...named, place];
  orders = { ...orders, [key]: next };
}

/** Plays the engine's lookup of the first key with a wrong answer, or else of the last key. */
function show(): void {
  const unanswered = SOUGHT.find((key) => !orders[key]?.length);
  shownKey = unanswered ?? firstMistake(orders) ?? SOUGHT.at(-1)!;
  if (unanswered) player.notify(`Select the lookup order of ${unanswered} too, and check again.`);
  else player.actInstead(actionsToGet(shownKey));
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
    'A get checks the newest source first: the active memtable, the frozen memtable, and then the tables, starting with the highest number.',
    'A get skips a table if the key is outside the table’s key range.',
    'A get stops at a value, a tombstone, or a range delete that covers the key.',
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <Figure
      {player}
      question="Which sources does a get check, and in what order?"
      stageHeight="22.5rem"
    >
      {#snippet stage()}<FlushStage scene={player} hasLogs={false} />{/snippet}
    </Figure>
    <form
      class="ui-stack not-content"
      onsubmit={(event) => {
        event.preventDefault();
        judge(orders);
        show();
      }}
    >
      <div class="keys ui-text">
        <RadioRow
          label="get"
          options={SOUGHT.map((key) => [key, key] as const)}
          value={shownKey}
          onchoose={(key) => (shownKey = key)}
        />
      </div>
      {#each SOUGHT as key (key)}
        <fieldset class={{ shown: key === shownKey }}>
          <legend class="ui-note">get <code>{key}</code></legend>
          {#each places as place (place)}
            {const turn = $derived((orders[key] ?? []).indexOf(place) + 1)}
            <button
              class="action"
              type="button"
              aria-pressed={turn > 0}
              aria-label="{place} for {key}{turn > 0 ? `, selected as number ${turn}` : ''}"
              onclick={() => {
                toggle(key, place);
                changed();
              }}
            >
              <span class="turn">{turn > 0 ? turn : ''}</span>{place}
            </button>
          {/each}
        </fieldset>
      {/each}
      <p><button class="action" type="submit">Check the order</button></p>
    </form>
  {/snippet}
</Exercise>

<style>
fieldset {
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
}

fieldset .action {
  flex: auto;
  flex-direction: column;
  gap: 0;
  padding: 2px;
  font-size: var(--text-label);
  white-space: nowrap;
}

.turn {
  width: 1.3rem;
  height: 1.3rem;
  border: 2px dotted var(--line-strong);
  border-radius: 50%;
  line-height: 1.05rem;
}

[aria-pressed='true'] .turn {
  border: 2px solid var(--ink);
}

.keys {
  display: none;
}

@media (width < 40rem) {
  /* Keeps the answers on the screen while the reader looks at the drawing. */
  form {
    position: sticky;
    bottom: 0;
    z-index: 2;
    padding-block: var(--space-1);
    background: var(--surface);
  }

  .keys {
    display: block;
  }

  legend,
  fieldset:not(.shown) {
    display: none;
  }
}
</style>
