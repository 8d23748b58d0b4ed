<script lang="ts">
// The table of the reader's servers, with the saved states that a replay needs and a legend.
import type { ClusterEvent } from '../sim/events.ts';
import type { Servers, ServerView } from './frames.ts';
import LogMatrix from './LogMatrix.svelte';
import { indexesOf, logTableOf, statusLines } from './log-table.ts';
import SavedState from './SavedState.svelte';

interface Props {
  servers: Servers;
  /** Every state of the replay, for which the rows reserve their space. */
  states: readonly Servers[];
  event: ClusterEvent | undefined;
  /** Says when the servers had this state. */
  moment?: string | undefined;
}
let { servers, states, event, moment }: Props = $props();

/** Longer logs show only their terms, so that more of their entries are in view. */
const WIDE_COLUMNS_MAX = 4;

const all = $derived(states.flat());
const indexes = $derived(indexesOf(states));
const isDense = $derived(
  indexes.length > WIDE_COLUMNS_MAX &&
    all.some(({ variables }) => variables.log?.[0]?.term !== undefined),
);
/** Saved state matters only after a crash, unless it is the only view of the logs. */
const showsSaved = $derived(
  all.some(({ saved }) => saved !== undefined) &&
    (all.some(({ hasCrashed }) => hasCrashed) || !all.some(({ variables }) => variables.log)),
);
const hasStatus = $derived(all.some((one) => one.isUp && statusLines(one).some(Boolean)));
</script>

{#snippet saved(id: number)}
  <SavedState
    server={servers[id - 1] as ServerView}
    history={all.filter((server) => server.id === id)}
    isSaving={event?.type === 'save' && event.node === id}
  />
{/snippet}

{#if hasStatus || showsSaved || indexes.length > 0}
  <div class="ui-note">
    <LogMatrix
      table={logTableOf(servers, indexes, isDense)}
      corner={moment}
      below={showsSaved ? saved : undefined}
    />
    {#if indexes.length > 0}
      <p class="ui-row" aria-hidden="true">
        <span class="concept" data-concept="committed">committed</span>
        <s class="ui-bad">just deleted</s>
        {#if indexes.length > 3}<span>
            {isDense ? 'terms of entries' : 'entries'}
            {indexes[0]} to {indexes.at(-1)}
          </span>{/if}
      </p>
    {/if}
  </div>
{/if}

<style>
div {
  font-size: var(--text-min);
  line-height: 1.05;
}
</style>
