<script lang="ts" module>
// Figure: an index is built in batches while the reader updates rows and cuts the power. The open
// batch's entries are dashed, and a line marks the saved position.
import { prepare } from '../../../kit/play/history.ts';
import { indexBuild } from './build-scenario.ts';

await prepare(indexBuild);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import IndexedTable from '../../../systems/sql/draw/IndexedTable.svelte';
import { tableOf, updateOf } from './build-lists.ts';
import { during } from './build-motion.ts';
import { SHOP } from './build-world.ts';
import Writer from './Writer.svelte';

const STATES = [
  ['absent', 'not in the schema'],
  ['write-only', 'writers update it'],
  ['readable', 'queries use it'],
] as const;
</script>

<Figure scenario={indexBuild} question="Can a write corrupt a new index?" storyPresses={4}>
  {#snippet stage({ state, entry, leg })}
    {const { now, index, flight, sent = 1 } = $derived(during(state, entry?.event, leg))}
    {const update = $derived(updateOf(state))}
    <div class="stage ui-stack ui-narrow">
      <ol aria-label="State of the index">
        {#each STATES as [state, meaning], place (state)}
          {const isCurrent = $derived(state === now.state)}
          <li
            class="ui-note"
            aria-current={isCurrent ? 'step' : undefined}
            data-part={isCurrent ? 'state' : undefined}
          >
            <b>{state}</b>
            {#if state === update?.stateRead}
              <span
                class={['read', { 'ui-bad': update.isStale }]}
                style:--span={STATES.length - place}
              >
                {update.isStale ? 'writer’s stale read' : 'writer’s read'}
              </span>
            {:else}<span>{meaning}</span>{/if}
          </li>
        {/each}
      </ol>
      <IndexedTable --absent-width="23" table={tableOf(now)} indexes={[index]}>
        {#if now.position !== undefined}
          <span class="position" style:top={cssPercent(now.position, SHOP.orders)}>
            <b>saved position</b>
          </span>
        {/if}
        {#if flight}
          <b class="flight ui-mono" style:--x={flight.x} style:top={cssPercent(flight.y)}>
            {flight.total}
          </b>
        {/if}
      </IndexedTable>
      <Writer {update} {sent} />
    </div>
  {/snippet}
</Figure>

<style>
.stage {
  --gap: var(--space-3) var(--space-1);
  --writer-width: clamp(4.75rem, 20cqw, 8rem);
  --list-height: 13.25rem;
  grid-template-columns: minmax(0, 1fr) var(--writer-width);
  max-width: 38rem;
}

/* An outline must not cover the text of the next row. */
.stage :global([role='row'][data-focus]) {
  outline-width: 2px;
  outline-offset: -2px;
}

ol {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-1);
}

li {
  display: grid;
  padding-inline-start: 2px;
  border-block-start: 4px solid var(--line);
  line-height: 1.25;
}

li[aria-current] {
  border-color: var(--ink);
  color: var(--ink);
}

.read {
  position: relative;
  font-weight: 600;
  white-space: nowrap;
}

/* A cable runs from the state that the writer read, under the later states, to the writer. */
.read::before,
.read::after {
  --end: calc(var(--span) * 100% - var(--writer-width) / 2);
  position: absolute;
  height: 0.45rem;
  content: '';
  border-inline-start: 2px solid;
}

.read::before {
  inset: 100% calc(100% - var(--end)) auto 1rem;
  border-block-end: 2px solid;
}

.read::after {
  top: calc(100% + 0.45rem - 2px);
  left: var(--end);
}

/* The index's totals are 1.6 widths of the table away. */
.flight {
  position: absolute;
  left: calc(var(--x) * -160% - var(--between) / 2 - 5px);
  z-index: 3;
  background: var(--ink);
  color: var(--surface);
  translate: -50% -50%;
}

.position {
  position: absolute;
  inset-inline: 0;
  z-index: 2;
  border-block-start: 3px solid var(--c-durable);
  translate: 0 -1px;
}

.position > b {
  position: absolute;
  right: 0;
  padding-inline: var(--space-1);
  background: var(--c-durable);
  font-size: var(--text-min);
  line-height: 1;
  color: var(--on-solid);
  translate: 0 -60%;
}
</style>
