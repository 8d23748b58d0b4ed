<script lang="ts" module>
// Figure: seven design decisions, and the databases that match the reader's choices.
import { prepare } from '../../../kit/play/history.ts';
import { decisions, isComplete } from './scenario.ts';

await prepare(decisions);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import { plural } from '../../../kit/text/format.ts';
import DecisionGrid from './DecisionGrid.svelte';
import { closest } from './products.ts';
</script>

<Figure
  scenario={decisions}
  question="Change one decision. Which database is closest now?"
  stageHeight="24rem"
  hasCode={false}
>
  {#snippet stage(player)}
    {const { choices } = $derived(player.state)}
    <p data-part="closest">
      {#if isComplete(choices)}
        {const { product, differs } = $derived(closest(choices))}
        {differs.length === 0
          ? 'You have designed'
          : `${plural(differs.length, 'more change')} would give`}
        <b>{product.name}</b>
      {:else}
        Make all seven decisions.
      {/if}
    </p>
    <DecisionGrid
      {choices}
      onchoose={(decision, option) => player.act({ do: 'decide', decision, option })}
    />
  {/snippet}
</Figure>

<style>
p {
  width: fit-content;
  height: 2rem;
  margin-bottom: var(--space-2);
  padding-inline: 2px;
}

b {
  font-size: 1.25rem;
  color: var(--ink);
}
</style>
