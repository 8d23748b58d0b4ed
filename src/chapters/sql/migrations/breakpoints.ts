// The code behind the steps of the index build figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const BUILD = 'engine/sql/schema/index-build.ts';
const CONFLICT = {
  path: 'engine/txn/committer.ts',
  symbol: 'Committer.#conflictOf',
  line: 'return changed !== undefined',
  // A row's key ends with its one-byte ID, and a definition's key with the 0 that terminates a name.
  values: [
    plain('changed', "changed.at(-1) ? 'order ' + changed.at(-1) : 'the table’s definition'"),
  ],
};

export default {
  'batch.read': {
    path: BUILD,
    symbol: 'backfillBatch',
    line: 'yield* indexRange(',
    values: ['rowsMax', 'result.rows', labeled('entries in pending', 'pending.writes.length')],
  },
  'batch.commit': {
    path: 'engine/sql/drivers/store.ts',
    symbol: 'SqlConnection.#commit',
    line: 'tx?.commit(',
    when: 'tx.writes.count > 0',
    note: 'One write is the position of the build, and the others are index entries.',
    values: ['tx.writes.count', 'conflict'],
  },
  'batch.abort': CONFLICT,
  'build.add': {
    path: BUILD,
    symbol: 'addIndex',
    line: 'yield* write(',
    values: ['build.index.name', 'build.index.state'],
  },
  'build.resume': {
    path: BUILD,
    symbol: 'defineIndex',
    line: 'return existing',
    values: ['index.name', 'index.state', 'isUnfinished'],
  },
  'build.publish': {
    path: BUILD,
    symbol: 'publishIndex',
    line: 'yield* write(',
    values: ['current.index.name'],
  },
  'build.crash': 'The build runs no code. After a power cut, only CREATE INDEX can resume it.',
  'writer.start': sql['sql.row'],
  'writer.abort': CONFLICT,
  stale: 'No code runs. The batch does not detect the update until it tries to commit.',
  retry: {
    path: BUILD,
    symbol: 'entriesOf',
    line: 'entries.push(',
    when: 'Number(row[0]) === $event.id',
    isNext: true,
    values: [labeled('key', 'row[0]'), labeled('entry', '[row[index.parts[0].column], row[0]]')],
  },
} satisfies Breakpoints;
