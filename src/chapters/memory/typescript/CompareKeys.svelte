<script lang="ts">
// Figure: the engine's `compareBytes` runs next to a port in another language.
import Cells from '../../../kit/draw/Cells.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Listings from './Listings.svelte';
import type { Port } from './listing.ts';
import { COMPARE, PORTS } from './ports.ts';
import { comparingKeys, keysOf, linesOf } from './scenario.ts';

let language = $state('Python');

const cellsOf = (key: string, current: number | undefined) =>
  [...key].map((letter, at) => ({
    key: `byte-${at}`,
    label: letter,
    detail: String(letter.charCodeAt(0)),
    concept: at === current ? ('current' as const) : undefined,
  }));
</script>

<Figure scenario={comparingKeys} question="How does the same code look in your language?">
  {#snippet stage(player)}
    {const { state } = $derived(player)}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (a button does the same) -->
    <div class="keys ui-center" onclick={() => player.act({ do: 'compare', pair: state.pair })}>
      {#each keysOf(state.pair) as key, index (index)}
        <b class="ui-mono">{'ab'[index]} =</b>
        <Cells label={key} cells={cellsOf(key, state.at)} />
      {/each}
    </div>
    <Listings
      engine={COMPARE}
      port={PORTS.find(({ name }) => name === language) as Port}
      current={linesOf(state)}
      input={state.pair}
      result={state.result}
    />
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Language"
      options={PORTS.map(({ name }) => [name, name] as const)}
      value={language}
      onchoose={(name) => (language = name)}
    />
  {/snippet}
</Figure>

<style>
.keys {
  grid-template-columns: auto 15.5rem;
  gap: 6px var(--space-2);
  align-items: center;
}

.keys :global(li) {
  width: 2.75rem;
  height: 2.25rem;
  cursor: pointer;
}

.keys :global(li b) {
  font-size: 1rem;
  line-height: 1;
}
</style>
