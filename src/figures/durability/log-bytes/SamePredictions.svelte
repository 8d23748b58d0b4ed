<script lang="ts">
// Two predictions for the figure in SameFlip.svelte. The answers come from running the engine.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { keptWrites } from './outcome.ts';
import { caseOf, logOf } from './projection.ts';
import { flipOf, SCRIPT, sameFlip } from './scenario.ts';

let { onsee }: { onsee: (write: number) => void } = $props();

/** Returns `refuses`, or `opens-N` where N is the number of recovered writes. */
function outcomeOfFlip(write: number): string {
  const { state: before } = madeBy(sameFlip, SCRIPT);
  const { state } = madeBy(sameFlip, [...SCRIPT, flipOf(before, write, 'payload')]);
  const each = caseOf(state, 'sync full');
  return each.phase === 'refused' ? 'refuses' : `opens-${keptWrites(each, logOf(state, 'full'))}`;
}

const REPAIRS = {
  id: 'opens-5',
  text: 'It opens with all five writes: the checksum says which bit was wrong.',
  why: 'A checksum says that something is wrong, never what. Nothing can put the bit back.',
};
</script>

<Prediction
  id="log-bytes/flip-second"
  question="Every write was synced. Then one bit of record 2 flips. What does opening the store do, in the default mode?"
  choices={[
    REPAIRS,
    {
      id: 'opens-4',
      text: 'It opens with four writes: record 2 is left out.',
      why: 'Then the later writes would stand on one that is missing. Only skip-corrupt does that, and only when it is asked to.',
    },
    {
      id: 'opens-1',
      text: 'It opens with one write: the log ends before record 2.',
      why: 'That would throw away three good writes without a word. Records 3, 4 and 5 say that record 2 had been durable, so this is no torn tail.',
    },
    {
      id: 'refuses',
      text: 'It refuses to open.',
      why: 'Records 3, 4 and 5 say that record 2 had been durable. Durable bytes don’t tear, so this is corruption.',
    },
  ]}
  answer={() => outcomeOfFlip(1)}
  onsee={() => onsee(1)}
/>

<Prediction
  id="log-bytes/flip-last"
  question="Now one bit of record 5 flips, the last. It was synced and acknowledged like the others. And now?"
  choices={[
    REPAIRS,
    {
      id: 'opens-4',
      text: 'It opens with four writes.',
      why: 'Record 5 was durable, but no record after it says so. For all that the log can tell, it is a torn tail.',
    },
    {
      id: 'refuses',
      text: 'It refuses to open.',
      why: 'It would have to know that record 5 was durable. A record can’t say that about itself, because it is written before its own sync.',
    },
  ]}
  answer={() => outcomeOfFlip(4)}
  onsee={() => onsee(4)}
/>
