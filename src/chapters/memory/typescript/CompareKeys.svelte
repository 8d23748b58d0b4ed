<script lang="ts">
// Figure: the engine's `compareBytes` runs next to a port in another language.
import Cells from '../../../kit/draw/Cells.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import { COMPARE, COMPARE_PORTS } from './compare-ports.ts';
import { comparingKeys, keysOf, linesOf } from './compare-scenario.ts';
import LanguageRow from './LanguageRow.svelte';
import Listings from './Listings.svelte';
import { chosenPort } from './language.svelte.ts';

const cellsOf = (key: string, current: number | undefined) =>
  [...key].map((letter, at) => ({
    key: `byte-${at}`,
    label: letter,
    detail: String(letter.charCodeAt(0)),
    concept: at === current ? ('current' as const) : undefined,
  }));
</script>

<Figure
  scenario={comparingKeys}
  question="How does the same code look in your language?"
  source={false}
>
  {#snippet stage({ state })}
    <div class="keys">
      {#each keysOf(state.pair) as key, index (index)}
        <b class="ui-mono">{'ab'[index]} =</b>
        <Cells label={key} cells={cellsOf(key, state.at)} />
      {/each}
    </div>
    <Listings
      engine={COMPARE}
      port={chosenPort(COMPARE_PORTS)}
      current={linesOf(state)}
      input={state.pair}
      result={state.result}
    />
  {/snippet}
  {#snippet controls()}<LanguageRow />{/snippet}
</Figure>

<style>
.keys {
  display: grid;
  grid-template-columns: auto 15.5rem;
  gap: 6px var(--space-2);
  place-content: center;
  align-items: center;
}

.keys :global(li) {
  width: 2.75rem;
  height: 2.25rem;
}

.keys :global(li b) {
  font-size: 1rem;
  line-height: 1;
}
</style>
