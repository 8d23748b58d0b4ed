// Scenario: a connection pool fails without any load, because requests leak its connections or
// because the server has closed them.

import { boolean, oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import { type Connection, type Outcome, POOL_SIZE, Pool, SERVER_IDLE_HOURS_MAX } from './pool.ts';

export interface PoolAction {
  readonly do: 'run';
  readonly trouble: 'leak' | 'idle';
  readonly isFixed: boolean;
}

interface PoolState {
  readonly connections: readonly Connection[];
  readonly outcomes: readonly Outcome[];
}

interface PoolEvent extends PoolState {
  readonly type: 'pool.open' | 'pool.request' | 'pool.wait';
}

const NIGHT_HOURS = 10;

export const runPool = (trouble: PoolAction['trouble'], isFixed = false): PoolAction => ({
  do: 'run',
  trouble,
  isFixed,
});

function apply({ trace }: Context<PoolEvent>, { trouble, isFixed }: PoolAction): void {
  const pool = new Pool(isFixed);
  const outcomes: Outcome[] = [];
  const emit = (type: PoolEvent['type']): void =>
    trace({ type, ...structuredClone({ connections: pool.connections, outcomes }) });
  const request = (throws: boolean): void => {
    outcomes.push(pool.request(throws));
    emit('pool.request');
  };
  emit('pool.open');
  request(false);
  if (trouble === 'leak') for (let i = 0; i < POOL_SIZE; i++) request(true);
  else {
    pool.wait(NIGHT_HOURS);
    emit('pool.wait');
  }
  request(false);
}

function sentenceOf({ type, connections, outcomes }: PoolEvent): string {
  if (type === 'pool.open') return `The pool has ${POOL_SIZE} open connections.`;
  if (type === 'pool.wait')
    return `After ${SERVER_IDLE_HOURS_MAX} idle hours, the server closes the connections. The pool still lists them as free.`;
  const leaked = connections.filter(({ isInUse }) => isInUse).length;
  switch (outcomes.at(-1) as Outcome) {
    case 'ok':
      if (outcomes.length === 1)
        return 'A request borrows a connection, runs its query, and releases the connection.';
      return outcomes.includes('threw')
        ? `The pool still has all ${POOL_SIZE} connections, so the next request succeeds.`
        : 'The first connection has been idle for too long, so the pool replaces it before lending it, and the request succeeds.';
    case 'threw':
      return leaked > 0
        ? `A request throws before it releases its connection. The pool has now lost ${leaked} of ${POOL_SIZE}.`
        : 'A request throws, but its finally block releases the connection.';
    case 'timed out':
      return 'The requests that threw never released their connections, so the next request times out waiting for a connection.';
    case 'gone away':
      return 'The server closed the idle connections, so the next request gets a closed connection and fails with “server has gone away”.';
  }
}

export const pool = defineScenario<Context<PoolEvent>, PoolAction, PoolState, PoolEvent>({
  id: 'pool',
  script: [runPool('leak')],
  actions: {
    run: {
      label: ({ trouble, isFixed }) => `${trouble}${isFixed ? ', fixed' : ''}`,
      fields: { trouble: oneOf(['leak', 'idle']), isFixed: boolean },
    },
  },
  create: (context) => context,
  apply,
  initial: { connections: new Pool(false).connections, outcomes: [] },
  project: (_, { event: { connections, outcomes } }) => ({ connections, outcomes }),
  opening: 'No request has arrived yet.',
  poster: () => 1,
  prompt: `The pool has ${POOL_SIZE} connections, and requests arrive one at a time. Let some of them throw.`,
  events: { 'pool.open': sentenceOf, 'pool.request': sentenceOf, 'pool.wait': sentenceOf },
  narrate({ action, entries }) {
    // A leak is narrated at its first and last connection, and its fix only once.
    const shown = action.trouble === 'idle' ? [1, 2, 3] : [1, action.isFixed ? 5 : 2, 5, 6];
    return entries
      .filter((_, position) => shown.includes(position))
      .map((at) => ({
        at,
        caption: sentenceOf(at.event),
        focus: 'connections',
        phrase: at === entries[5] ? 'One request after another throws' : undefined,
      }));
  },
});
