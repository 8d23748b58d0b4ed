<script lang="ts">
// Exercise: find how many crashes it takes to block a transfer that commits through a replicated
// log.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Figure from '../../../player/Figure.svelte';
import Bank from './Bank.svelte';
import LogTape from './LogTape.svelte';
import { STOPPED, stopsLog, stopTheLog } from './stuck.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="commit/stop-the-log"
  {label}
  title="Stop the log"
  scenario={stopTheLog}
  check={stopsLog}
  hints={[
    'When the leader is down, the other coordinators elect a new one. How many does an election take?',
    'An entry counts once a majority has it. Leave fewer than that.',
  ]}
  solution={{
    actions: STOPPED,
    say: 'With A and B down, C is one of three coordinators. It can’t win an election, and nothing is added to the log.',
  }}
  {children}
>
  {#snippet arena(own)}
    <Figure
      scenario={stopTheLog}
      player={own}
      question="How many servers have to die before a transfer gets stuck?"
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
