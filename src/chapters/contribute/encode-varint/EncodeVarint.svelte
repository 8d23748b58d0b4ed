<script lang="ts">
// Exercise: write a varint encoder, whose output is checked with the engine's decoder.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../tools/runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { children }: { children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  ['300 is 2 × 128 + 44. The first byte holds the 44, and the second holds the 2.'],
  [
    'The first byte must also indicate that another byte follows. Adding 128 to 44 gives ',
    { code: 'ac' },
    '.',
  ],
  [
    'If your code fails only above 2147483647, the cause is that ',
    { code: '>>' },
    ' treats those numbers as negative. Use ',
    { code: '>>>' },
    ' or division instead.',
  ],
];
</script>

<CodeExercise
  id="exercises/encode-varint"
  label="Exercise"
  title="Encode a varint"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
