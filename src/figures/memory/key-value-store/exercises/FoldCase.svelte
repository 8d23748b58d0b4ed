<script lang="ts">
// Exercise: write a store with case-insensitive keys.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { FOLD_SOLUTION, FOLD_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./fold-case-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The table compares bytes. If two spellings are to be one key, it must be given the same bytes for both.',
  'Give the table the key in lower case, always. But keys() wants the spelling back, and lower case has lost it.',
  'Keep the spelling beside the value: JSON.stringify([key, value]) goes into the table under the key in lower case.',
];
</script>

<CodeExercise
  id="key-value-store/fold-case"
  {label}
  title="Keys without case"
  start={FOLD_START}
  solution={FOLD_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
