<script lang="ts">
// The chapter's opening figure: the disk with three buttons, where one press shows a whole crash.

import { cutAndRestart } from '../../../kit/play/crash.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Disk from '../../../systems/disk/draw/Disk.svelte';
import { disk } from '../../../systems/disk/scenario.ts';

const player = new Player(disk);
const crash = {
  action: () => cutAndRestart(player, { do: 'restart', luck: 'any' }),
  label: 'Cut the power',
  kind: 'fault',
} as const;
const isAtRisk = $derived(
  player.state.files.some(
    ({ size, durableBytes, named }) => size > durableBytes || named === 'volatile',
  ),
);
</script>

<Disk
  {player}
  buttons={[
    crash,
    ...player.buttons.slice(0, 2).map((button) => ({ ...button, isSuggested: !isAtRisk })),
  ]}
/>
