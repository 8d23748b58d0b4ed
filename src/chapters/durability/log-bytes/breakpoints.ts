// The code that the steps of the opening figure are about.

import { type Breakpoints, checksum, labeled } from '../../../kit/play/breakpoint.ts';

const READER = 'engine/lsm/wal/reader.ts';
const FRAME = { path: 'engine/lsm/wal/writer.ts', symbol: 'LogWriter.#frame' };
const AT = { path: READER, symbol: 'LogReader.at' };
const BAD_RECORD = { path: 'engine/lsm/wal/recover.ts', symbol: 'Recovery.#handleBadRecord' };

const VERIFY = {
  ...AT,
  line: 'computed !== stored',
  values: ['offset', checksum('computed'), checksum('stored')],
};
const IS_BAD = 'offset === $event.offset';
const IS_DEFAULT_MODE = "mode === 'tolerate-torn-tail'";
const EVIDENCE = [
  'offset',
  labeled('promisedBytes (by later records)', 'promisedBytes'),
  'corrupt',
];

export default {
  'wal.replay.record': VERIFY,
  'wal.replay.bad': [
    { for: { reason: 'payload checksum' }, ...VERIFY, when: IS_BAD },
    {
      for: { reason: 'header checksum' },
      path: READER,
      symbol: 'LogReader.#frameAt',
      line: 'crc !== frameCrc',
      when: IS_BAD,
      values: [
        'offset',
        checksum('crc'),
        checksum('frameCrc(…)', 'frameCrc(this.#window, start, seed)'),
      ],
    },
    {
      for: { reason: 'file header' },
      path: READER,
      symbol: 'LogReader.header',
      values: ['fileName', 'error.code'],
    },
    { ...AT, when: IS_BAD, values: ['offset', 'end', 'limit'] },
  ],
  'log.frame': { ...FRAME, line: 'at.length', values: ['payload.length', 'FRAME_BYTES'] },
  'log.checksum': {
    ...FRAME,
    line: 'at.payloadCrc',
    values: ['payload.length', checksum('crc32(…)', 'crc32(payload, 0, payload.length, seed)')],
  },
  acknowledge: 'No more code runs. The call that wrote the record returns to the client.',
  'torn tail': { ...BAD_RECORD, line: '&& !corrupt', when: IS_DEFAULT_MODE, values: EVIDENCE },
  refusal: { ...BAD_RECORD, line: 'throw recoveryError', when: IS_DEFAULT_MODE, values: EVIDENCE },
  'log.change': 'No code runs. The bytes change on disk, and the store is not told.',
  'log.cut': 'No code runs. A power cut stops the engine without warning.',
  'log.discard': 'No code runs. A real store would continue in a new log instead.',
  'log.reject': 'No code runs. The limit is the figure’s, and not the engine’s.',
} satisfies Breakpoints;
