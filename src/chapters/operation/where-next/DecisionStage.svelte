<script lang="ts">
// The stage of the design decisions figure: the database that is closest to the reader's choices,
// the choices themselves, and a ranking of all the databases.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import DecisionGrid from './DecisionGrid.svelte';
import { DECISIONS, FERRIS, nearest, PRODUCTS } from './products.ts';
import { type decisions, isWhole } from './scenario.ts';

let { player }: { player: PlayerOf<typeof decisions> } = $props();

const now = $derived(player.state);
const ranking = $derived(isWhole(now.choices) ? nearest(now.choices) : []);
/** FerrisDB counts only as an exact match, because it is close to any small change. */
const closest = $derived(
  ranking.find(({ product, differs }) => product !== FERRIS || differs.length === 0),
);
</script>

<p class="closest">
  {#if closest}
    {@const { product, differs } = closest}
    <span>
      {differs.length === 0 ? 'You have designed' : 'Your design is closest to'}
      <b>{product.name}</b>
    </span>
    <small>
      {differs.length === 0
        ? 'All seven choices match.'
        : `It differs in ${differs.map(({ name }) => name).join(', ')}.`}
    </small>
  {:else}
    <span>Make all seven decisions.</span>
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
        data-closest={product === closest?.product ? '' : undefined}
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
  min-height: 3.25rem;
  margin: 0 0 var(--space-1);
  line-height: 1.25;
}

b {
  font-size: 1.4rem;
  color: var(--accent);
}

small {
  display: block;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.both {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 13.5rem;
  gap: var(--space-8);
}

ul {
  position: relative;
  margin: 0;
  padding: 0;
  list-style: none;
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
  margin: 0;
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
