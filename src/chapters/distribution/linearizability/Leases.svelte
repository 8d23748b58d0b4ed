<script lang="ts" module>
// Figure: two clusters under the same faults, of which one serves reads under a lease.
import { prepare } from '../../../kit/play/history.ts';
import { leases, READ_METHODS } from './lease-scenario.ts';

await prepare(leases);
</script>

<script lang="ts">
import PairFigure from '../../../systems/raft/draw/PairFigure.svelte';
import { eventsOf } from '../../../systems/raft/pair.ts';
import ReadScene from './ReadScene.svelte';
import VerdictStamp from './VerdictStamp.svelte';
import { judge } from './verdict.ts';
</script>

<PairFigure scenario={leases} names={READ_METHODS} question="May the old leader serve a read?">
  {#snippet cluster({ entries, cursor, nowTicks }, side, state)}
    <ReadScene {state} {nowTicks} partPrefix="side-{side}-" />
    <div class="ui-center">
      <VerdictStamp verdict={judge(eventsOf(entries.slice(0, cursor), side)).verdict} />
    </div>
  {/snippet}
</PairFigure>
