<script lang="ts" module>
// The first figure of the compaction page, which shows the levels of one store as it compacts.
import { prepare } from '../../../kit/play/history.ts';
import { checkedTables, oneTree, READ_KEY } from './one-tree-scenario.ts';

await prepare(oneTree);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { plural } from '../../../kit/ui/format.ts';
import { garbageOf } from './projection.ts';
import { SETUP } from './scenario.ts';
import { keyOf, numberOf } from './workload.ts';

const place = (key: string) => numberOf(key) / SETUP.keys;
</script>

<Figure scenario={oneTree} question="Every flush adds a table. How do reads stay fast?">
  {#snippet stage({ state })}
    <p class="read" data-part="read">
      A read of key {READ_KEY} checks up to <b>{plural(checkedTables(state).length, 'table')}</b>
    </p>
    <div class="tree">
      <Medium kind="disk" note="tables across keys 0 to {SETUP.keys - 1}">
        <LevelTree
          state={state.leveled.tree}
          {place}
          level0Rows={SETUP.runs}
          replaced={garbageOf(state.leveled)}
          readKey={keyOf(READ_KEY)}
        />
      </Medium>
    </div>
  {/snippet}
</Figure>

<style>
.read {
  width: fit-content;
  margin: 0 0 var(--space-2) auto;
  padding-inline: var(--space-1);
}

b {
  font-size: var(--text-h3);
  color: var(--accent);
}

.tree {
  --levels-height: 17rem;
  --motion-step: calc(var(--motion-quick) * 3);
}
</style>
