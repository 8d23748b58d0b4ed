<script lang="ts">
// Exercise: write a prefix scan over an unordered hash table.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { PREFIX_SOLUTION, PREFIX_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./prefix-scan-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The hash of a prefix is unrelated to the hashes of the keys that start with it, so you can’t narrow the search to one bucket.',
  'Filter all the entries with startsWith, and then sort the matches.',
  'By default, sort() converts each pair to a string, comma included. Pass a comparator that compares the keys with <.',
];
</script>

<CodeExercise
  id="key-value-store/prefix-scan"
  {label}
  title="Prefix scan"
  start={PREFIX_START}
  solution={PREFIX_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
