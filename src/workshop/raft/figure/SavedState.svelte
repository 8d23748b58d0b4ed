<script lang="ts">
// The saved state of a server. The space of its longest state is reserved, so nothing moves.
import { type SavedField, type ServerView, savedFields } from './frames.ts';

interface Props {
  server: ServerView;
  /** This server in every state of the replay. */
  history: readonly ServerView[];
  isSaving: boolean;
}
let { server, history, isSaving }: Props = $props();

/** If the log is drawn, a saved list needs only its length. */
const itemsMax = $derived(history.some(({ variables }) => variables.log) ? 0 : 3);
const sizeOf = (fields: SavedField[]): number => fields.map(({ text }) => text).join().length;
const longest = $derived(
  [...new Set(history)]
    .map((one) => savedFields(one, itemsMax))
    .reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a)),
);
</script>

{#snippet line(fields: SavedField[])}
  <span class="concept" data-concept="durable">saved</span>
  {#each fields as field, index (index)}
    {index > 0 ? ', ' : ''}<span class={{ changed: isSaving && field.isChanged }}>
      {field.text}
    </span>
  {:else}
    nothing
  {/each}
{/snippet}

<div>
  <p class="ui-break">{@render line(savedFields(server, itemsMax))}</p>
  <p class="ui-break" style:visibility="hidden">{@render line(longest)}</p>
</div>

<style>
div {
  display: grid;
}

p {
  grid-area: 1 / 1;
  line-height: 1.3;
}

.changed {
  background: var(--c-current-wash);
  outline: 1px solid var(--c-current);
  color: var(--ink);
}
</style>
