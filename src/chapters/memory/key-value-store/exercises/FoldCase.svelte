<script lang="ts">
// Exercise: write a store with case-insensitive keys.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { FOLD_SOLUTION, FOLD_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./fold-case-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The table compares bytes, so you must pass it the same bytes for every spelling of a key.',
  'Always pass the table the lowercase key. However, keys() must return the original spelling, so you need to store that too.',
  'Store JSON.stringify([key, value]) under the lowercase key.',
];
</script>

<CodeExercise
  id="key-value-store/fold-case"
  {label}
  title="Case-insensitive keys"
  start={FOLD_START}
  solution={FOLD_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
