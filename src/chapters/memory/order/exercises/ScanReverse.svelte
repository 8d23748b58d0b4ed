<script lang="ts">
// Exercise: write a reverse range scan.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';
import { CURSOR_NAMES } from './cursor-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The starter code scans the whole range forward and discards most of it. Start at the end instead.',
  [
    'The end key is excluded. ',
    { code: 'seekBefore(end)' },
    ' moves to the last key before it, even if no key is at or after the end.',
  ],
  [
    'Call ',
    { code: 'prev()' },
    ' while the cursor is valid, its key is at or after the start, and you have fewer entries than the limit.',
  ],
];
</script>

<CodeExercise
  id="order/scan-reverse"
  {label}
  title="The ten newest orders"
  start={START}
  solution={SOLUTION}
  {worker}
  names={CURSOR_NAMES}
  {hints}
  {children}
/>
