<script lang="ts">
// Exercise: fix a port of `readVarint` that returns wrong results above 2147483647.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Run it. By how much is the answer wrong?',
  [
    'The last of the five bytes is ',
    { code: '08' },
    '. Run the lines about shifts above once more.',
  ],
  [
    { code: 'value >>> 0' },
    ' reads the same 32 bits without a sign. Adding and multiplying don’t make them in the first place.',
  ],
];
</script>

<CodeExercise
  id="typescript/mend-port"
  {label}
  title="Right for 300, wrong for 2147483648"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
