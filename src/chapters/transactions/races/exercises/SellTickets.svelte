<script lang="ts">
// Exercise: sell tickets correctly at READ COMMITTED, in every interleaving.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { SELL_SOLUTION, SELL_START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Run the program unchanged. Each failing case shows an order in which the result of a SELECT is stale by the time of the write.',
  'Either move each condition into the statement that writes, or lock a row that exists before you check anything.',
  'Add AND seats > 0 to an atomic update, and ON CONFLICT DO NOTHING to the insert. Return false if either rowCount is 0.',
];
</script>

<CodeExercise
  id="races/sell-tickets"
  {label}
  title="Sell each seat once"
  start={SELL_START}
  solution={SELL_SOLUTION}
  limitMs={20_000}
  {worker}
  {hints}
  {children}
/>
