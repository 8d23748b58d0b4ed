<script lang="ts">
// Exercise: make a server suspect a peer that is up.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { SOLUTION, suspectsLiveServer } from './check.ts';
import Messages from './Messages.svelte';
import { falseSuspicion } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="messages/false-suspicion"
  {label}
  title="Suspect the living"
  scenario={falseSuspicion}
  check={suspectsLiveServer}
  hints={[
    'A server is suspected when nothing of it has come for longer than the timeout. What keeps it from sending, and what keeps it from being heard?',
    'One message isn’t enough: the next heartbeat follows before the timeout. Whatever you do has to last.',
    'A pause of the sender will do, if it is longer than the timeout.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'B is paused for longer than the timeout. It could continue at any time, but the others hear nothing from it.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Messages {player} id="false-suspicion" question="All three servers work. Can one of them be suspected?" fixedTimeout />
  {/snippet}
</HistoryExercise>
