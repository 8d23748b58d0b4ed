// The prediction of the Bloom filter page. Its answer is measured on real filters.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { bloom, filterAsked } from './scenario.ts';
import { ASKED, measureFilter } from './sweep.ts';

const historyOf = (bits: number) => ({
  ...scriptOf(bloom),
  actions: filterAsked(1024, bits, ASKED),
});
const rateAt = (bits: number) =>
  measureFilter(run(bloom, historyOf(bits)).entries)['measured'] ?? 1;
const gain = rateAt(5) / rateAt(10);

export const twiceTheBits: PredictionDeclaration = {
  id: 'bloom/twice-the-bits',
  question:
    'At 5 bits per key, about one missing key in eleven is a false positive. How many false positives remain at 10 bits per key?',
  choices: [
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
  ],
  answer: gain < 3 ? 'half' : gain < 6 ? 'quarter' : 'tenth',
  see: linkToRun(bloom.id, historyOf(10)),
};
