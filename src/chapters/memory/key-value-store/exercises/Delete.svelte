<script lang="ts">
// Exercise: delete a key from a hash chain.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { DELETE_SOLUTION, DELETE_START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./delete-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Walk the chain until you find the key or reach the end. The starter code checks only the first entry.',
  'To unlink an entry, make the reference to it point to its successor. The bucket refers to the first entry, and each entry refers to the next.',
  'Track the current entry and the previous one. When you find the key, assign entry.next to previous.next, or to the bucket if there is no previous entry.',
];
</script>

<CodeExercise
  id="key-value-store/delete"
  {label}
  title="Delete a key from its chain"
  start={DELETE_START}
  solution={DELETE_SOLUTION}
  {worker}
  {hints}
  {children}
/>
