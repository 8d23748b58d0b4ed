<script lang="ts">
// Exercise: delete a key from a hash chain.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { DELETE_SOLUTION, DELETE_START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./delete-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Walk the chain from its first entry until you find the key or the end. What is there now gives up after the first.',
  'To take an entry out, let whatever leads to it lead past it. What leads to the first entry is the bucket; to any other, the entry before.',
  'Keep two variables as you walk: the entry, and the one before it. When the key is found, set the next of the one before, or the bucket, to the next of the entry.',
];
</script>

<CodeExercise
  id="key-value-store/delete"
  {label}
  title="Take a key out of its chain"
  start={DELETE_START}
  solution={DELETE_SOLUTION}
  {worker}
  {hints}
  {children}
/>
