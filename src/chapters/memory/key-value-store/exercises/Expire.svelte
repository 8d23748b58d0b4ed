<script lang="ts">
// Exercise: write a cache whose entries expire.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../tools/runner/CodeExercise.svelte';
import { EXPIRE_SOLUTION, EXPIRE_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./expire-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The table stores one string per key, and that string can encode both the value and its expiration time.',
  'A value can contain any character, so a separator alone is ambiguous. JSON.stringify of a two-element array keeps the parts separate.',
  'Store the expiration time rather than the duration. In get, compare it with now(). If the value has expired, return undefined. You can also delete the entry to free its memory.',
];
</script>

<CodeExercise
  id="key-value-store/expire"
  {label}
  title="Expiring values"
  start={EXPIRE_START}
  solution={EXPIRE_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
