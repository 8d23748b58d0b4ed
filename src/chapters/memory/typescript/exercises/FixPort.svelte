<script lang="ts">
// Exercise: fix a port of `readVarint` that returns wrong results above 2147483647.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'Run the code. How far off is the result?',
  ['The last of the five bytes is ', { code: '08' }, '. Run the shift example above again.'],
  [
    { code: 'value >>> 0' },
    ' reinterprets the same 32 bits as unsigned. Alternatively, addition and multiplication avoid 32-bit integers entirely.',
  ],
];
</script>

<CodeExercise
  id="typescript/mend-port"
  {label}
  title="Fix a varint decoder"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
