<script lang="ts">
// Figure: the IDs that a table has, and the one that its sequence returns next.
import Figure from '../../../kit/ui/Figure.svelte';
import { ID_MAX, type SequenceState, sequence } from './sequence-scenario.ts';

const IDS = Array.from({ length: ID_MAX }, (_, i) => i + 1);

function conceptOf(id: number, { ids, next, duplicate }: SequenceState): string | undefined {
  if (id === duplicate) return 'corrupt';
  if (ids.includes(id)) return 'durable';
  return id < next ? 'lost' : undefined;
}
</script>

<Figure
  scenario={sequence}
  question="Which ID does the next row get?"
  storyPresses={4}
  stageHeight="7rem"
  hasCode={false}
>
  {#snippet stage({ state })}
    <div
      class="ids"
      style:--count={ID_MAX}
      role="img"
      aria-label="The table has the IDs {state.ids.join(', ')}. The sequence is at {state.next}."
    >
      <p class="ui-note">IDs in the table</p>
      {#each IDS as id (id)}
        {const concept = $derived(conceptOf(id, state))}
        <div
          class={['id ui-center ui-mono', { shape: concept }]}
          data-concept={concept}
          data-part="id-{id}"
        >
          <b>{id}</b>
        </div>
      {/each}
      <div
        class="next"
        data-part="next"
        data-moves
        style:transform="translateX({(state.next - 1) * 100}%)"
      >
        <span>▲</span><b>next</b>
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.ids {
  display: grid;
  grid-template-columns: repeat(var(--count), minmax(0, 1fr));
  row-gap: var(--space-2);
  width: min(100%, 36rem);
  margin-inline: auto;
}

p {
  grid-column: 1 / -1;
}

.id {
  height: 2.5rem;
  margin-inline: 1px;
}

.id:not(.shape) {
  border: 1px solid var(--line);
  color: var(--ink-soft);
}

.next {
  display: flex;
  flex-direction: column;
  align-items: center;
  line-height: 1.2;
  color: var(--c-current);
}
</style>
