<script lang="ts" module>
// Figure: two clusters under the same faults, one with lease reads, and their client histories.
import { prepare } from '../../../kit/play/history.ts';
import { leases } from './lease-scenario.ts';

await prepare(leases);
</script>

<script lang="ts">
import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import PairFigure from '../../../kit/worlds/raft/PairFigure.svelte';
import type { PairScenario, Side } from '../../../kit/worlds/raft/pair.ts';
import Judgment from './Judgment.svelte';

const FROM_TICKS = 450_000;
const TO_TICKS = 2_000_000;

/** Returns the events of one cluster up to the cursor. */
function saidBy(player: PlayerOf<PairScenario>, side: Side): Recorded<WorldEvent>[] {
  return player.entries
    .slice(0, player.cursor)
    .flatMap((entry) =>
      entry.event.side === side ? [{ ...entry, event: entry.event.event }] : [],
    );
}
</script>

<div style:--ring="18rem">
  <PairFigure
    scenario={leases}
    names={['Lease reads', 'ReadIndex reads']}
    question="C doesn’t know that it was deposed. What does it return?"
    stageHeight="37rem"
  >
    {#snippet below(player, side, { clients })}
      <Judgment
        entries={saidBy(player, side)}
        lanes={clients.map(letterOf)}
        fromTicks={FROM_TICKS}
        toTicks={TO_TICKS}
      />
    {/snippet}
  </PairFigure>
</div>
