<script lang="ts">
// The merge figure, which shows how a scan merges five sorted runs into one.
import Figure from '../../../kit/ui/Figure.svelte';
import MergeStage from './MergeStage.svelte';
import { mergeScan } from './merge-scenario.ts';
import { NEWEST } from './merge-world.ts';
</script>

<Figure scenario={mergeScan} question="How does a scan merge five sorted runs?" stageHeight="26rem">
  {#snippet stage(player)}
    <MergeStage now={player.state} />
  {/snippet}
  {#snippet controls(player)}
    {@const { snapshot, direction } = player.state}
    <label class="ui-field">
      As of <b class="ui-mono">#{String(snapshot).padStart(2, '0')}</b>
      <input
        type="range"
        max={NEWEST}
        value={snapshot}
        onkeydown={(event) => event.stopPropagation()}
        oninput={({ currentTarget }) => {
          player.actInstead([
            {
              do: 'scan',
              snapshot: currentTarget.valueAsNumber,
              backward: direction === 'backward',
            },
          ]);
          player.seek(player.length);
        }}
      />
    </label>
  {/snippet}
</Figure>
