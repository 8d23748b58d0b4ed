<script lang="ts">
// Exercise: size a Bloom filter for a 1% false positive rate within a byte limit.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import BloomFigure from './BloomFigure.svelte';
import { reachesOnePercent, SOLUTION } from './check.ts';
import { reachOnePercent } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="bloom/reach-one-percent"
  {label}
  title="Reach 1 %"
  scenario={reachOnePercent}
  check={reachesOnePercent}
  hints={[
    'The menu says how many bits each key gets. With each two bits more, the mistakes become about 0.38 of what they were.',
    'A thousand keys at 8 bits each are 1,000 bytes. You have some to spare.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Ten bits for each key: 1,250 bytes. Nine are too few, eleven are too many bytes.',
  }}
  {children}
>
  {#snippet arena(player)}
    <BloomFigure {player} id="reach-one-percent" question="How many bits for each key does 1 % take?" fixedKeys />
  {/snippet}
</HistoryExercise>
