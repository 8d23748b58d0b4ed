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
import { crash, cutCursorOf, diskOf, rerun } from './commands.ts';
import PrefixStage from './PrefixStage.svelte';

const KEEPS = [
  ['nothing', 'lost'],
  ['chance', 'random'],
  ['everything', 'kept'],
] as const;

const player = new Player(crashAnywhere);
const disk = $derived(diskOf(player));

const buttons = $derived([
  player.cursor > cutCursorOf(player)
    ? { action: () => rerun(player), label: 'Undo the cut', isManual: true }
    : { action: () => crash(player), label: 'Cut the power', kind: 'fault' as const },
  {
    action: () => crash(player, { lies: !disk.lies }),
    label: disk.lies ? 'Use an honest disk' : 'Use a lying disk',
  },
]);
</script>

<Figure
  {player}
  question="If the power fails now, which writes survive?"
  stopsAtEvents
  actions={() => buttons}
>
  {#snippet stage()}<PrefixStage {player} />{/snippet}
  {#snippet controls()}
    <RadioRow
      label="Unsynced data is"
      options={KEEPS}
      value={disk.keeps}
      onchoose={(keeps) => crash(player, { keeps })}
    />
  {/snippet}
</Figure>
