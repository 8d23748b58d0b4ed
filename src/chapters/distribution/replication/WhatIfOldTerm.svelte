<script lang="ts">
// Figure 8 with and without the check of the entry's term.
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Moment from './Moment.svelte';
import { OLD_TERM_RUNS } from './what-if.ts';

function describe({ checksTerm, isCommitted }: (typeof OLD_TERM_RUNS)[number]): Position {
  return {
    stop: checksTerm ? 'on' : 'off',
    answer: isCommitted
      ? 'Without the rule, V commits and applies x=old. Z then overwrites a committed entry.'
      : 'With the rule, V waits. Z overwrites an entry that no server has applied.',
    outcomes: { 'Z erases': outcome(isCommitted ? 'a commit' : 'no commit', !isCommitted) },
  };
}
</script>

<WhatIf
  question="What if three copies committed an old entry?"
  control="Term check"
  origin="the engine, with its commit rule edited"
  chapter="distribution/replication"
  runs={OLD_TERM_RUNS}
  {describe}
>
  {#snippet drawing({ before, after, isCommitted })}
    {const concept = $derived(isCommitted ? 'committed' : 'durable')}
    {const label = $derived(`1. V counts three copies, and ${isCommitted ? 'commits' : 'waits'}.`)}
    <div class="ui-stack">
      <Moment {label} servers={before} write="x=old" {concept} />
      <Moment label="2. V crashes, and Z is elected." servers={after} write="x=old" {concept} />
    </div>
  {/snippet}
</WhatIf>
