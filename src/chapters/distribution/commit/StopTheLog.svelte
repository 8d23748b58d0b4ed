<script lang="ts">
// Exercise: find how many crashes it takes to block a transfer that commits through a replicated
// log.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import Bank from './Bank.svelte';
import LogTape from './LogTape.svelte';
import { STOPPED, stopsLog, stopTheLog } from './stuck.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="commit/stop-the-log"
  {label}
  title="Block the replicated log"
  scenario={stopTheLog}
  check={stopsLog}
  hints={[
    'When the leader is down, the other coordinators elect a new one. How many votes does an election need?',
    'An entry commits once a majority of the coordinators has it. Leave fewer than a majority running.',
  ]}
  solution={{
    actions: STOPPED,
    message:
      'With A and B down, C is the only one of the three coordinators left. It can’t win an election, so no entry can commit.',
  }}
  {children}
>
  {#snippet arena(own)}
    <Figure
      scenario={stopTheLog}
      player={own}
      question="How many servers must crash to block a transfer?"
      stageLabel="Money"
      stageHeight="17rem"
      source={false}
    >
      {#snippet stage(player)}
        <Bank state={player.state} />
        <LogTape state={player.state} />
      {/snippet}
    </Figure>
  {/snippet}
</HistoryExercise>
