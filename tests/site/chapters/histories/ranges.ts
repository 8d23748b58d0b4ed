// Reads of keys that exist and keys that don't, in each range.

import { ranges } from '../../../../src/chapters/distribution/ranges/scenario.ts';

export default () => [
  [
    ...ranges.script,
    ...['jay', 'aardvark', 'eel', 'zz', 'ant'].map((key) => ({ do: 'read', key })),
  ],
];
