// Reads of keys that exist and keys that don't, and requests in the middle of a move.

import { ranges } from '../../../../src/chapters/distribution/ranges/scenario.ts';

export default () => [
  [
    ...ranges.script,
    ...['jay', 'aardvark', 'eel', 'zz', 'ant'].map((key) => ({ do: 'read', key })),
  ],
  [
    ...ranges.script,
    { do: 'move', key: 'hen', to: 11, hasTraffic: true, events: 1 },
    { do: 'read', key: 'gnu' },
    { do: 'write', key: 'jay' },
    { do: 'move', key: 'eel', to: 13, hasTraffic: true },
    { do: 'move', key: 'eel', to: 13 },
  ],
];
