<script lang="ts">
// Exercise: write a cache whose entries expire.
import type { Snippet } from 'svelte';
import CodeExercise from '../../../../runner/CodeExercise.svelte';
import { EXPIRE_SOLUTION, EXPIRE_START } from './answers.ts';
import { TABLE_NAMES } from './table-names.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const worker = () => new Worker(new URL('./expire-worker.ts', import.meta.url), { type: 'module' });
const hints = [
  'The table keeps one text for each key. You have to keep two things in it: the value, and when it ends.',
  'Any text may be a value, so a separator is not enough by itself. JSON.stringify of an array of two keeps them apart.',
  'Store the time at which it ends, not how long it lasts. In get, compare that time with now(); if it has come, delete the entry and return undefined.',
];
</script>

<CodeExercise
  id="key-value-store/expire"
  {label}
  title="Values that end"
  start={EXPIRE_START}
  solution={EXPIRE_SOLUTION}
  {worker}
  names={TABLE_NAMES}
  {hints}
  {children}
/>
