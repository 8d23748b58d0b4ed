<script lang="ts">
// A timeline of Raft terms, newest on the right, showing leaders and split votes.
//
//     <TermTape terms={player.state.terms} nodes={player.state.nodes} />
import { majority } from '../../../kit/engine.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { NodeView } from '../projection/node.ts';
import { isSplit, type TermView } from '../projection/terms.ts';

interface Props {
  terms: readonly TermView[];
  /** The nodes, used to find those that currently claim leadership. */
  nodes: readonly NodeView[];
  /** Number of recent terms to show. A phone shows the last four. */
  shown?: number;
}
let { terms, nodes, shown = 8 }: Props = $props();

const tape = $derived(terms.slice(-shown));
const isLast = (term: TermView) => term === terms.at(-1);
const votesFor = ({ votes }: TermView, candidate: number) =>
  votes.filter(([, whom]) => whom === candidate).length;

/** Gives the winner's votes, or else each candidate's: `3 votes`, `2 votes each`, `2 + 1 votes`. */
function tally(term: TermView): string {
  const shown = term.leader ? [...term.rivals, term.leader] : term.candidates;
  const counts = shown.map((id) => votesFor(term, id));
  if (new Set(counts).size > 1) return `${counts.join(' + ')} votes`;
  return `${plural(counts[0] ?? 0, 'vote')}${shown.length > 1 ? ' each' : ''}`;
}

function outcome(term: TermView): string {
  const leads = (id: number) =>
    nodes.some((one) => one.id === id && one.role === 'leader' && one.term === term.term);
  if (term.rivals.length > 0)
    return [...term.rivals, term.leader].every(leads) ? 'both lead' : 'both led';
  if (term.leader) return leads(term.leader) ? 'leads' : 'led';
  const couldElect = term.votes.length >= majority(nodes.length);
  if (couldElect && isSplit(term, isLast(term))) return 'split vote';
  if (term.candidates.length === 0) return 'no election';
  return isLast(term) ? 'no winner yet' : 'no winner';
}
</script>

<ol class={['tape', { short: shown <= 4 }]} aria-label="Terms">
  {#each tape as term (term.term)}
    <li data-node={term.leader || undefined} data-led={term.leader ? '' : undefined}>
      <span class="number ui-small">term {term.term}</span>
      <span class="who ui-row">
        {#each term.leader ? [...term.rivals, term.leader] : term.candidates as id (id)}
          <span class="node" data-node={id}>{letterOf(id)}</span>
        {/each}
      </span>
      <span class="outcome">{outcome(term)}</span>
      {#if term.candidates.length > 0}
        <span class="votes ui-small">{tally(term)}</span>
      {/if}
    </li>
  {:else}
    <li><span class="number ui-small">no term yet</span></li>
  {/each}
</ol>

<style>
.tape {
  position: relative;
  display: flex;
  gap: 2px;
  overflow: hidden;
  font-size: var(--text-label);
}

li {
  flex: 0 1 8.5rem;
  display: grid;
  align-content: start;
  gap: 0.15rem;
  min-width: 0;
  min-height: 6.1rem;
  padding: 0.35rem 0.5rem;
  background: var(--band);
  border-block-start: 4px dashed var(--r-candidate);
}

li[data-led] {
  border-block-start: 4px solid var(--tone);
}

.number,
.votes {
  font-family: var(--font-mono);
}

.who {
  gap: 0.15rem;
  min-height: 1.3rem;
}

.outcome {
  line-height: 1.2;
}

@container figure (width < 40rem) {
  li:nth-last-child(n + 5) {
    display: none;
  }

  /* Four terms share the width, and their text must not wrap. */
  li {
    min-height: 6.8rem;
    padding-inline: 0.3rem;
  }

  .outcome {
    font-size: var(--text-min);
    letter-spacing: -0.02em;
    white-space: nowrap;
  }
}

/* In the margin, a sheet (beside.css) or the Raft lab, a short tape has one row for each term. */
:global(:is([data-beside]:not([data-code], [data-full-screen]), [data-sheet], [data-compact-terms]))
  .short {
  flex-direction: column;
  height: calc(4 * 1.5rem);

  li {
    flex: 0 0 calc(1.5rem - 2px);
    display: flex;
    gap: 0.35rem;
    align-items: center;
    min-height: 0;
    padding: 0 0.3rem;
    border-block-start: 0;
    white-space: nowrap;
  }

  .who {
    flex-wrap: nowrap;
    gap: 1px;
  }

  .votes {
    display: none;
  }
}
</style>
