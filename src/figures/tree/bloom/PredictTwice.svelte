<script lang="ts">
// Prediction: how does doubling the bits per key change the false positive rate? The answer is
// measured on real filters.
import Prediction from '../../../exercise/Prediction.svelte';
import { run, scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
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
  question="With 5 bits for each key, about one missing key in eleven is answered “maybe”. How many are left with 10 bits?"
  choices={[
    {
      id: 'half',
      text: 'About half as many: twice the space, half the mistakes.',
      why: 'Half of it would be so if a key had the same number of bits in a table twice as large, and that number were one. But there are more of them now, and all must be 1 by accident.',
    },
    {
      id: 'quarter',
      text: 'About a quarter.',
      why: 'It is better than that. With twice the bits a key has twice as many, and each of the old ones and each of the new ones must be 1 by accident.',
    },
    {
      id: 'tenth',
      text: 'About a tenth, or less.',
      why: 'About half of all bits are set in either filter. A key has twice as many now, so what was a chance of one in eleven has to happen twice: one in 121, near enough.',
    },
  ]}
  {answer}
  onsee={see}
/>
