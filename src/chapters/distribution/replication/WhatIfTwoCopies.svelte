<script lang="ts">
// The servers that hold a write when it is acknowledged, and after a failover.

import { plural } from '../../../kit/ui/format.ts';
import { serverName } from '../../../kit/what-if/cluster.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Moment from './Moment.svelte';
import { RUNS } from './what-if.ts';

function describe({ copies, after, acceptsWrites }: (typeof RUNS)[number]): Position {
  const { id, hasWrite } = after.find(({ isLeader }) => isLeader)!;
  const leader = `A sale has ${plural(copies, 'copy', 'copies')} when two servers crash. The new leader, ${serverName(id)},`;
  return {
    stop: copies,
    answer: hasWrite
      ? `${leader} has the sale, ${acceptsWrites ? 'and three servers can' : 'but three servers can’t'} store ${copies} copies of the next write.`
      : `${leader} has none, so the sale is lost.`,
    outcomes: {
      'The sale': outcome(hasWrite ? 'kept' : 'lost', hasWrite),
      'Next write': outcome(acceptsWrites ? 'commits' : 'blocked', acceptsWrites),
    },
  };
}
</script>

<WhatIf
  question="What if a write needed only two copies?"
  control="Copies needed"
  opensOn={1}
  origin="the engine, with its commit rule edited"
  chapter="distribution/replication"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ before, after })}
    <div class="ui-stack">
      <Moment label="1. V acknowledges a sale." servers={before} write="sale" />
      <Moment
        label="2. V and W crash, and the others elect a leader."
        servers={after}
        write="sale"
      />
    </div>
  {/snippet}
</WhatIf>
