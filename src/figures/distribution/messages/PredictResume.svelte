<script lang="ts">
// Prediction: what does a server believe when it resumes after a pause? A run supplies the answer.
import Prediction from '../../../exercise/Prediction.svelte';
import { run, scriptOf } from '../../../player/history.ts';
import { messages } from './scenario.ts';

const { entries } = run(messages, scriptOf(messages));
const suspects = entries.findIndex(
  ({ event, node }) => event.type === 'peer.suspect' && node === 3,
);
const resumed = entries.findIndex(({ event }) => event.type === 'node.resume');
const answer = () => (suspects > resumed ? 'both' : 'nobody');
</script>

<Prediction
  id="messages/resume"
  question="C was paused for 200 ms, and now continues. A and B worked all the time, and sent their heartbeats. Which of them does C suspect at that moment?"
  choices={[
    {
      id: 'nobody',
      text: 'Neither: their heartbeats have arrived meanwhile.',
      why: 'They have arrived, but C hasn’t read them yet, and looks at its clock first. By its clock, it has heard nothing for longer than the timeout.',
    },
    {
      id: 'both',
      text: 'A and B, both of them.',
      why: 'C doesn’t know that it was paused. By its clock, it has heard nothing for longer than the timeout, and the heartbeats that have arrived are still unread.',
    },
    {
      id: 'itself',
      text: 'Itself: it notices that it was paused.',
      why: 'It could notice that its own timer is late, and some systems do that. But this program only knows when it last heard from the others.',
    },
  ]}
  {answer}
  see={{ figure: messages.id, cursor: suspects + 1 }}
/>
