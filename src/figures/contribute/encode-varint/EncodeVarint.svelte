<script lang="ts">
// Exercise: write a varint encoder, whose output is checked with the engine's decoder.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { children }: { children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  ['300 is 2 times 128 and 44 more. The first byte holds the 44, the second the 2.'],
  [
    'The first byte of 300 must also say that another follows: add 128 to it, which gives ',
    { code: 'ac' },
    '.',
  ],
  [
    'If your code is right up to 2147483647 and wrong above it: ',
    { code: '>>' },
    ' sees a negative number there. ',
    { code: '>>>' },
    ' or a division does not.',
  ],
];
</script>

<CodeExercise
  id="exercises/encode-varint"
  label="Exercise"
  title="Write a number in as few bytes as it needs"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
