<script lang="ts">
// Exercise: prevent a phantom by reading the right key range.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../runner/CodeExercise.svelte';
import { BOOK_ROOM_SOLUTION, BOOK_ROOM_START } from './answers.ts';
import { TRANSACTION_NAMES } from './transaction-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () =>
  new Worker(new URL('./book-room-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'A meeting at 10:00 overlaps with one that begins at 9:30, at 10:00 or at 10:30. The program looks at one of these keys.',
  'tx.scan({ gt, lt }) reads the keys between two bounds, without the bounds, and also remembers that there were none. Its all() gives them as a list.',
  'Read from an hour before the start to an hour after it, and leave both ends out. If you read more, meetings that don’t overlap stand in each other’s way.',
];
</script>

<CodeExercise
  id="serializable/book-room"
  {label}
  title="Book a room once"
  start={BOOK_ROOM_START}
  solution={BOOK_ROOM_SOLUTION}
  {worker}
  names={TRANSACTION_NAMES}
  {hints}
  {children}
/>
