// The code behind the lab's steps. story.ts names one of these for each event.

import { type Breakpoints, labeled, plain } from '../../kit/play/breakpoint.ts';
import { FIND_ABORT } from '../../systems/database/common-breakpoints.ts';
import { ELECTED } from '../../systems/raft/common-breakpoints.ts';

const CLIENT = 'engine/distributed/client/transaction.ts';
const COMMIT = { path: CLIENT, symbol: 'SteppedTransaction.commit' };
const VALIDATE = { ...FIND_ABORT, line: 'return changed && answer(' };

export default {
  abort: {
    ...VALIDATE,
    note: 'The variable “reads” holds the bands. A key in one of them has been written since the read version.',
    values: [
      plain('changed'),
      labeled('written at', 'this.written.versionOf(changed)'),
      'readVersion',
    ],
  },
  commit: {
    ...VALIDATE,
    note: 'The variable “reads” holds the bands, if any. No key in them has changed.',
    values: ['changed', 'readVersion', 'version'],
  },
  duplicate: {
    path: FIND_ABORT.path,
    symbol: 'CoordinatorState.#commit',
    line: 'return session.decision',
    values: ['request', 'session.request', 'session.decision.version'],
  },
  read: {
    path: CLIENT,
    symbol: 'SteppedTransaction.#read',
    line: 'yield* waitForAll',
    values: [plain('start', 'ranges[0].start'), 'readPoint.version'],
  },
  ownRead: {
    path: CLIENT,
    symbol: 'SteppedTransaction.getMany',
    line: 'return read.values([])',
    values: [plain('key', 'keys[0]'), 'read.storedKeys.length'],
  },
  write: 'No server runs any code. The client appends the write to a batch in its own memory.',
  rollback: 'No server runs any code. The client discards its batch of writes.',
  readOnly: { ...COMMIT, line: 'if (writes.count === 0)', values: ['writes.count', 'readVersion'] },
  send: {
    ...COMMIT,
    line: 'this.#client.commit(',
    values: ['writes.count', 'readVersion'],
  },
  'lab.store': {
    path: 'engine/distributed/storage/apply-writes.ts',
    symbol: 'applyWrites',
    line: 'const value =',
    note: 'Each storage server keeps only the writes to its own range.',
    values: [plain('key')],
  },
  'lab.elect': { ...ELECTED, values: ELECTED.values.slice(1) },
  'lab.crash': 'No code runs. A crash stops the leader without warning.',
  'lab.restart': 'The simulator starts a new process, which has only the files on its disk.',
  'lab.start': 'One transaction has written the initial data. Ann and Bob have not begun.',
} satisfies Breakpoints;
