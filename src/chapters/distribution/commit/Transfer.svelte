<script lang="ts">
// Figure: every combination of a node and a message at which it can crash during a transfer.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { DatabaseScenario } from '../../../kit/worlds/database/scenario.ts';
import TransferStage from './TransferStage.svelte';
import { transfer } from './transfer.ts';

/** The time span of the message diagram. A transfer takes about 10 ms. */
const WINDOW_TICKS = 16_000;
</script>

<Figure
  scenario={transfer}
  question="Does it matter which node crashes, or when?"
  stageLabel="Money"
  stageHeight="24rem"
  actions="none"
  tabs={[{ id: 'messages', label: 'Messages', body: messages }]}
>
  {#snippet stage(player)}
    <TransferStage {player} />
  {/snippet}
</Figure>

{#snippet messages(player: PlayerOf<DatabaseScenario>)}
  <Lazy
    load={() => import('../../../kit/draw/SpaceTime.svelte')}
    props={{ state: player.state.cluster, nowTicks: player.nowTicks, windowTicks: WINDOW_TICKS }}
  />
{/snippet}
