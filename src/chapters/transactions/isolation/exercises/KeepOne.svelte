<script lang="ts">
// Exercise: prevent write skew under snapshot isolation.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { TRANSACTION_NAMES } from '../../../../tools/runner/transactions/transaction-names.ts';
import { KEEP_ONE_SOLUTION, KEEP_ONE_START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Run the program unchanged. The second case shows an order of snapshots and commits that leaves no doctor on call.',
  'Snapshot isolation aborts a transaction only if a concurrent transaction wrote the same key. Ann and Bob write different keys.',
  'Make both transactions write a shared key when their doctor leaves. The value doesn’t matter.',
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
