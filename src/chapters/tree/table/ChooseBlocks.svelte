<script lang="ts">
// Exercise: choose a block size that keeps both the compressed table and each lookup's read small.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { grouped } from '../../../kit/text/format.ts';
import Compression from './Compression.svelte';
import {
  chooseBlocks,
  fitsBoth,
  READ_MAX,
  SOLUTION,
  STORED_MAX,
} from './choose-blocks-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="compressed-blocks/choose-size"
  {label}
  title="Choose a block size"
  scenario={chooseBlocks}
  check={fitsBoth}
  hints={[
    'Larger blocks compress better, but a lookup has to read more.',
    'Start with the smallest block size, and increase it until the total fits.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Use 1,024-byte blocks. At 512 bytes they don’t compress enough, and at 2,048 a get reads too much.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Compression
      {player}
      id="choose-blocks"
      question="Which size stores at most {grouped(
        STORED_MAX,
      )} bytes, and reads at most {READ_MAX}?"
    />
  {/snippet}
</HistoryExercise>
