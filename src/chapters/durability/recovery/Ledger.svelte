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

{#snippet word(concept: string, text: string)}
  <span class="concept" data-concept={concept}>{text}</span>
{/snippet}

<table class="ui-table">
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
      <tr class:ui-note={!now}>
        <th scope="row">{write.id + 1}</th>
        <td class="ui-mono">{operationsText(write.operations).replaceAll(' = ', '=')}</td>
        <td>{write.sync}</td>
        <td>
          {#if now?.stage === 'acknowledged'}
            {@render word(
              now.promised ? 'durable' : 'volatile',
              now.promised ? 'durable' : 'written',
            )}
          {:else if now}waiting{/if}
        </td>
        <td>
          {#if isThere}{@render word('durable', 'kept')}
          {:else if isBroken}{@render word('corrupt', 'broken')}
          {:else if now}{@render word('lost', 'lost')}{/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
th,
td {
  padding-inline: var(--space-1);
  font-size: var(--text-min);
}
</style>
