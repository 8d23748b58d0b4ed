<script lang="ts">
// One leg of a log's replay: a cursor advances to a record, and a copy of its entry rises into
// memory. The drawing names a valid record `record-N` and the entry's place `entry-N`, by sequence
// number, and keeps that place hidden until the leg has ended.

import { travel } from '../../../../kit/draw/travel.svelte.ts';
import type { Row } from '../../tables.ts';
import Card from './Card.svelte';

interface Props {
  progress: () => number | undefined;
  /** The sequence number of the entry that was replayed before. */
  passed: number;
  /** Without an entry, the cursor stops at the part named `damaged`. */
  entry?: Row | undefined;
}
let { progress, passed, entry }: Props = $props();

const LIFT_AT = 0.3;

let cursor: HTMLElement | undefined = $state();
const record = $derived(entry ? `record-${entry.sequence}` : 'damaged');
const from = $derived.by(() => {
  const previous = `record-${passed}`;
  return cursor?.parentElement?.querySelector(`[data-part~="${previous}"]`) ? previous : record;
});
</script>

<span
  class="cursor"
  bind:this={cursor}
  {@attach travel(progress, { from, to: record, span: [0, LIFT_AT] })}
></span>
{#if entry}
  {const slot = $derived(`entry-${entry.sequence}`)}
  <span
    class="copy"
    {@attach travel(progress, { from: record, to: slot, span: [LIFT_AT, 1], resizes: true })}
  >
    <Card {entry} />
  </span>
{/if}

<style>
span {
  position: absolute;
}

.cursor {
  border-radius: var(--radius);
  outline: 3px solid var(--highlight);
  outline-offset: 1px;
}

.copy > :global(.entry) {
  width: 100%;
  height: 100%;
}
</style>
