<script lang="ts">
// Exercise: size a Bloom filter for a 1% false positive rate within a byte limit.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { grouped } from '../../../kit/text/format.ts';
import BitsPerKey from './BitsPerKey.svelte';
import { BYTES_MAX, reachesOnePercent, SOLUTION } from './check.ts';
import ProbeStage from './ProbeStage.svelte';
import { reachOnePercent } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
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
  question="Which size reaches 1% within {grouped(BYTES_MAX)} bytes?"
  stageHeight="21rem"
  actions="none"
>
  {#snippet stage(player)}<ProbeStage {player} />{/snippet}
  {#snippet controls(player)}<BitsPerKey {player} />{/snippet}
</FigureExercise>
