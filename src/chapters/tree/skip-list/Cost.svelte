<script lang="ts" module>
// The search cost figure, for skip lists too large to draw. It shows the number of nodes on each
// level and the comparisons that a search makes there.
import { prepare } from '../../../kit/play/history.ts';
import { cost, oddsText } from './cost-scenario.ts';

await prepare(cost);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import { COST_LEVELS, SEARCHES } from './cost.ts';

const rows = Array.from({ length: COST_LEVELS }, (_, i) => COST_LEVELS - 1 - i);
const DOTS_MAX = 24;
const total = (counts: readonly number[]) => counts.reduce((sum, count) => sum + count, 0);
</script>

<Figure
  scenario={cost}
  question="Where does a search in a large list spend its steps?"
  stageLabel="Levels"
  stageHeight="28rem"
  source={false}
>
  {#snippet stage(player)}
    {@const now = player.state}
    <p class="name">
      {#if now.keys > 0}{now.keys.toLocaleString('en')} keys, {oddsText(now.odds)}, height {now
          .levels.length}{:else}No list yet{/if}
    </p>
    <table>
      <thead>
        <tr>
          <th scope="col">level</th><th scope="col">nodes</th><th scope="col">
            compared by the search{now.key === undefined ? '' : ` for ${now.key}`}
          </th>
        </tr>
      </thead>
      <tbody>
        {#each rows as level (level)}
          {@const compared = now.compared[level] ?? 0}
          <tr data-empty={now.levels[level] === undefined ? '' : undefined}>
            <td>{level}</td>
            <td>{now.levels[level]?.toLocaleString('en') ?? ''}</td>
            <td>
              {#if compared > 0}<span class="dots" aria-hidden="true">
                  {#each { length: Math.min(compared, DOTS_MAX) }, dot (dot)}<i
                    ></i>{/each}{compared > DOTS_MAX ? '…' : ''}
                </span>
                {compared}{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="sum">
      {#if now.searches > 0}
        This search: <strong>{total(now.compared)}</strong>. Average over {now.searches} of {SEARCHES}
        searches:
        <strong>{(now.sum / now.searches).toFixed(1)}</strong>.
      {:else}No search yet.{/if}
    </p>
  {/snippet}
</Figure>

<style>
p {
  margin: 0;
}

.name {
  font-weight: 600;
}

table {
  width: 100%;
  margin: var(--space-2) 0;
  border-collapse: collapse;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-variant-numeric: tabular-nums;
}

th {
  font-family: var(--font-ui);
  font-weight: 400;
  text-align: left;
  color: var(--ink-soft);
}

th,
td {
  height: 1.55rem;
  padding: 0 var(--space-2);
}

th:nth-child(-n + 2),
td:nth-child(-n + 2) {
  width: 3.5rem;
  text-align: right;
}

tbody tr:nth-child(odd) {
  background: var(--band);
}

tr[data-empty] {
  color: var(--ink-soft);
}

.dots {
  display: inline-flex;
  flex-wrap: wrap;
  gap: 3px;
  align-items: center;
  vertical-align: middle;
}

i {
  width: 7px;
  height: 7px;
  background: var(--c-current);
  border-radius: 50%;
}

@container figure (width < 34rem) {
  .dots {
    gap: 1px;
  }

  i {
    width: 4px;
    height: 4px;
  }
}
</style>
