<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { staleStatistics } from './scenario.ts';

await prepare(staleStatistics);
</script>

<script lang="ts">
// Figure: the planner chooses an index by the entries that it expects, and the query pays for the
// entries that the index holds.
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/text/format.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import Entries from './Entries.svelte';
import { partway, routesOf } from './flights.ts';
import { CONDITIONS, INDEXES, QUERY } from './world.ts';

const PHASES = [
  ['before', 'At first'],
  ['stale', 'After the import'],
  ['analyzed', 'After ANALYZE'],
] as const;
</script>

<Figure scenario={staleStatistics} question="Which index is chosen?" storyPresses={3}>
  {#snippet stage({ state: now, leg, entry })}
    {const before = $derived(leg?.before)}
    {const state = $derived(leg ? partway(leg.before, now, leg.progress) : now)}
    {const routes = $derived(before && entry ? routesOf(entry.event, before, now) : [])}
    <div class="ui-stack" style:--gap="var(--space-1)">
      <Statement text={QUERY} />
      {#each INDEXES as index (index)}
        <div class="index">
          <Table name="Index {index}" note={CONDITIONS[index]}>
            <div class="sides ui-equal">
              <Entries kind="estimated" {index} {state} {now} />
              <Entries kind="actual" {index} {state} {now} />
            </div>
          </Table>
          {#if state.scan?.index === index}<b class="chosen">Chosen</b>{/if}
        </div>
      {/each}
      <div class="sides ui-equal">
        <p class="ui-panel ui-note" style:padding-block="1px" data-part="planner">
          <b>Planner</b>
          {state.scan ? INDEXES.map((one) => grouped(now.estimated[one])).join(' vs. ') : ''}
        </p>
        <Table name="Table" part="table" />
      </div>
      <div class="costs ui-equal">
        {#each PHASES as [phase, label] (phase)}
          {const keys = $derived(state.costs[phase])}
          <p data-part={phase}>
            <span class="ui-note">{label}</span>
            <b class={{ 'ui-bad': phase === 'stale' && keys }}>
              {keys ? `${grouped(keys)} ${keys > 1 ? 'keys' : 'key'} read` : '–'}
            </b>
          </p>
        {/each}
      </div>
      {#each routes as [kind, from, to], nth (`${nth} ${from} ${to}`)}
        {const start = $derived((0.4 * nth) / routes.length)}
        {const span = $derived([start, routes.length > 1 ? start + 0.4 : 0.8])}
        <i class="{kind} ui-center" {@attach travel(() => leg?.progress, { from, to, span })}>
          {#if leg && leg.progress > start && leg.progress < span[1]!}<i></i>{/if}
        </i>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.index {
  position: relative;
}

.chosen {
  position: absolute;
  inset: 0 0 auto auto;
  padding: 2px var(--space-2);
  background: var(--c-current);
  color: var(--on-solid);
  font-size: var(--text-label);
}

.sides {
  gap: var(--space-3);
}

i > i {
  padding: 3px;
  border: 1px solid var(--ink-soft);
}

.actual > i {
  background: var(--c-durable);
}

.read > i {
  background: var(--c-current);
}

.costs p {
  display: grid;
  line-height: 1.2;
  text-align: center;
}
</style>
