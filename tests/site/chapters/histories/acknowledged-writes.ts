// The runs of the page's cues, and a power cut at each event of a write.

import { cues } from '../../../../src/chapters/durability/acknowledged-writes/cues.ts';

export default () => [
  ...Object.values(cues).map(({ given, play }) => [...given, ...play]),
  ...Array.from({ length: 9 }, (_, nth) => [
    { do: 'write', sync: 'normal', pauses: true },
    { do: 'cut', after: nth + 1 },
    { do: 'restart', survive: 'nothing' },
  ]),
  ...Array.from({ length: 9 }, (_, nth) => [
    { do: 'write', sync: 'full' },
    { do: 'cut', after: nth + 1 },
    { do: 'restart', survive: 'nothing' },
  ]),
];
