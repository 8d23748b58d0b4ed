<script lang="ts" module>
import type { Concept } from '../player/caption.ts';

/** One row of the table. */
export interface KeyValueRow {
  readonly key: string;
  /** Absent for a tombstone: the key was deleted. */
  readonly value?: string;
  readonly sequence?: number;
  /** The row's durability, such as volatile or durable. */
  readonly concept?: Concept;
}
</script>

<script lang="ts">
  // A table of a store's keys and values, in key order.
  interface Props {
    rows: readonly KeyValueRow[];
    caption: string;
    /** The key that the current event refers to. */
    current?: string | undefined;
  }
  let { rows, caption, current }: Props = $props();

  const hasSequence = $derived(rows.some(({ sequence }) => sequence !== undefined));
  const hasConcept = $derived(rows.some(({ concept }) => concept !== undefined));
</script>

<table>
  <caption>{caption}</caption>
  <thead>
    <tr>
      <th scope="col">key</th>
      <th scope="col">value</th>
      {#if hasSequence}<th scope="col" class="number">sequence</th>{/if}
      {#if hasConcept}<th scope="col">fate</th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.key)}
      <tr aria-current={row.key === current ? 'step' : undefined}>
        <th scope="row"><span class="field" data-field="key">{row.key}</span></th>
        <td>
          {#if row.value === undefined}<i>deleted</i>{:else}<span class="field" data-field="value"
              >{row.value}</span
            >{/if}
        </td>
        {#if hasSequence}<td class="number">{row.sequence ?? ''}</td>{/if}
        {#if hasConcept}<td
            >{#if row.concept}<span class="concept" data-concept={row.concept}>{row.concept}</span>{/if}</td
          >{/if}
      </tr>
    {:else}
      <tr><td class="empty" colspan={2 + Number(hasSequence) + Number(hasConcept)}>No keys.</td></tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    display: table;
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-ui);
  }

  caption {
    padding-block-end: var(--space-1);
    font-size: var(--text-label);
    text-align: start;
    color: var(--ink-soft);
  }

  th,
  td {
    height: 2rem;
    padding: 0 var(--space-2);
    border: 0;
    font-weight: 400;
    text-align: start;
  }

  thead th {
    border-bottom: 1px solid var(--line-strong);
    font-size: var(--text-label);
    color: var(--ink-soft);
  }

  tbody tr:nth-child(odd) {
    background: var(--band);
  }

  tbody tr[aria-current] {
    outline: 2px solid var(--c-current);
    outline-offset: -2px;
    background: var(--accent-wash);
  }

  .number {
    font-family: var(--font-mono);
    font-size: var(--text-label);
    text-align: end;
  }

  .empty {
    color: var(--ink-soft);
  }
</style>
