<script lang="ts" module>
// The crash figure, which shows what recovery would find after a power cut at any event of a run.
import { prepare } from '../../../kit/play/history.ts';
import { crashAnywhere } from './scenario.ts';

await prepare(crashAnywhere);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import CrashStage from './CrashStage.svelte';
import { crash, cutOf, diskOf, rerun } from './commands.ts';
import PrefixStage from './PrefixStage.svelte';
import { ROLL_MAX } from './world.ts';

const KEEPS = [
  ['nothing', 'lost'],
  ['chance', 'random'],
  ['everything', 'kept'],
] as const;

const player = new Player(crashAnywhere);
const disk = $derived(diskOf(player));

/** The first tab plays the recovery after a change. The second charts every crash point at once. */
const changeIn = (tab: string) => (tab === 'stage' ? crash : rerun);

function actions(_: unknown, tab: string) {
  const lie = {
    action: () => changeIn(tab)(player, { lies: !disk.lies }),
    label: disk.lies ? 'Use an honest disk' : 'Use a lying disk',
  };
  if (tab !== 'stage') {
    const roll = (disk.roll + 1) % (ROLL_MAX + 1);
    const rollAgain = {
      action: () => rerun(player, { keeps: 'chance', roll }),
      label: 'Roll again',
    };
    return [rollAgain, lie, ...player.buttons];
  }
  const power =
    player.cursor > cutOf(player)
      ? { action: () => rerun(player), label: 'Undo the cut' }
      : { action: () => crash(player), label: 'Cut the power', kind: 'fault' as const };
  return [power, lie];
}
</script>

<Figure
  {player}
  question="If the power fails now, which writes survive?"
  stageLabel="Writes"
  {actions}
  tabs={[{ id: 'details', label: 'Details', body: details }]}
>
  {#snippet stage()}<PrefixStage {player} />{/snippet}
  {#snippet controls(_, tab)}
    <RadioRow
      label="Unsynced data is"
      options={KEEPS}
      value={disk.keeps}
      onchoose={(keeps) => changeIn(tab)(player, { keeps })}
    />
  {/snippet}
</Figure>

{#snippet details()}<CrashStage {player} />{/snippet}
