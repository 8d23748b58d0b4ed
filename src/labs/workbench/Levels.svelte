<script lang="ts">
// Shows how full the memtable and each level are, and the thresholds for write stalls.
import { cssPercent, grouped } from '../../kit/text/format.ts';
import type { LevelBar } from './levels-view.ts';
import { shortBytes } from './sizes.ts';

const { bars }: { bars: readonly LevelBar[] } = $props();
</script>

<table class="ui-table">
  <caption>Stored data, newest first</caption>
  <thead>
    <tr>
      <th scope="col">level</th>
      <th scope="col">usage</th>
      {#each ['tables', 'entries', 'size'] as name (name)}<th class="number" scope="col">
          {name}
        </th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each bars as { name, tables, entries, bytes, filled, usage, marks, volatile } (name)}
      <tr>
        <th scope="row">{name}</th>
        <td class="fullness">
          <div class="bar" aria-hidden="true">
            <span
              class="shape ui-extent"
              data-concept={volatile ? 'volatile' : 'durable'}
              style:width={cssPercent(filled)}
            ></span>
            {#each marks as { at, label } (label)}
              <span class="mark ui-extent" style:left={cssPercent(at)} title={label}></span>
            {/each}
          </div>
          <span class="ui-note">{usage}</span>
        </td>
        <td class="number">{tables ?? ''}</td>
        <td class="number">{grouped(entries)}</td>
        <td class="number">{shortBytes(bytes)}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
th,
.number {
  white-space: nowrap;
}

.fullness {
  width: 60%;
}

.bar {
  position: relative;
  height: 1.25rem;
  background: var(--band);
}

.mark {
  margin-block: -4px;
  border-inline-start: 2px solid var(--ink);
}

@container figure (width < 40rem) {
  :is(th, td) {
    padding-inline: var(--space-1);
  }

  :is(th, td):last-child {
    padding-inline-start: var(--space-4);
  }

  :is(th, td):nth-child(4) {
    display: none;
  }
}
</style>
