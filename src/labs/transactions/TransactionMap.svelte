<script lang="ts">
// The lab's drawing, `--store-height` tall: the two clients above the timeline of the cluster.
import type { Snippet } from 'svelte';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import ClientCard from './ClientCard.svelte';
import { CLIENTS, type Client } from './operations.ts';
import type { transactionLab } from './scenario.ts';
import Timeline from './Timeline.svelte';

interface Props {
  player: PlayerOf<typeof transactionLab>;
  onkey?: (key: string) => void;
  onclient?: (client: Client) => void;
  /** Makes the servers buttons. The first coordinator stands for all three. */
  onserver?: (node: number) => void;
  /** Follows the timeline. */
  children?: Snippet;
}
let { player, onkey, onclient, onserver, children }: Props = $props();
</script>

<div class={['transaction-map', { moving: player.isMoving }]}>
  <div class="clients ui-equal">
    {#each CLIENTS as client (client)}<ClientCard
        lab={player.state}
        {client}
        onclick={() => onclient?.(client)}
      />{/each}
  </div>
  <Timeline lab={player.state} {onkey} {onserver} />
  {@render children?.()}
</div>

<style>
.transaction-map {
  --bar: 1.25rem;
  --lane: 1rem;
  --card-lines: 2;
  --server-width: 9rem;
  --entry-width: 6rem;
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  gap: 2px;
  height: var(--store-height);
  font-size: 0.875rem;
  line-height: 1.2;
}

.clients {
  gap: var(--space-2);
}

.transaction-map :global(.operation-number) {
  display: inline-block;
  min-width: 1lh;
  padding-inline: 2px;
  background: var(--client);
  border-radius: 1lh;
  font: 700 var(--text-min) / 1.1 var(--font-ui);
  text-align: center;
  color: var(--on-solid);
}

/* A shadow shows that there is more below. At the end, the first layer covers it. */
.transaction-map :global(.scrolls) {
  overflow: auto;
  scrollbar-width: thin;
  background:
    linear-gradient(var(--surface) 0 0) bottom / 100% 1rem no-repeat local,
    linear-gradient(transparent, var(--line-strong)) bottom / 100% 0.6rem no-repeat;
}

/* An entry arrives from its client, and a version from the log. */
.moving :global([data-moves]) {
  @starting-style {
    transform: translateY(-3.5rem);
  }
}

@media (height >= 46rem) {
  .transaction-map {
    --lane: 1.15rem;
  }
}

@container figure (width < 40rem) {
  .transaction-map {
    --bar: 1.05rem;
    --lane: 0.9rem;
    --card-lines: 3;
    --server-width: 7rem;
    --entry-width: 3.85rem;
    font-size: var(--text-min);
  }
}
</style>
