<script lang="ts">
// Exercise: write a reverse range scan.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';
import { CURSOR_NAMES } from './cursor-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'What is there walks the whole range forward and throws most of it away. Begin at the other end.',
  [
    'The end is not included. ',
    { code: 'seekBefore(end)' },
    ' goes to the last key before it, even where no key is at the end or after it.',
  ],
  [
    'Go on with ',
    { code: 'prev()' },
    ' while the cursor is valid, its key is at or after the start, and fewer than the limit are found.',
  ],
];
</script>

<CodeExercise
  id="order/scan-reverse"
  {label}
  title="The newest ten"
  start={START}
  solution={SOLUTION}
  {worker}
  names={CURSOR_NAMES}
  {hints}
  {children}
/>
