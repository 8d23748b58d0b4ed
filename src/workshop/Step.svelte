<script lang="ts">
// The exercise for one step of the storage workshop, in which the reader extends their own store.
//
//     <Step number={3} hints={['...', '...']} client:use>The task.</Step>
import { FILE_NAMES } from '../tools/runner/file-names.ts';
import StepExercise from './StepExercise.svelte';
import { solutionOf } from './solutions.ts';
import { workshopSteps } from './steps.ts';
import TryStore from './try/TryStore.svelte';
import type { StepProps, Workshop } from './workshop.ts';

let step: StepProps = $props();

const workshop: Workshop = {
  name: 'storage',
  idPrefix: 'workshop/step-',
  subject: 'Your store',
  steps: workshopSteps,
  ending: { slug: 'at-work', title: 'Benchmark and inspect your store' },
  solutionOf,
  worker: (number) =>
    new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: String(number) }),
  // The judge takes seconds on a laptop, and ten times as long on an old, throttled phone.
  limitMs: 120_000,
  names: FILE_NAMES,
  reference: { title: 'The file API', path: 'workshop/append-and-find/#the-file-api' },
};
</script>

{#snippet extras(code: string, select: (line: number) => void)}
  <details class="hint">
    <summary>Try your store</summary>
    <TryStore {code} onselectline={select} />
  </details>
{/snippet}

<StepExercise {workshop} {extras} {...step} />
