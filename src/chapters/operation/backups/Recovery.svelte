<script lang="ts">
// Draws the latest statement, the replicas, the archive and the restored copy, from top to bottom.
import Cells from '../../../kit/draw/Cells.svelte';
import type { Cell } from '../../../kit/draw/cell.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Server from '../../../kit/draw/Server.svelte';
import ServerRow from '../../../kit/draw/ServerRow.svelte';
import { plural } from '../../../kit/ui/format.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import Archive from './Archive.svelte';
import { SERVERS } from './cluster.ts';
import type { Order } from './days.ts';
import type { ShopPlayer } from './scenario.ts';
import { placedIds, statusIn } from './view.ts';

/** With `hasStatus`, one replica stands for the cluster, to leave room for each order's status. */
let { player, hasStatus = false }: { player: ShopPlayer; hasStatus?: boolean } = $props();

const { statement, replicas, log, copy, mistake } = $derived(player.state);

function cellsOf(orders: readonly Order[]): Cell[] {
  return placedIds(player.state).map((id) => ({
    key: `order-${id}`,
    label: id,
    detail: hasStatus ? statusIn(orders, id) : undefined,
    concept: statusIn(orders, id) ? 'durable' : 'lost',
  }));
}
</script>

<div class="recovery ui-stack ui-narrow" class:detailed={hasStatus}>
  {#if !hasStatus}
    <div class="sent" data-part="statement">
      <Statement label={statement?.[0]} text={statement?.[1] ?? ' '} />
    </div>
  {/if}
  <ServerRow label="Replicas">
    {#each hasStatus ? SERVERS.slice(0, 1) : SERVERS as node, index (node)}
      {@const orders = replicas[index] ?? []}
      <Server
        {node}
        label={plural(orders.length, 'order')}
        part="replica"
        {...hasStatus && { name: 'Cluster' }}
      >
        <div class="orders"><Cells label="Orders" cells={cellsOf(orders)} /></div>
      </Server>
    {/each}
  </ServerRow>
  <Archive {player} mistake={hasStatus ? undefined : mistake} />
  <Medium
    kind="disk"
    name="Restored copy"
    part="copy"
    note={copy
      ? `as of ${log[copy.until]?.time}: ${plural(copy.orders.length, 'order')}`
      : 'none yet'}
  >
    <div class="copy">
      {#if copy}<Cells label="Restored orders" cells={cellsOf(copy.orders)} />{/if}
    </div>
  </Medium>
</div>

<style>
.recovery {
  --cell: 2.25rem;
  --rows: 2;
}

.recovery :global(.ui-cell) {
  min-width: var(--cell);
  min-height: var(--cell);
  font-size: var(--text-label);
}

.sent :global(.text) {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.orders {
  min-height: calc(var(--rows) * (var(--cell) + 3px));
}

.copy {
  min-height: var(--cell);
}

@container figure (width < 40rem) {
  .recovery {
    --cell: 1.75rem;
    --rows: 3;
  }
}

.recovery.detailed {
  --cell: 2.625rem;
  --rows: 1;
}
</style>
