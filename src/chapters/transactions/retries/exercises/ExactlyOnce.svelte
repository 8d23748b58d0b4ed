<script lang="ts">
// Exercise: write a client that counts each click exactly once over a lossy network.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { SOLUTION, START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  [
    'When ',
    { code: 'transact' },
    ' throws here, the click may or may not have been counted. You have to retry, and the retry must detect whether an earlier attempt committed.',
  ],
  'The counter can’t tell you, because other clients increment it too. Write a marker key that is unique to this click.',
  [
    'Write the marker in the same transaction as the ',
    { code: 'add' },
    ', so that both commit or neither does. Check for the marker first.',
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
  limitMs={10_000}
  {hints}
  {children}
/>
