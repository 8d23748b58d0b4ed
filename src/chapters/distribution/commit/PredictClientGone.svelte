<script lang="ts">
// Prediction: what happens if the client crashes right after requesting the commit? An engine run
// supplies the answer.
import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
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
  question="A client reads both accounts and sends the transfer to the coordinators. It then crashes before any storage server has changed a balance. What happens to the transfer?"
  choices={[
    {
      id: 'committed',
      text: 'It is committed.',
      why: 'The request contains the whole transfer: the read set and both new balances. Once it is in the log, the client isn’t needed.',
    },
    {
      id: 'nothing',
      text: 'It is dropped, because its client can’t finish it.',
      why: 'The client has nothing left to do. Its request contains the whole transfer, including both new balances.',
    },
    {
      id: 'half',
      text: 'One account might change without the other.',
      why: 'Both new balances are in the same log entry, which commits atomically.',
    },
  ]}
  {answer}
  onsee={() =>
    showRun(
      transfer.id,
      { ...scriptOf(transfer), actions },
      whenCounted(madeBy(transfer, actions).entries),
    )}
/>
