<script lang="ts" module>
// The first figure of the compaction page, which shows the levels of one store as it compacts.
import { prepare } from '../../../player/history.ts';
import { oneTree } from './one-tree.ts';

await prepare(oneTree);
</script>

<script lang="ts">
import LevelTree from '../../../marks/LevelTree.svelte';
import Figure from '../../../player/Figure.svelte';
import { runCount } from '../../../projections/levels.ts';
import { SETUP } from './scenario.ts';
import { keyCountOf, numberOf } from './workload.ts';

const place = (key: string) => Math.min(numberOf(key) / keyCountOf(SETUP, 0), 1);
</script>

<Figure
  scenario={oneTree}
  question="Every flush adds a table. What happens when there are too many?"
  stageLabel="Levels"
  stageHeight="15rem"
>
  {#snippet stage(player)}
    {@const { tree, current } = player.state.leveled}
    <LevelTree state={tree} {place} slim shown={[0, 1, 2]} level0Rows={SETUP.runs + 1} {current} />
    <p>Runs that a get may check, including the memtable: <b>{runCount(tree)}</b></p>
  {/snippet}
</Figure>

<style>
  p {
    margin: var(--space-2) 0 0;
  }
</style>
