// The code behind the steps of the deadlock figure.

import { type Breakpoints, plain } from '../../../kit/play/breakpoint.ts';

const MANAGER = 'engine/teaching/locks/lock-manager.ts';
/** The source of functions that name a transaction and a lock as the drawing does. */
const NAME = "(id) => 'T' + (id + 1)";
const LOCK = `(lock) => (${NAME})(lock.transaction) + ' on ' + lock.row`;
const REQUEST = plain('request', `(${LOCK})(request)`);
const locks = (list: string) => plain(list, `${list}.map(${LOCK})`);

export default {
  deadlock: {
    path: 'engine/teaching/locks/deadlock.ts',
    symbol: 'findDeadlock',
    line: 'victim: Math.max',
    values: [
      plain('cycle', `cycle.map(${NAME})`),
      plain('victim', `(${NAME})(Math.max(...cycle))`),
    ],
  },
  grant: {
    path: MANAGER,
    symbol: 'grantFromQueue',
    line: 'locks.holders = [',
    values: [REQUEST, 'request.mode', locks('others')],
  },
  wait: {
    path: MANAGER,
    symbol: 'grantFromQueue',
    line: 'locks.holders.some(',
    values: [REQUEST, 'request.mode', locks('locks.holders')],
  },
  release: {
    path: MANAGER,
    symbol: 'LockManager.release',
    line: 'return granted',
    values: [plain('transaction', `(${NAME})(transaction)`), locks('granted')],
  },
} satisfies Breakpoints;
