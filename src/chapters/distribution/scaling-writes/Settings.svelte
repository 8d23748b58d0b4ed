<script lang="ts">
// The size and the commit path of a cluster. A choice takes effect without playback.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import type { ScalingAction, scaling } from './scenario.ts';
import { PATHS, SIZES } from './series.ts';

let { player, verb }: { player: PlayerOf<typeof scaling>; verb: ScalingAction['do'] } = $props();

const { line, servers } = $derived(player.state.cluster);

function change(to: { line?: number; servers?: number }): void {
  player.act({ do: verb, line, servers, ...to });
  player.seek(player.length, true);
}
</script>

<div class="ui-row" style="flex: 1 20rem; flex-wrap: nowrap; justify-content: end">
  <SelectField
    label="Servers"
    options={SIZES}
    value={servers}
    onchoose={(servers) => change({ servers })}
  />
  <SelectField
    label="Path"
    options={[...PATHS.keys()]}
    value={line}
    textOf={(index) => PATHS[index]?.name ?? ''}
    onchoose={(line) => change({ line })}
  />
</div>
