<script lang="ts">
// The two sides of a partition, and the votes that the candidate on each has collected.

import Server from '../../../kit/draw/Server.svelte';
import { listText } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import ServerRow from '../../../systems/raft/draw/ServerRow.svelte';
import { serverName } from '../../../systems/raft/what-if.ts';
import { RUNS, SIDES } from './what-if.ts';

function describe({ needed, leaders }: (typeof RUNS)[number]): Position {
  const names = listText(leaders.toSorted().map(serverName));
  const answers = [
    `Neither side can collect ${needed} votes, so the cluster has no leader.`,
    `Only one side can collect ${needed} votes, so ${names} is the only leader.`,
    `The network splits two servers from three. Each side has the ${needed} votes needed, so ${names} both lead.`,
  ];
  return {
    stop: needed,
    answer: answers[leaders.length]!,
    outcomes: { Leaders: outcome(['none', 'one', 'two'][leaders.length]!, leaders.length === 1) },
  };
}
</script>

<WhatIf
  question="What if a leader needed only two votes?"
  control="Votes needed"
  origin="the engine, with its quorum edited"
  chapter="distribution/election"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ needed, votes, leaders })}
    <div class="sides">
      {#each SIDES as side, index (index)}
        {const voters = $derived(side.filter((id) => votes[id - 1] === votes[side[0]! - 1]))}
        {#if index > 0}<p class="partition ui-bad"><b class="ui-label">partition</b></p>{/if}
        <div style:flex={side.length}>
          <ServerRow label="Side {index + 1}">
            {#each side as id (id)}
              {const isLeader = $derived(leaders.includes(id))}
              {const isCandidate = $derived(votes[id - 1] === id)}
              <Server node={0} name={serverName(id)} {isLeader} {isCandidate}>
                {#if isLeader}<b>leader</b>{:else if isCandidate}too few votes{:else}voted for&nbsp;{serverName(
                    votes[id - 1]!,
                  )}{/if}
              </Server>
            {/each}
          </ServerRow>
          <p class="votes ui-row">
            votes
            {#each voters as id (id)}<span class="node">{serverName(id)}</span>{/each}
            {#each { length: Math.max(needed - voters.length, 0) }}<span class="node missing"
              ></span>{/each}
          </p>
        </div>
      {/each}
    </div>
  {/snippet}
</WhatIf>

<style>
.sides {
  --tone: var(--ink-soft);
  display: flex;
  gap: 2.5cqw;
  padding-block-start: var(--space-3);
}

.partition {
  border-left: 3px dashed;
}

.ui-label {
  translate: -50% -100%;
}

.votes {
  --gap: 1px;
  justify-content: center;
  margin-block-start: var(--space-2);
}

.node:first-of-type {
  margin-inline-start: 2px;
}

.missing {
  background: none;
  border: var(--stroke) dashed var(--tone);
}
</style>
