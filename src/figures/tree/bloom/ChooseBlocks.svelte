<script lang="ts">
// Exercise: choose a block size that keeps both the compressed table and each lookup's read small.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Compression from './Compression.svelte';
import { chooseBlocks, fitsBoth, SOLUTION } from './choose-blocks.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="compressed-blocks/choose-size"
  {label}
  title="Choose the size of a block"
  scenario={chooseBlocks}
  check={fitsBoth}
  hints={[
    'Larger blocks shrink more. Smaller blocks mean less to read for one key.',
    'Start with the smallest size and go up until the blocks are small enough together.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Blocks of 1,024 bytes. With 512 they don’t shrink enough, with 2,048 a get reads too much.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Compression {player} id="choose-blocks" question="Which block size is small on the disk, and quick to read?" />
  {/snippet}
</HistoryExercise>
