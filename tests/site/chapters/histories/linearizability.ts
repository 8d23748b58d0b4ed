// Edits of the results in each named history.

import { NAMED, NAMES } from '../../../../src/chapters/distribution/linearizability/calls.ts';

export default () =>
  NAMES.map((name) => [
    { do: 'pick', name },
    { do: 'place', put: 1, tenths: 90 },
    ...NAMED[name].flatMap(({ kind }, call) =>
      kind === 'get' ? [null, '1', '2'].map((value) => ({ do: 'answer', call, value })) : [],
    ),
  ]);
