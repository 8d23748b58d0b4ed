<script lang="ts">
// Exercise: make log replay idempotent, so that a record can safely be replayed twice.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The second recovery begins at the first record again, and the state already holds some of them. Your function has to know which.',
  [
    'Two payments may look the same, so their contents do not tell. Their ',
    { code: 'offset' },
    ' in the log does: it only grows.',
  ],
  [
    'Keep the ',
    { code: 'offset' },
    ' of the last record applied in the state, so that both are stored together. Skip every record at or below it.',
  ],
];
</script>

<CodeExercise
  id="recovery/replay-twice"
  {label}
  title="Make a replay idempotent"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
