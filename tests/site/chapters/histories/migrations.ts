// Updates before and during the build, and a power cut with an open batch.

import {
  CRASH,
  MIDWAY,
  SLOW_WRITER,
  update,
} from '../../../../src/chapters/sql/migrations/build-scenario.ts';

export default () => [
  ...[4, 5, 6].map((id) => [...MIDWAY, { do: 'race', id }]),
  ...[1, 8].map((id) => [...MIDWAY, update(id)]),
  [update(1), ...MIDWAY, CRASH],
  [...MIDWAY, { do: 'start', id: 2 }, { do: 'finish' }],
  SLOW_WRITER,
];
