<script lang="ts" module>
// The shop figure, in which the reader cuts the power to a store at any moment.
import { prepare } from '../../../../kit/play/history.ts';
import { shop } from './scenario.ts';

await prepare(shop);
</script>

<script lang="ts">
import Laptop from '../../../../kit/draw/Laptop.svelte';
import { Player } from '../../../../kit/play/player.svelte.ts';
import Figure from '../../../../kit/ui/Figure.svelte';
import ShopServer from './ShopServer.svelte';
import Power from './Power.svelte';
import { ORDERS } from './world.ts';

/** The text and color of a customer's screen for each status of the request. */
const SCREENS = {
  waiting: { stage: 'waiting' },
  confirmed: { stage: 'confirmed', tone: 'success' },
  none: { stage: 'no reply', tone: 'trouble' },
} as const;

const player = new Player(shop);
const isOff = $derived(player.state.isOff);
const cannotOrder = $derived(player.buttons[0]?.unavailable);
</script>

<Figure
  {player}
  question="Pull the plug at any moment. What is lost?"
  stopsAtEvents
  storyPresses={2}
  actions="none"
>
  {#snippet stage({ state })}
    <div class="scene">
      <Power {isOff} onpress={() => player.act({ do: isOff ? 'restart' : 'cut' })} />
      <ShopServer {state} />
      <!-- `part` names a laptop, so that a step in story.ts can highlight it. -->
      <ol aria-label="Customers">
        {#each ORDERS as item, index (item)}
          {@const order = state.orders[index]}
          <li class:idle={!order} aria-hidden={!order}>
            <Laptop
              name={order ? item : '\u00a0'}
              call={order ? `Order ${order.number}` : ''}
              part="customer-{index + 1}"
              {...order ? SCREENS[order.response] : { stage: '' }}
            />
          </li>
        {/each}
      </ol>
    </div>
  {/snippet}
  {#snippet controls()}
    <button
      class="action"
      type="button"
      disabled={cannotOrder !== undefined}
      title={cannotOrder}
      onclick={() => player.act({ do: 'order' })}
    >
      Send an order
    </button>
  {/snippet}
</Figure>

<style>
.scene {
  display: grid;
  grid-template: 'customers machine power' 19rem / 15rem minmax(0, 1fr) 10.5rem;
}

ol {
  display: grid;
  grid-area: customers;
  grid-template: repeat(4, 1fr) / 1fr 1fr;
  gap: var(--space-3) var(--space-2);
  margin-inline-end: var(--space-6);
}

.idle {
  opacity: 0.25;
}

@container figure (width < 52rem) {
  .scene {
    grid-template: 'customers power' 3.5rem 'customers machine' 16.5rem / 13rem minmax(0, 1fr);
    gap: var(--space-3);
  }

  ol {
    --machine-text: var(--text-min);
    gap: var(--space-2) var(--space-1);
    margin: 0;
  }
}

/* The plug comes first, so that it is on the first screen of a phone. */
@container figure (width < 36rem) {
  .scene {
    grid-template: 'power' 3.5rem 'machine' 16.5rem 'customers' 7rem / minmax(0, 1fr);
  }

  ol {
    grid-template: 1fr 1fr / repeat(4, minmax(0, 1fr));
  }
}
</style>
