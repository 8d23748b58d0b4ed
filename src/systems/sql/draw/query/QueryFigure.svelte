<script lang="ts">
// Figure: a query at work. Its tables are on the left, its operators in the middle, and its result
// on the right, or below in a narrow figure.

import { travel } from '../../../../kit/draw/travel.svelte.ts';
import Figure from '../../../../kit/ui/Figure.svelte';
import { type Costs, costsOf, type QueryState } from '../../query/projection.ts';
import { QUERIES, type QueryName } from '../../query/queries.ts';
import type { QueryScenario } from '../../query/scenario.ts';
import Statement from '../Statement.svelte';
import Operator from './Operator.svelte';
import Result from './Result.svelte';
import SourceTable from './SourceTable.svelte';

interface Props {
  scenario: QueryScenario;
  question: string;
  storyPresses: number;
  /** The cost that the figure compares, and a short name for each query. */
  tally?: { title: string; cost: keyof Costs; names: Partial<Record<QueryName, string>> };
}
let { scenario, question, storyPresses, tally }: Props = $props();

const CLAUSES = {
  scan: /FROM orders/,
  filter: /WHERE total > \d+/,
  limit: /LIMIT \d+/,
  sort: /ORDER BY \w+ DESC/,
  group: /GROUP BY \w+/,
  join: /JOIN .* = \w+/,
};

function countOf(now: QueryState, query: QueryName, cost: keyof Costs): number | undefined {
  const isRunning = query === now.query && now.reads.orders.length > 0;
  return (isRunning ? costsOf(now) : now.finished[query])?.[cost];
}
</script>

<Figure {scenario} {question} {storyPresses} offersCode>
  {#snippet stage(player)}
    <!-- The first event supplies the operators, which the drawing needs at every position. -->
    {const now = $derived(player.cursor > 0 ? player.state : player.stateAt(1))}
    {const { text, joinMethod } = $derived(QUERIES[now.query])}
    <div
      class={['query', { joins: joinMethod, chained: now.operators.length > 1 }]}
      {@attach now.move && travel(() => player.leg?.progress, now.move)}
    >
      <div class="text" data-part="text">
        <Statement {text} highlight={now.active && CLAUSES[now.active].exec(text)?.[0]} />
      </div>
      <div class="tables">
        <div class="orders"><SourceTable name="orders" {now} /></div>
        {#if joinMethod}<SourceTable name="customers" {now} />{/if}
      </div>
      <div class="operators">
        {#each now.operators as operator (operator.kind)}
          <div><Operator {operator} {now} /></div>
        {/each}
      </div>
      <div class="output">
        <Result {now} />
        {#if tally}
          <dl data-part="tally">
            <dt class="ui-soft">{tally.title}</dt>
            {#each Object.entries(tally.names) as [query, name] (query)}
              <dd>{name} <b>{countOf(now, query as QueryName, tally.cost) ?? '–'}</b></dd>
            {/each}
          </dl>
        {/if}
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.query {
  --line-height: 1.1875rem;
  --channel: 0.875rem;
  --arrow-top: 2.375rem;
  --height: 15.5rem;
  display: grid;
  grid-template:
    'text text' auto
    'tables operators' var(--height)
    'output output' auto / 8rem minmax(0, 1fr);
  gap: var(--space-1) var(--channel);
  font-size: var(--text-min);
  line-height: 1.25;
}

.joins {
  --height: 17rem;
  --line-height: 0.9375rem;
}

.text {
  grid-area: text;
}

.tables,
.operators {
  position: relative;
  display: flex;
  flex-direction: column;
  gap: var(--space-1);
}

.operators {
  gap: 0.75rem;
}

.output {
  position: relative;
  display: grid;
  grid-area: output;
  gap: var(--space-1);
  align-content: start;
}

/* Arrows lead from the tables to the first operator, and from the operators to the result. */
.tables::after,
.output::before {
  position: absolute;
  top: var(--arrow-top);
  left: 100%;
  width: var(--channel);
  height: 10px;
  content: '';
  background: var(--line-strong);
  clip-path: polygon(
    0 4px,
    calc(100% - 7px) 4px,
    calc(100% - 7px) 0,
    100% 50%,
    calc(100% - 7px) 100%,
    calc(100% - 7px) 6px,
    0 6px
  );
}

.output::before {
  display: none;
  left: calc(-1 * var(--channel));
}

.orders,
.operators > div {
  position: relative;
}

.operators > div + div::before {
  position: absolute;
  top: calc(-0.75rem + 2px);
  left: 1.5rem;
  width: 14px;
  height: 8px;
  content: '';
  background: var(--line-strong);
  clip-path: polygon(0 0, 100% 0, 50% 100%);
}

.joins .orders::after,
.chained .operators > :first-child::after {
  position: absolute;
  inset: calc(var(--arrow-top) + 5px) auto -1rem 100%;
  width: calc(var(--channel) / 2 - 1px);
  content: '';
  border: solid var(--line-strong);
  border-width: 0 2px 2px 0;
}

.chained .operators > :first-child::after {
  display: none;
  bottom: calc(-0.75rem - var(--arrow-top));
}

dl,
dd {
  display: flex;
  gap: 0 var(--space-2);
  align-items: baseline;
  justify-content: space-between;
}

dd b {
  min-width: 2ch;
  font-family: var(--font-mono);
}

@container figure (width >= 30rem) {
  .query {
    --line-height: 1.5rem;
    --channel: clamp(1.125rem, 4cqw, 2.5rem);
    --text-ui: var(--text-label);
    --height: clamp(17rem, var(--stage-room, 100rem) - 3.5rem, 21rem);
    grid-template:
      'text text text' auto
      'tables operators output' var(--height) / minmax(8.5rem, 5fr) minmax(0, 8fr) minmax(
        8.25rem,
        4fr
      );
    row-gap: var(--space-2);
    max-width: 50rem;
    margin-inline: auto;
    font-size: var(--text-label);
  }

  .joins {
    --line-height: calc((var(--height) - 5.75rem) / 12);
  }

  .output::before,
  .chained .operators > :first-child::after {
    display: block;
  }

  /* The line from the second operator meets this arrow halfway. */
  .chained .output::before {
    left: calc(var(--channel) / -2 - 3px);
    width: calc(var(--channel) / 2 + 3px);
  }

  .output {
    align-content: space-between;
  }

  dl {
    display: grid;
    grid-template-columns: 1fr;
  }

  dd b {
    text-align: end;
  }
}
</style>
