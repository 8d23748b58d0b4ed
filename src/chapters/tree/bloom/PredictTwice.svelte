<script lang="ts">
// Prediction: how does doubling the bits per key change the false positive rate? The answer is
// measured on real filters.
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { bloom, filterAsked } from './scenario.ts';
import { measureFilter } from './sweeps.ts';

const KEYS = 1024;
const ASKED = 10_000;
const BITS = 5;
const historyOf = (bits: number) => ({
  ...scriptOf(bloom),
  actions: filterAsked(KEYS, bits, ASKED),
});

/** Returns the factor by which doubling the filter's size reduces false positives. */
function ratio(): number {
  const [few = 0, twice = 1] = [BITS, 2 * BITS].map(
    (bits) => measureFilter(run(bloom, historyOf(bits)).entries)['measured'],
  );
  return few / twice;
}

function answer(): string {
  const times = ratio();
  if (times < 3) return 'half';
  return times < 6 ? 'quarter' : 'tenth';
}

const see = () => showRun(bloom.id, historyOf(2 * BITS));
</script>

<Prediction
  id="bloom/twice-the-bits"
  question="At 5 bits per key, about one missing key in eleven is a false positive. How many false positives remain at 10 bits per key?"
  choices={[
    {
      id: 'half',
      text: 'About half as many: twice the space halves the errors.',
      why: 'That would be true if each key set only one bit. The larger filter also uses more probes per key, and all of them must hit a 1 by accident.',
    },
    {
      id: 'quarter',
      text: 'About a quarter.',
      why: 'The improvement is larger. Doubling the bits per key also doubles the number of probes, and every probe must hit a 1 by accident.',
    },
    {
      id: 'tenth',
      text: 'About a tenth, or less.',
      why: 'About half the bits are set in either filter, but the larger one uses twice as many probes. A one-in-eleven accident now has to happen twice, which gives about one in 121.',
    },
  ]}
  {answer}
  onsee={see}
/>
