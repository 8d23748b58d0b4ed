<script lang="ts">
// A table of the client's writes, with the acknowledgment of each and whether it survives recovery.
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import { operationsText } from './caption.ts';

interface Props {
  /** Every write of the run, including future ones, so that rows do not move. */
  writes: readonly WriteState[];
  /** The writes requested so far. */
  asked: readonly WriteState[];
  /** IDs of the recovered writes, or undefined if the store fails to open. */
  survivors: ReadonlySet<number> | undefined;
}
let { writes, asked, survivors }: Props = $props();

const rows = $derived(
  writes.map((write) => {
    const now = asked.find(({ id }) => id === write.id);
    const isThere = now !== undefined && survivors?.has(write.id) === true;
    return { write, now, isThere, isBroken: now?.promised === true && !isThere };
  }),
);
</script>

<table>
  <thead>
    <tr>
      <th scope="col"><span class="sr-only">number</span></th>
      <th scope="col">write</th>
      <th scope="col">sync</th>
      <th scope="col">response</th>
      <th scope="col">outcome</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { write, now, isThere, isBroken } (write.id)}
      <tr data-asked={now ? '' : undefined}>
        <th scope="row">{write.id + 1}</th>
        <td class="what">{operationsText(write.operations).replaceAll(' = ', '=')}</td>
        <td class="mono">{write.sync}</td>
        <td>
          {#if now?.stage === 'acknowledged'}
            {#if now.promised}<span class="concept" data-concept="durable">
                durable
              </span>{:else}<span class="concept" data-concept="volatile">written</span>{/if}
          {:else if now}nothing yet{/if}
        </td>
        <td>
          {#if now}
            {#if isThere}<span class="concept" data-concept="durable">
                kept
              </span>{:else if isBroken}<span class="concept" data-concept="corrupt">
                broken
              </span>{:else}<span class="concept" data-concept="lost">lost</span>{/if}
          {/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  display: table;
  width: 100%;
  margin: 0;
  border-collapse: collapse;
  font-size: var(--text-label);
  line-height: 1.2;
}

th,
td {
  height: 1.75rem;
  padding: 0 var(--space-2) 0 0;
  border: 0;
  font-weight: 400;
  text-align: start;
  vertical-align: middle;
  white-space: nowrap;
}

thead th {
  border-bottom: 1px solid var(--line-strong);
  color: var(--ink-soft);
}

tbody th {
  padding-inline: var(--space-2);
  font-family: var(--font-mono);
  text-align: end;
}

tbody tr:nth-child(odd) {
  background: var(--band);
}

tr:not([data-asked]) :is(th, td) {
  color: var(--ink-soft);
}

.what,
.mono {
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.what {
  white-space: normal;
}

@container figure (width < 40rem) {
  table {
    font-size: var(--text-min);
  }

  th,
  td {
    padding-inline-end: var(--space-1);
  }

  tbody th {
    padding-inline: var(--space-1);
  }
}
</style>
