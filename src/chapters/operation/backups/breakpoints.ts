// The code behind the steps of the mistaken DELETE and its repair.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import sql from '../../../systems/sql/common-breakpoints.ts';

const RESTORE = {
  path: 'engine/archive/restore.ts',
  symbol: 'restoreUntil',
  line: 'while (!samePosition(',
  note: 'The loop replays the archived commits onto the backup, up to position.',
  values: [plain('position', 'new Date(position.timeMs).toISOString().slice(11, 16)')],
};

export default {
  restore: RESTORE,
  lastGood: {
    ...RESTORE,
    note: 'The loop stops at position, just before the DELETE, so it also omits the orders after it.',
  },
  tooFar: {
    ...RESTORE,
    note: 'The loop replays every archived commit up to position, and the DELETE is one of them.',
  },
  delete: {
    path: 'engine/sql/modify/update-delete.ts',
    symbol: 'deleteAll',
    line: 'yield* write(',
    isNext: true,
    values: ['table.name', labeled('rows deleted', 'changes')],
  },
  replicate: {
    path: 'engine/distributed/storage/apply-writes.ts',
    symbol: 'applyWrites',
    line: 'deleteIn({',
    note: 'Each replica applies the statement as one range delete, which covers all of the orders.',
    values: [plain('kind', "kind === KIND_DELETE_RANGE ? 'range delete' : kind")],
  },
  copy: {
    ...sql['sql.row'],
    values: ['after.row', labeled('rows, with this one', 'pending.writes.length + 1')],
  },
  'shop.archive': 'No code runs. This step shows the archive before the mistake.',
} satisfies Breakpoints;
