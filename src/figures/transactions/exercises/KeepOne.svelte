<script lang="ts">
// Exercise: prevent write skew under snapshot isolation.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../runner/CodeExercise.svelte';
import { KEEP_ONE_SOLUTION, KEEP_ONE_START } from './answers.ts';
import { TRANSACTION_NAMES } from './transaction-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./keep-one-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Run it as it is. The second case names the order of reads and commits after which nobody is on call.',
  'Snapshot isolation refuses a commit if another transaction has written the same key meanwhile. Ann and Bob write different ones.',
  'So give them a key that both write when they leave. What is in it doesn’t matter.',
];
</script>

<CodeExercise
  id="isolation/keep-one"
  {label}
  title="Keep one doctor on call"
  start={KEEP_ONE_START}
  solution={KEEP_ONE_SOLUTION}
  {worker}
  names={TRANSACTION_NAMES}
  {hints}
  {children}
/>
