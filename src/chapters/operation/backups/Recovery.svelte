<script lang="ts">
// Draws the latest statement, the replicas, the archive and the restored copy, from top to bottom.
import type { Snippet } from 'svelte';
import { foldLabels } from '../../../kit/draw/fold-labels.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { plural } from '../../../kit/text/format.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import Archive from './Archive.svelte';
import { SERVERS } from './cluster.ts';
import type { Order } from './days.ts';
import type { ShopPlayer } from './scenario.ts';
import { tripsBetween } from './trips.ts';
import { placedIds, statusIn } from './view.ts';

/** The exercise draws the copy's orders as `choices`, and shows one replica with each status. */
let { player, choices }: { player: ShopPlayer; choices?: Snippet } = $props();

const { statement, replicas, log, copy, mistake } = $derived(player.state);
const countOf = ({ length }: readonly Order[]) =>
  choices ? plural(length, 'order') : `${length} of ${placedIds(player.state).length} orders`;
const before = $derived(player.leg?.before);
const trips = $derived(before ? tripsBetween(before, player.state) : []);
const classOf = (name: string) => ({ flight: trips.some(({ part }) => part === name) });
const shown = $derived((before ?? player.state).copy);
const note = $derived(
  shown ? `as of ${log[shown.until]?.time}: ${countOf(shown.orders)}` : copy ? '' : 'none yet',
);
</script>

{#snippet cards(orders: readonly Order[], label: string, holder: number | string)}
  <div class="ui-cells" role="group" aria-label={label}>
    {#each placedIds(player.state) as id (id)}
      {const status = $derived(statusIn(orders, id))}
      <Card
        entry={{
          key: `#${id}`,
          ...(choices && status && { value: status }),
          record: status ? 'durable' : 'lost',
        }}
        part="{holder}-{id}"
        class={classOf(`${holder}-${id}`)}
      />
    {/each}
  </div>
{/snippet}

<div
  class={['recovery ui-stack ui-narrow', { detailed: choices }]}
  {@attach travel(() => player.leg?.progress, trips)}
  {@attach foldLabels(() => player.leg)}
>
  {#if !choices}
    <div class="sent" data-part="statement">
      <Statement label={statement?.[0]} text={statement?.[1] ?? ' '} />
    </div>
  {/if}
  <div class="replicas ui-equal" role="group" aria-label="Replicas">
    {#each choices ? SERVERS.slice(0, 1) : SERVERS as node, index (node)}
      {const orders = $derived(replicas[index] ?? [])}
      {const label = $derived(plural((before?.replicas[index] ?? orders).length, 'order'))}
      <Server {node} {label} part="replica" {...choices && { name: 'Cluster' }}>
        <div class="orders">{@render cards(orders, 'Orders', index)}</div>
        {#if !choices && mistake === log.length && orders.length > 0}
          <b class={['delete ui-label', classOf(`${index}-delete`)]} data-part="{index}-delete">
            DELETE
          </b>
        {/if}
      </Server>
    {/each}
  </div>
  <Archive {player} mistake={choices ? undefined : mistake} />
  <Medium kind="disk" name="Restored copy" part="copy" {note}>
    <div class="copy ui-cells">
      {#if choices}
        {@render choices()}
      {:else if copy}
        {@render cards(copy.orders, 'Restored orders', 'copy')}
      {/if}
    </div>
  </Medium>
</div>

<style>
.recovery {
  --width: 2rem;
  --height: 1.4rem;
  --rows: 2;
}

.recovery :global(.entry-card.entry-card) {
  width: var(--width);
  height: var(--height);
  padding: 0;
}

.sent :global(.text) {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.replicas {
  gap: var(--space-2);
}

.orders {
  min-height: calc(var(--rows) * (var(--height) + 3px) + 5px);
  padding: 4px;
}

.delete {
  inset: auto 4px 4px auto;
  padding: 3px var(--space-1);
  background: var(--c-corrupt);
  color: var(--on-solid);
}

/* A card that is folded into a dot. */
.recovery :global([data-folded]) {
  --m: var(--edge, var(--c-corrupt));
  clip-path: circle(4px);
}

.copy {
  min-height: var(--height);
}

@container figure (width < 40rem) {
  .recovery {
    --width: 1.8rem;
    --rows: 3;
  }
}

.recovery.detailed {
  --width: 2.8rem;
  --height: var(--target);
  --rows: 1;
}
</style>
