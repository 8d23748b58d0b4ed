<script lang="ts" module>
// Figure: two clusters under the same faults, one with lease reads, and their client histories.
import { prepare } from '../../../kit/play/history.ts';
import { leases } from './lease-scenario.ts';

await prepare(leases);
</script>

<script lang="ts">
import { letterOf } from '../../../kit/draw/nodes.ts';
import PairFigure from '../../../kit/worlds/raft/PairFigure.svelte';
import { eventsOf } from '../../../kit/worlds/raft/pair.ts';
import Judgment from './Judgment.svelte';

const FROM_TICKS = 450_000;
const TO_TICKS = 2_000_000;
</script>

<PairFigure
  scenario={leases}
  names={['Lease reads', 'ReadIndex reads']}
  question="C doesn’t know that it was deposed. What does it return?"
  stageHeight="37rem"
>
  {#snippet below(player, side, { clients })}
    <Judgment
      entries={eventsOf(player.entries.slice(0, player.cursor), side)}
      lanes={clients.map(letterOf)}
      fromTicks={FROM_TICKS}
      toTicks={TO_TICKS}
    />
  {/snippet}
</PairFigure>
