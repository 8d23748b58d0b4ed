import {
  COPY_SECOND,
  DROP_LAST,
  FLIP_LENGTH,
  flip,
  HEADER_BYTES,
  LAST_RECORD_OFFSET,
  TEAR_LAST,
} from '../../../../src/chapters/durability/log-bytes/facts.ts';
import { APPEND, SCRIPT } from '../../../../src/chapters/durability/log-bytes/scenario.ts';
import { PLACES } from '../../../../src/chapters/durability/log-bytes/world.ts';

export default () =>
  [
    [flip(2), flip(4), APPEND, { do: 'mend' }],
    [flip(5)],
    [{ ...APPEND, do: 'tear' }, { do: 'mend' }, APPEND],
    ...PLACES.map((reached) => [
      { ...APPEND, do: 'interrupt', reached, end: 260 },
      { do: 'crash' },
    ]),
    [flip(2), { do: 'crash' }],
    [FLIP_LENGTH],
    [COPY_SECOND],
    [TEAR_LAST],
    [DROP_LAST],
    [{ do: 'set', offset: 1, value: 0 }],
    [{ do: 'set', offset: HEADER_BYTES, value: 255 }],
    ...[0, 5, HEADER_BYTES, LAST_RECORD_OFFSET + 3].map((size) => [{ do: 'truncate', size }]),
  ].map((actions) => [...SCRIPT, ...actions]);
