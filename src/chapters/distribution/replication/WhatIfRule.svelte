<script lang="ts">
// The servers that hold a write before and after a failover, if one part of the commit rule differs.

import Server from '../../../kit/draw/Server.svelte';
import { plural } from '../../../kit/text/format.ts';
import { outcome } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import ServerRow from '../../../systems/raft/draw/ServerRow.svelte';
import { serverName } from '../../../systems/raft/what-if.ts';
import { OLD_TERM_RUNS, RUNS } from './what-if.ts';

const copies = RUNS.map(({ copies, before, after, acceptsWrites }) => {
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
    concept: 'committed',
    moments: {
      'V acknowledges a sale': before,
      'V and W crash, and the others elect a leader': after,
    },
  };
});
const terms = OLD_TERM_RUNS.map(({ checksTerm, isCommitted, before, after }) => ({
  stop: checksTerm ? 'on' : 'off',
  answer: isCommitted
    ? 'Without the check, V commits x=old. Z then overwrites a committed entry.'
    : 'With the check, V waits. Z overwrites an entry that was never committed.',
  outcomes: { 'Z erases': outcome(isCommitted ? 'a commit' : 'no commit', !isCommitted) },
  concept: isCommitted ? 'committed' : 'durable',
  moments: {
    [`V counts three copies, and ${isCommitted ? 'commits' : 'waits'}`]: before,
    'V crashes, and Z is elected': after,
  },
}));

let { rule }: { rule: 'copies' | 'term' } = $props();
const write = $derived(rule === 'copies' ? 'sale' : 'x=old');
</script>

<WhatIf
  {...rule === 'copies'
    ? { question: 'What if a write needed only two copies?', control: 'Copies needed', opensOn: 1 }
    : { question: 'What if three copies committed an old entry?', control: 'Term check' }}
  origin="the engine, with its commit rule edited"
  chapter="distribution/replication"
  runs={[...(rule === 'copies' ? copies : terms)]}
  describe={(position) => position}
>
  {#snippet drawing({ moments, concept })}
    <div class="ui-stack" style:--tone="var(--ink-soft)">
      {#each Object.entries(moments) as [label, servers], at (label)}
        <div>
          <p>{at + 1}. {label}.</p>
          <ServerRow {label}>
            {#each servers as { id, hasWrite, ...status } (id)}
              <Server node={0} name={serverName(id)} isCompact {...status}>
                {#if hasWrite}
                  <p class="shape" data-concept={status.isDown ? 'aborted' : concept}>{write}</p>
                {:else if status.isLeader}<b class="ui-bad">no {write}</b>{/if}
              </Server>
            {/each}
          </ServerRow>
        </div>
      {/each}
    </div>
  {/snippet}
</WhatIf>
