<script lang="ts">
// A line for each server: what it has saved, and what it has won or applied since it last started.
// The latter is struck through when a crash erases it.
import type { ClusterEvent } from '../sim/events.ts';
import { type Servers, type ServerView, savedFields } from './frames.ts';
import NodeBadge from './NodeBadge.svelte';

interface Props {
  servers: Servers;
  /** Every state of the replay. Each line reserves the space of its longest text. */
  states: readonly Servers[];
  event: ClusterEvent | undefined;
}
let { servers, states, event }: Props = $props();

const usesSaves = $derived(states.flat().some(({ saved }) => saved !== undefined));
const hasState = $derived(usesSaves || states.flat().some((server) => volatileText(server)));
const longest = $derived(
  (states[0] ?? []).map((_, index) =>
    states
      .map((state) => state[index] as ServerView)
      .reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a)),
  ),
);

function volatileText({ term, applied }: ServerView): string {
  const won = term === undefined ? [] : [`won term ${term}`];
  return [...won, ...(applied === undefined ? [] : [`applied index ${applied}`])].join(', ');
}

function sizeOf(server: ServerView): number {
  return savedFields(server).reduce(
    (sum, { text }) => sum + text.length,
    volatileText(server).length,
  );
}
</script>

{#snippet text(server: ServerView)}
  {@const isSaving = event?.type === 'save' && event.node === server.id}
  {#if usesSaves}
    <span class="concept" data-concept="durable">saved</span>
    {#each savedFields(server) as field, index (index)}
      {' '}<code class:changed={isSaving && field.isChanged}>{field.text}</code>
    {:else}
      <code>nothing</code>
    {/each}
  {/if}
  {#if volatileText(server)}
    <span class="concept volatile" data-concept={server.isUp ? 'volatile' : 'lost'}>
      {volatileText(server)}
    </span>
  {/if}
{/snippet}

{#if hasState}
  <ul aria-label="Servers">
    {#each servers as server, index (server.id)}
      <li>
        <NodeBadge id={server.id} servers={servers.map((one) => ({ ...one, term: undefined }))} />
        <span class="state">
          {#if !server.isUp}<span class="sr-only">down,</span>{/if}
          {@render text(server)}
        </span>
        <span class="state reserved" aria-hidden="true">
          {@render text(longest[index] ?? server)}
        </span>
      </li>
    {/each}
  </ul>
{/if}

<style>
ul {
  display: grid;
  gap: 2px;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

li {
  display: grid;
  grid-template-columns: 2.1rem minmax(0, 1fr);
  align-items: center;
}

.state {
  grid-area: 1 / 2;
  overflow-wrap: anywhere;
}

.reserved {
  visibility: hidden;
}

.state code {
  margin-inline-start: var(--space-2);
  font: 1em var(--font-mono);
  color: var(--ink);
}

.state .changed {
  background: var(--accent-wash);
  outline: 1px solid var(--c-current);
}

.volatile {
  margin-inline-start: var(--space-2);
}

.volatile[data-concept='lost'] {
  text-decoration: line-through;
}
</style>
