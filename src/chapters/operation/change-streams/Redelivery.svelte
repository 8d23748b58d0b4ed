<script lang="ts">
// Figure: a consumer crashes halfway through a commit, and then repeats or skips it.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Systems from './Systems.svelte';
import { redelivery, type TrialAction, trialWith } from './scenario.ts';

const player = new Player(redelivery);
const { saves, key } = $derived(settingsOf(player));
const trial = (label: string, design: TrialAction, isSuggested: boolean) => ({
  label,
  action: () => playWith(player, design),
  isSuggested,
});
const actions = () => [
  trial('Save first', trialWith('before'), player.isPrompting),
  trial('Save last', trialWith('after'), saves === 'before'),
  trial('Add a key', trialWith('after', 'position'), key === 'none'),
];
</script>

<Figure
  {player}
  question="What if the consumer crashes?"
  storyPresses={3}
  stageHeight="16rem"
  {actions}
>
  {#snippet stage()}<Systems {player} />{/snippet}
</Figure>
