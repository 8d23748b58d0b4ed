<script lang="ts">
// Menus for the load, the disk and the rules of group commit. A change reruns the same clients.
import { rerunWith } from '../../../kit/play/settings.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { type GroupPlayer, loadOf, rulesOf } from './settings.ts';
import { msText } from './time.ts';
import type { Rules } from './world.ts';

interface Props {
  player: GroupPlayer;
  /** An exercise fixes the load and the disk, and shows the result of a change at once. */
  isExercise?: boolean;
}
let { player, isExercise = false }: Props = $props();

/** Returns the props that bind a menu to one rule. */
function rule(name: keyof Rules) {
  const onchoose = (value: number) => {
    rerunWith(player, 'rules', { [name]: value });
    if (isExercise) player.seek(player.length);
  };
  return { value: rulesOf(player)[name], onchoose };
}
</script>

{#if !isExercise}
  <SelectField
    label="A client every"
    options={[2, 4, 6, 10, 20, 40]}
    textOf={msText}
    value={loadOf(player)?.everyTicks ?? 0}
    onchoose={(everyTicks) => rerunWith(player, 'serve', { everyTicks })}
  />
  <SelectField
    label="A sync takes"
    options={[2, 10, 20, 40, 100]}
    textOf={msText}
    {...rule('syncTicks')}
  />
{/if}
<SelectField label="Max group size" options={[1, 2, 3, 4, 6, 8, 16, 64]} {...rule('groupMax')} />
<SelectField
  label="Commit delay"
  options={[0, 5, 10, 20, 30, 40, 60, 80]}
  textOf={msText}
  {...rule('waitTicks')}
/>
