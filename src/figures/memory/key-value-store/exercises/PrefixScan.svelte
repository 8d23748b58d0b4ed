<script lang="ts">
// Exercise: write a prefix scan over an unordered hash table.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { PREFIX_SOLUTION, PREFIX_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./prefix-scan-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The hash of a prefix says nothing of the hashes of the keys that begin with it. There is no bucket to go to.',
  'Look at every entry, keep those whose key startsWith the prefix, and sort what you have kept.',
  'sort() compares the texts of whole pairs, comma included. Give it a function that compares the keys with <.',
];
</script>

<CodeExercise
  id="key-value-store/prefix-scan"
  {label}
  title="Everything that begins with “user/”"
  start={PREFIX_START}
  solution={PREFIX_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
