<script lang="ts">
// The first figure of the compaction page, in which a few small tables are merged key by key.
import CostBars from '../../../kit/draw/CostBars.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import MergeTables from './MergeTables.svelte';
import { merge } from './merge-scenario.ts';
import { READ_KEY, TABLES_MAX } from './merge-world.ts';
</script>

<Figure
  scenario={merge}
  question="Every flush adds a table. How do reads stay fast?"
  storyPresses={2}
>
  {#snippet stage({ state })}
    {@const isAboutReads =
      state.key === READ_KEY && (state.checks.length > 0 || !(state.snapshot || state.inputCount))}
    <div class="ui-stack">
      <MergeTables now={state} />
      <div class="ui-stack" style:visibility={isAboutReads ? undefined : 'hidden'}>
        <CostBars
          unit="Tables checked by a read of {state.key}"
          max={TABLES_MAX}
          bars={[
            { name: 'Before compaction', count: state.cost.before, part: 'before' },
            { name: 'After compaction', count: state.cost.after, part: 'after' },
          ]}
        />
      </div>
    </div>
  {/snippet}
</Figure>
