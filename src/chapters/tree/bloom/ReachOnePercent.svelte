<script lang="ts">
// Exercise: size a Bloom filter for a 1% false positive rate within a byte limit.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import BloomStage from './BloomStage.svelte';
import { reachesOnePercent, SOLUTION } from './check.ts';
import { reachOnePercent } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="bloom/reach-one-percent"
  {label}
  title="Reach 1%"
  scenario={reachOnePercent}
  check={reachesOnePercent}
  hints={[
    'The menu sets the bits per key. Every two additional bits multiply the false positive rate by about 0.38.',
    'A thousand keys at 8 bits per key take 1,000 bytes, so there is room for more.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Use ten bits per key, or 1,250 bytes. Nine give too many false positives, and eleven take too much space.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Figure
      scenario={reachOnePercent}
      {player}
      question="How many bits per key give a 1% rate?"
      stageLabel="Bits"
      stageHeight="28rem"
      actions="none"
      source={false}
    >
      {#snippet stage()}<BloomStage {player} fixedKeys />{/snippet}
    </Figure>
  {/snippet}
</HistoryExercise>
