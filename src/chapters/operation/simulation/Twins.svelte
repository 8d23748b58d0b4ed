<script lang="ts" module>
// Figure: two simulation runs of the same seed, one above the other.
import { prepare } from '../../../kit/play/history.ts';
import { SEED_MAX, twins, withRealClock, withSeed } from './scenario.ts';

await prepare(twins);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { settingsOf } from '../../../kit/play/settings.ts';
import TwinsLanes from './TwinsLanes.svelte';

function buttons(player: PlayerOf<typeof twins>) {
  const hasDiverged = player.state.divergedAt !== undefined && player.cursor === player.length;
  const { seed } = settingsOf(player);
  const nextSeed = ((seed ?? twins.seed) % SEED_MAX) + 1;
  return [
    {
      label: 'Let C use Date.now()',
      action: () => player.actInstead([withRealClock(Date.now(), seed)]),
    },
    {
      label: 'Use only the seed',
      action: () => player.actInstead([withSeed(seed)]),
      isSuggested: hasDiverged,
    },
    { label: 'Next seed', action: () => player.actInstead([withSeed(nextSeed)]) },
  ];
}
</script>

<Figure
  scenario={twins}
  question="Does the same seed give the same run?"
  stageHeight="20rem"
  actions={buttons}
>
  {#snippet stage(player)}<TwinsLanes {player} />{/snippet}
</Figure>
