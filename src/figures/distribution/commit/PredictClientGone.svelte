<script lang="ts">
// Prediction: what happens if the client crashes right after requesting the commit? An engine run
// supplies the answer.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import {
  killed,
  MOMENTS,
  type Moment,
  PAYER,
  transfer,
  transferIn,
  whenCounted,
} from './transfer.ts';

const asked = MOMENTS.findLast(({ node }) => node === PAYER) as Moment;
const actions = killed(PAYER, asked);

function answer(): string {
  return transferIn(madeBy(transfer, actions).state) === undefined ? 'nothing' : 'committed';
}
</script>

<Prediction
  id="commit/client-gone"
  question="Client k has read both accounts and sends the transfer to the coordinators. Then k dies, before any server has been told to change a balance. What happens to the transfer?"
  choices={[
    {
      id: 'committed',
      text: 'It is committed.',
      why: 'The message holds the whole transfer: what was read, and both new balances. Once it is in the log, the client isn’t needed.',
    },
    {
      id: 'nothing',
      text: 'It is dropped, because its client can’t finish it.',
      why: 'There is nothing left to finish. The message holds the whole transfer, with both new balances.',
    },
    {
      id: 'half',
      text: 'One account may change and the other may not.',
      why: 'Both new balances stand in the same entry of the log, and an entry is there or it isn’t.',
    },
  ]}
  {answer}
  onsee={() =>
    showRun(transfer.id, { ...scriptOf(transfer), actions }, whenCounted(madeBy(transfer, actions).entries))}
/>
