<script lang="ts">
// Exercise: make log replay idempotent, so that a record can safely be replayed twice.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The second recovery starts again at the first record, but the state already includes some records. Your function needs to know which ones.',
  [
    'Two payments can be identical, so their contents can’t identify them. Their ',
    { code: 'offset' },
    ' in the log can, because it always increases.',
  ],
  [
    'Store the ',
    { code: 'offset' },
    ' of the last applied record in the state, so that it is saved with the balances. Skip every record at or below it.',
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
