<script lang="ts">
// The flush figure, in which the power can fail between the table, the manifest edit and the
// deletion of the log.

import { cutAndRestart } from '../../../kit/play/crash.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import StoreMap from '../../../systems/store/draw/map/StoreMap.svelte';
import { flushCrash } from './flush-scenario.ts';
</script>

<Figure
  scenario={flushCrash}
  question="Can a power cut during a flush lose a write?"
  stopsAtEvents
  storyPresses={2}
  actions={(player) => [
    {
      label: player.state.tables.length > 0 ? 'Replay the flush' : 'Start the flush',
      action: () => player.actInstead(flushCrash.script),
      isManual: player.state.tables.length > 0,
    },
    {
      label: 'Cut the power',
      kind: 'fault',
      action: () => cutAndRestart(player, { do: 'restart' }),
      isSuggested: player.state.request?.do === 'flush',
    },
  ]}
>
  {#snippet stage(player)}<StoreMap {player} levels={1} />{/snippet}
</Figure>
