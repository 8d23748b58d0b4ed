<script lang="ts">
// Prediction: does a key inserted into a scanned range cause a conflict? An engine run supplies the
// answer.

import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { showRun } from '../../../sweep/show-run.ts';
import { validation } from './scenario.ts';

const made = madeBy(validation, validation.script);
const answer = () => (made.state.result === 'refused' ? 'refused' : 'commits');
</script>

<Prediction
  id="serializable/a-key-that-was-not-there"
  question="The transaction found no booking between 9:00 and 12:00. Meanwhile another one has booked 11:00. Now the first one wants to book 10:00. May it?"
  choices={[
    {
      id: 'commits',
      text: 'Yes: it has read no key that was changed, since there was none.',
      why: 'It has read that there was none. That is an answer, too, and it is no longer true.',
    },
    {
      id: 'other',
      text: 'Yes: the two bookings are different keys.',
      why: 'Which keys are written plays no part here. What counts is what was read, and 11:00 lies in that range.',
    },
    {
      id: 'refused',
      text: 'No: 11:00 lies in the range that it has read.',
      why: 'It looked at the whole range, gaps included, and the new key lies in one of the gaps.',
    },
  ]}
  {answer}
  onsee={() => showRun(validation.id, made.history)}
/>
