<script lang="ts">
// Exercise: choose group commit settings that meet limits on both p99 latency and sync count.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { meetsP99, SOLUTION } from './check.ts';
import Lanes from './Lanes.svelte';
import { meetP99, settingsIn } from './scenario.ts';
import { msText } from './world.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

/** Returns the props that bind a menu to one rule. A change shows its result at once. */
function rule(player: PlayerOf<typeof meetP99>, name: 'groupMax' | 'waitTicks') {
  const onchoose = (value: number) => {
    rerunWith(player, 'rules', { [name]: value });
    player.seek(player.length);
  };
  return { value: settingsIn(player.run.history.actions).rules[name], onchoose };
}
</script>

<FigureExercise
  id="group-commit/meet-p99"
  {label}
  title="Meet a p99 latency target"
  scenario={meetP99}
  check={meetsP99}
  hints={[
    'With one write per group, the queue keeps growing, because clients arrive twice as fast as the disk can sync. Allow larger groups first.',
    'That still takes too many syncs, because each group has only two or three writes. Add a commit delay so that more writes can join.',
    'A write waits for the delay and for its own sync, and possibly for a sync already in flight. Work out the worst case.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Use groups of eight and a delay of 4.0 ms. The worst-case latency is the delay plus one 2.0 ms sync.',
  }}
  {children}
  question="Which settings meet both limits?"
  actions="none"
>
  {#snippet stage(player)}<Lanes {player} showsLimits />{/snippet}
  {#snippet controls(player)}
    <SelectField
      label="Max group size"
      options={[1, 2, 3, 4, 6, 8, 16, 64]}
      {...rule(player, 'groupMax')}
    />
    <SelectField
      label="Commit delay"
      options={[0, 5, 10, 20, 30, 40, 60, 80]}
      textOf={msText}
      {...rule(player, 'waitTicks')}
    />
  {/snippet}
</FigureExercise>
