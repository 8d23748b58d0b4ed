<script lang="ts">
// The results of one suite: a small table per workload, with a zero-based bar for each store.
import type { SuiteResult } from '../../../bench/measure.ts';
import { bars } from './views.ts';

const { suite }: { suite: SuiteResult } = $props();
</script>

<div class="speeds not-content">
  {#each suite.workloads as workload (workload.name)}
    <table>
      <caption>
        <code>{workload.name}</code>
        {workload.doc}{workload.unit === 'ops/s' ? '' : ' (lower is better)'}
      </caption>
      <tbody>
        {#each bars(workload) as { store, isOurs, isBest, text, share, note } (store)}
          <tr data-ours={isOurs} data-best={isBest}>
            <th scope="row">
              {store}{#if isBest}<span class="sr-only">, the best of the others</span>{/if}
            </th>
            <td>
              <span class="bar" style:--share={share} aria-hidden="true"></span>
              <span class="value">{text}</span>
              {#if note}<small>{note}</small>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/each}
</div>

<style>
.speeds {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr));
  gap: var(--space-6);
  max-width: var(--figure-full);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  line-height: 1.3;
}

table {
  align-self: start;
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}

caption {
  padding-bottom: var(--space-2);
  color: var(--ink-soft);
  font-size: var(--text-label);
  text-align: start;
}

caption code {
  display: block;
  font-family: var(--font-mono);
  font-size: var(--text-ui);
  font-weight: 600;
  color: var(--ink);
}

:is(th, td) {
  padding: var(--space-1) 0;
  border-top: 1px solid var(--line);
  text-align: start;
  vertical-align: top;
}

th {
  width: 9rem;
  padding-inline-end: var(--space-2);
  font-weight: 400;
}

[data-ours='true'] :is(th, .value) {
  font-weight: 700;
}

[data-best='true'] :is(th, .value) {
  font-weight: 600;
}

.bar {
  display: block;
  width: max(2px, calc(100% * var(--share)));
  height: 0.55em;
  margin-top: 0.35em;
  background: var(--surface);
  border: 1.5px solid var(--line-strong);
}

[data-best='true'] .bar {
  background: var(--line-strong);
}

[data-ours='true'] .bar {
  background: var(--ink);
  border-color: var(--ink);
}

small {
  display: block;
  font-size: var(--text-min);
  color: var(--ink-soft);
}
</style>
