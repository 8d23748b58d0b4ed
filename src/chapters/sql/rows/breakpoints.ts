// The code behind the steps of the rows figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const REPLAY = { path: 'engine/lsm/wal/replay.ts', symbol: 'replayRecords' };
const LOG_WRITER = 'engine/lsm/wal/writer.ts';

export default {
  'shop.key': sql['sql.row'],
  'shop.create': 'No code runs. This step shows the table before the INSERT.',
  'file.append': {
    path: LOG_WRITER,
    symbol: 'LogWriter.#write',
    line: 'this.#file.append(',
    values: ['this.fileName', labeled('bytes in the record', 'this.#filledBytes')],
  },
  'file.durable': {
    path: LOG_WRITER,
    symbol: 'LogWriter.sync',
    line: 'syncFile(',
    values: ['this.fileName', labeled('bytes to sync', 'this.#size - this.durableBytes')],
  },
  replayed: {
    ...REPLAY,
    line: 'const cause',
    note: 'tryApply() applies all of the keys in the record.',
    values: ['found.valid', labeled('bytes in the record', 'found.size')],
  },
  'shop.recover': {
    ...REPLAY,
    values: [
      labeled('records replayed', 'records'),
      plain('found', "found ? 'invalid: ' + found.reason : 'the end of the log'"),
    ],
  },
} satisfies Breakpoints;
