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

export default () =>
  [
    [flip(2), flip(4), APPEND, { do: 'mend' }],
    [flip(5)],
    [{ ...APPEND, do: 'tear' }, { do: 'mend' }, APPEND],
    [FLIP_LENGTH],
    [COPY_SECOND],
    [TEAR_LAST],
    [DROP_LAST],
    [{ do: 'set', offset: 1, value: 0 }],
    [{ do: 'set', offset: HEADER_BYTES, value: 255 }],
    ...[0, 5, HEADER_BYTES, LAST_RECORD_OFFSET + 3].map((size) => [{ do: 'truncate', size }]),
  ].map((actions) => [...SCRIPT, ...actions]);
