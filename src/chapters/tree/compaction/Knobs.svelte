<script lang="ts">
// Controls for the workload and for the options of both stores. A change reruns the history.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import { sizeText } from '../../../kit/ui/format.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { CHOICES, type ChoiceName, type compaction, SETUP } from './scenario.ts';
import { WORKLOADS, type Workload } from './workload.ts';
import type { Setup } from './world.ts';

let { player }: { player: PlayerOf<typeof compaction> } = $props();

const NAMES: Record<Workload, string> = {
  overwrite: 'random overwrites',
  sequential: 'sequential new keys',
  delete: 'puts and deletes',
};
const KNOBS: readonly (readonly [ChoiceName, string, (value: number) => string])[] = [
  ['keys', 'Keys', String],
  ['runs', 'Runs allowed', String],
  ['fanout', 'Fanout', String],
  ['levelBytes', 'Level 1', sizeText],
  ['tableBytes', 'Tables', sizeText],
];

const { actions } = $derived(player.run.history);
const setup: Setup = $derived(actions.find((action) => action.do === 'open') ?? SETUP);

const change = (part: Partial<Setup>) => rerunWith(player, 'open', part);
</script>

<details>
  <summary>
    Settings: {NAMES[setup.workload]}, {setup.keys} keys, {setup.runs} runs allowed
  </summary>
  <div class="ui-row">
    <SelectField
      label="Writes"
      options={WORKLOADS}
      value={setup.workload}
      textOf={(workload) => NAMES[workload]}
      onchoose={(workload) => change({ workload })}
    />
    {#each KNOBS as [name, label, format] (name)}
      <SelectField
        {label}
        options={CHOICES[name]}
        value={setup[name]}
        textOf={format}
        onchoose={(value) => change({ [name]: value })}
      />
    {/each}
  </div>
</details>

<style>
details {
  flex-basis: 100%;
}

summary {
  align-content: center;
  min-height: var(--target);
}
</style>
