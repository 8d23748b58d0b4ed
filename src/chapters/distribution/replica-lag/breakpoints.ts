// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain, server } from '../../../kit/play/breakpoint.ts';

const REPLICA = 'src/chapters/distribution/replica-lag/replica.ts';

const POSITION = labeled('this.position (last record)', 'this.position');

const respond = {
  path: REPLICA,
  symbol: 'Replica.#read',
  line: 'const isCaughtUp',
  values: [POSITION, 'required', 'isCaughtUp'],
};

export default {
  respond: { ...respond, values: [POSITION, 'required', plain('this.value')] },
  hold: {
    ...respond,
    isNext: true,
    note: 'The condition is false, so the server sends nothing and checks again after each message.',
  },
  read: {
    ...respond,
    line: 'this.#sendWhenReady(',
    note: 'A read names the log position that the server must have reached. 0 accepts any position.',
    isNext: true,
    values: [server('client'), 'required'],
  },
  write: {
    path: REPLICA,
    symbol: 'Replica.#write',
    line: 'const position',
    values: [server('client'), plain('value'), 'position'],
  },
  saved: {
    path: REPLICA,
    symbol: 'Replica.#write',
    line: 'const isSaved',
    values: [
      labeled('count (servers with the record)', 'count'),
      labeled('replicas required', 'this.#roles.replicas'),
      'isSaved',
    ],
  },
} satisfies Breakpoints;
