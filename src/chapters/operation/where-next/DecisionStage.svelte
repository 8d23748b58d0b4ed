<script lang="ts">
// The stage of the design decisions figure: the database that is closest to the reader's choices,
// the choices themselves, and a ranking of all the databases.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import DecisionGrid from './DecisionGrid.svelte';
import { closest, DECISIONS, nearest, PRODUCTS } from './products.ts';
import { type decisions, isComplete } from './scenario.ts';

let { player }: { player: PlayerOf<typeof decisions> } = $props();

const now = $derived(player.state);
const ranking = $derived(isComplete(now.choices) ? nearest(now.choices) : []);
const best = $derived(isComplete(now.choices) ? closest(now.choices) : undefined);
</script>

<p class="closest" data-part="closest">
  {#if best}
    {best.differs.length === 0 ? 'You have designed' : 'Your design is closest to'}
    <b>{best.product.name}</b>
  {:else}
    Make all seven decisions.
  {/if}
</p>
<div class="both">
  <DecisionGrid
    choices={now.choices}
    onchoose={(decision, option) => player.act({ do: 'decide', decision, option })}
  />
  <ul aria-label="Matching choices of each database" style:--count={PRODUCTS.length + 1}>
    {#each ranking as { product, differs }, rank (product.name)}
      {@const matches = DECISIONS.length - differs.length}
      <li
        data-moves
        data-closest={product === best?.product ? '' : undefined}
        style:transform="translateY({rank * 100}%)"
      >
        {product.name}
        <span class="matches" role="img" aria-label="{matches} of {DECISIONS.length}">
          {#each DECISIONS as { id }, index (id)}<i data-same={index < matches ? '' : undefined}
            ></i>{/each}
        </span>
      </li>
    {/each}
  </ul>
</div>

<style>
.closest {
  width: fit-content;
  height: 2rem;
  margin-bottom: var(--space-2);
}

b {
  font-size: 1.25rem;
  color: var(--accent);
}

.both {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 13.5rem;
  gap: var(--space-8);
}

ul {
  position: relative;
}

ul::before {
  position: absolute;
  inset: auto 0 100% auto;
  font-size: var(--text-label);
  color: var(--ink-soft);
  content: 'matching choices' / '';
}

li {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  align-items: center;
  justify-content: space-between;
  height: calc(100% / var(--count));
}

li[data-closest] {
  --match: var(--accent);
  font-weight: 700;
}

.matches {
  display: flex;
  gap: 2px;
}

i {
  width: 11px;
  height: 11px;
  border: 1px solid var(--match, var(--line-strong));
}

i[data-same] {
  background: var(--match, var(--line-strong));
}

@container figure (width < 44rem) {
  .both {
    display: block;
  }

  ul {
    display: none;
  }
}
</style>
