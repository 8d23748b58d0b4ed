<script lang="ts">
// Exercise: prevent a phantom by reading the right key range.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { TRANSACTION_NAMES } from '../../../../tools/runner/transactions/transaction-names.ts';
import { BOOK_ROOM_SOLUTION, BOOK_ROOM_START } from './answers.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'A meeting at 10:00 overlaps any meeting that starts at 9:30, 10:00 or 10:30. The program reads only one of these keys.',
  'tx.scan({ gt, lt }) reads the keys between two exclusive bounds and adds the range to the read set, even if it is empty. Call all() to get an array.',
  'Scan from an hour before the start to an hour after it, excluding both ends. If you read more, meetings that don’t overlap will conflict.',
];
</script>

<CodeExercise
  id="serializable/book-room"
  {label}
  title="Prevent a double booking"
  start={BOOK_ROOM_START}
  solution={BOOK_ROOM_SOLUTION}
  {worker}
  limitMs={10_000}
  names={TRANSACTION_NAMES}
  {hints}
  {children}
/>
