<script lang="ts">
// Exercise: write a client that counts each click exactly once over a lossy network.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  [
    'When ',
    { code: 'transact' },
    ' throws here, the click is counted or it isn’t. You have to try again, and the second try has to notice if the first one got through.',
  ],
  'The counter can’t tell you, because others count, too. So leave a sign that belongs to this click alone.',
  [
    'Write the sign in the same transaction as the ',
    { code: 'add' },
    ': then both are there or neither is. Look for it first.',
  ],
];
</script>

<CodeExercise
  id="retries/exactly-once"
  {label}
  title="Count each click once"
  start={START}
  solution={SOLUTION}
  {worker}
  {hints}
  {children}
/>
