<script lang="ts">
// Shows how full the memtable and each level are, and the thresholds for write stalls.
import type { LevelBar } from './levels-view.ts';
import { shortBytes } from './sizes.ts';

const { bars }: { bars: readonly LevelBar[] } = $props();

const percent = (part: number) => `${part * 100}%`;
</script>

<table>
  <caption>Stored data, newest first</caption>
  <thead>
    <tr>
      <th scope="col">level</th>
      <th scope="col">usage</th>
      <th scope="col">tables</th>
      <th scope="col">entries</th>
      <th scope="col">size</th>
    </tr>
  </thead>
  <tbody>
    {#each bars as { name, tables, entries, bytes, filled, said, marks, volatile } (name)}
      <tr>
        <th scope="row">{name}</th>
        <td class="fullness">
          <div class="bar" data-concept={volatile ? 'volatile' : 'durable'} aria-hidden="true">
            <span class="filled" style:width={percent(filled)}></span>
            {#each marks as { at, label } (label)}
              <span class="mark" style:left={percent(at)} title={label}></span>
            {/each}
          </div>
          <span class="said">{said}</span>
        </td>
        <td>{tables ?? ''}</td>
        <td>{entries.toLocaleString('en')}</td>
        <td>{shortBytes(bytes)}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  width: 100%;
  border-collapse: collapse;
  font-size: var(--text-label);
}

caption {
  padding-bottom: var(--space-1);
  font-size: var(--text-ui);
  font-weight: 600;
  text-align: start;
}

:is(th, td) {
  padding: var(--space-1) 0 var(--space-1) var(--space-3);
  border-top: 1px solid var(--line);
  font-family: var(--font-mono);
  font-variant-numeric: tabular-nums;
  text-align: end;
  white-space: nowrap;
}

thead th {
  border: 0;
  font-family: var(--font-ui);
  font-weight: 400;
  color: var(--ink-soft);
}

th:first-child {
  padding-left: 0;
  text-align: start;
}

thead th:nth-child(2) {
  text-align: start;
}

.fullness {
  width: 60%;
  text-align: start;
}

.bar {
  position: relative;
  height: 1.25rem;
  background: var(--band);
  border: 1px solid var(--line-strong);
}

.bar[data-concept='volatile'] {
  border: 1.5px dashed var(--tone);
}

.filled {
  position: absolute;
  inset-block: 0;
  inset-inline-start: 0;
  background: var(--tone);
}

.bar[data-concept='volatile'] .filled {
  background: var(--wash);
  border-inline-end: 2px solid var(--tone);
}

.mark {
  position: absolute;
  inset-block: -4px;
  width: 0;
  border-inline-start: 2px solid var(--accent);
}

.said {
  font-family: var(--font-ui);
  color: var(--ink-soft);
}

@container workbench (width < 40rem) {
  :is(th, td):nth-child(4) {
    display: none;
  }

  .fullness {
    width: 50%;
    white-space: normal;
  }
}
</style>
