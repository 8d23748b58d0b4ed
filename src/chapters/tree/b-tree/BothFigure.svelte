<script lang="ts" module>
// The figure that compares an LSM tree and a B-tree under the same workload.
import { prepare } from '../../../kit/play/history.ts';
import { atScale, both, SCALES } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import WrittenStage from './WrittenStage.svelte';

/** Returns the index of the scale that the run starts with, or -1. */
function scaleOf({ run }: PlayerOf<typeof both>): number {
  const start = JSON.stringify(run.history.actions.slice(0, 2));
  return SCALES.findIndex((scale) => JSON.stringify(atScale(scale).slice(0, 2)) === start);
}
</script>

<Figure scenario={both} question="Which tree writes more for the same keys?">
  {#snippet stage(player)}
    <WrittenStage now={player.state} />
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Keys"
      options={SCALES.map(({ label }, index) => [index, label] as const)}
      value={scaleOf(player)}
      onchoose={(index) => player.actInstead(atScale(SCALES[index] ?? SCALES[0]))}
    />
  {/snippet}
</Figure>
