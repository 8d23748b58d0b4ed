<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { load } from './scenario.ts';

await prepare(load);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import type { Curves } from './facts.ts';
import LatencyCurve from './LatencyCurve.svelte';
import QueuePicture from './QueuePicture.svelte';
import { LOADS, QUEUE_LIMIT } from './scenario.ts';

let { curves }: { curves: Curves } = $props();

const PER_SECOND_MAX = Math.max(...LOADS);

const player = new Player(load);
player.expectInstead([{ ...settingsOf(player), perSecond: PER_SECOND_MAX }]);
const setup = $derived(settingsOf(player));
const isLimited = $derived(setup.queueMax !== null);

const buttons = $derived([
  { label: 'Raise the load', action: () => playWith(player, { perSecond: PER_SECOND_MAX }) },
  {
    label: isLimited ? 'Remove the limit' : 'Limit the queue',
    action: () => playWith(player, { queueMax: isLimited ? null : QUEUE_LIMIT }),
    isSuggested: setup.perSecond === PER_SECOND_MAX && !isLimited,
  },
]);
</script>

<Figure
  {player}
  question="How does latency change as the load increases?"
  stageHeight="21rem"
  actions={() => buttons}
>
  {#snippet stage()}
    <div class="ui-columns">
      <LatencyCurve
        curve={isLimited ? curves.limited : curves.unlimited}
        perSecond={setup.perSecond}
        onchoose={(perSecond) => playWith(player, { perSecond })}
      />
      <QueuePicture state={player.state} />
    </div>
  {/snippet}
</Figure>
