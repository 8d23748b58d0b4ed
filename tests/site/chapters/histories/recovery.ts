// Power cuts throughout the crash figure's run, on each kind of disk.

import { crashWith, SIXTH_LOGGED } from '../../../../src/chapters/durability/recovery/facts.ts';

const STRIDE = 9;
const CURSORS = Array.from({ length: SIXTH_LOGGED / STRIDE }, (_, nth) => 1 + nth * STRIDE);

export default () =>
  (['torn', 'nothing', 'everything'] as const)
    .flatMap((survive) =>
      [false, true].flatMap((lies) =>
        [Infinity, SIXTH_LOGGED, ...CURSORS].map((cursor) => crashWith(survive, { lies, cursor })),
      ),
    )
    .map(({ given, play }) => [...given, play]);
