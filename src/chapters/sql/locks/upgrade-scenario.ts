// Scenario: two transactions share a lock and then both need it exclusively. The shared object is a
// row, one of MySQL's gaps, or SQLite's database file.
//
// The lock manager has only two modes, so an insert into a gap requests the gap exclusively. MySQL's
// insert intention lock also waits for every gap lock, but does not block other inserts. The SQLite
// case follows the default journal mode, in which a commit waits for the readers.

import type { LockMode } from '../../../kit/engine.ts';
import { boolean, oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import {
  LockRun,
  type LockView,
  nameOf,
  type Programs,
  type RowStatement,
  type StepEvent,
} from './run.ts';

export const OBJECTS = ['row', 'gap', 'file'] as const;
export type LockedObject = (typeof OBJECTS)[number];

export interface UpgradeAction {
  readonly do: 'run';
  readonly object: LockedObject;
  readonly isFixed: boolean;
}

export interface UpgradeState extends LockView {
  readonly setup: UpgradeAction;
}

interface BeginEvent {
  readonly type: 'lock.begin';
  readonly setup: UpgradeAction;
  readonly view: LockView;
}

type UpgradeEvent = BeginEvent | StepEvent;

interface Interleaving {
  readonly programs: Programs;
  /** Each step runs the next statement of these transactions. */
  readonly steps: readonly (readonly [transactions: readonly number[], sentence: string])[];
}

const [T1, T2] = [0, 1];

function locking(text: string, mode: LockMode, row: string): RowStatement {
  return { verb: mode === 'shared' ? 'SELECT' : 'UPDATE', row, mode, text };
}

const twice = (...statements: RowStatement[]): Programs => [statements, statements];

const UPDATE_ROW = locking('UPDATE Ann', 'exclusive', 'Ann’s row');
const SQLITE_STATEMENTS = [
  locking('SELECT', 'shared', 'file'),
  locking('UPDATE', 'exclusive', 'write lock'),
  locking('COMMIT', 'exclusive', 'file'),
];

const FAILURES: Record<LockedObject, Interleaving> = {
  row: {
    programs: twice(locking('FOR SHARE Ann', 'shared', 'Ann’s row'), UPDATE_ROW),
    steps: [
      [[T1, T2], 'Both transactions take a shared lock on Ann’s row.'],
      [[T1], 'T1 needs the row exclusively to update it, so it waits for T2’s shared lock.'],
      [[T2], 'Both transactions wait to upgrade their shared locks: a deadlock on a single row.'],
    ],
  },
  gap: {
    programs: [11, 12].map((id) => [
      locking(`FOR UPDATE ${id}`, 'shared', 'IDs > 10'),
      locking(`INSERT ${id}`, 'exclusive', 'IDs > 10'),
    ]),
    steps: [
      [[T1, T2], 'Rows 11 and 12 do not exist, so both searches lock the gap above row 10.'],
      [[T1], 'T1 inserts row 11 into the gap, so it waits for T2’s gap lock.'],
      [
        [T2],
        'Both locked the gap of the missing rows, so each insert waits: a deadlock, although they share no row.',
      ],
    ],
  },
  file: {
    programs: twice(...SQLITE_STATEMENTS),
    steps: [
      [[T1, T2], 'Both transactions read, so they share a lock on the database file.'],
      [[T1], 'T1 takes the only write lock, and changes its row in memory.'],
      [[T1], 'To commit, T1 needs the file exclusively, so it waits for T2.'],
      [
        [T2],
        'This wait would be a deadlock, so SQLite fails T2’s UPDATE at once: “database is locked”.',
      ],
    ],
  },
};

const REMEDIES: Record<LockedObject, Interleaving> = {
  row: {
    programs: twice(locking('FOR UPDATE Ann', 'exclusive', 'Ann’s row'), UPDATE_ROW),
    steps: [
      [[T1, T2], 'T1 locks the row exclusively when it reads. T2 waits, but holds no lock.'],
      [[T1, T1], 'T1 updates the row and commits, so T2 gets the lock.'],
      [[T2, T2], 'Both commit, because neither transaction had to upgrade a lock.'],
    ],
  },
  gap: {
    programs: [11, 12].map((id) => [locking(`upsert ${id}`, 'exclusive', `row ${id}`)]),
    steps: [
      [[T1, T2], 'An upsert by primary key locks its own row, and not the gap.'],
      [[T1, T2], 'Both commit without waiting, because each upsert locked only its own row.'],
    ],
  },
  file: {
    programs: twice(locking('BEGIN IMMEDIATE', 'exclusive', 'write lock'), ...SQLITE_STATEMENTS),
    steps: [
      [[T1, T2], 'T1 takes the write lock first. T2 holds no lock, so it can wait safely.'],
      [[T1, T1, T1, T1], 'T1 reads, writes and commits, so T2 gets the write lock.'],
      [[T2, T2, T2, T2], 'Both commit, because T2 held no lock while it waited.'],
    ],
  },
};

const interleavingOf = ({ object, isFixed }: UpgradeAction): Interleaving =>
  (isFixed ? REMEDIES : FAILURES)[object];

export const upgrade = (object: LockedObject, isFixed = false): UpgradeAction => ({
  do: 'run',
  object,
  isFixed,
});

const LOCKS = { shared: 'a shared lock', exclusive: 'an exclusive lock' };
const NOT_STARTED = 'Neither transaction has started.';

export const lockUpgrade = defineScenario<
  Context<UpgradeEvent>,
  UpgradeAction,
  UpgradeState,
  UpgradeEvent
>({
  id: 'lock-upgrade',
  script: [upgrade('row')],
  actions: {
    run: {
      label: ({ object, isFixed }) => `${object} lock${isFixed ? ', fixed' : ''}`,
      fields: { object: oneOf(OBJECTS), isFixed: boolean },
    },
  },
  create: (context) => context,
  apply({ trace }, setup) {
    const { programs, steps } = interleavingOf(setup);
    const run = new LockRun(programs);
    trace({ type: 'lock.begin', setup, view: run.view });
    for (const [transactions] of steps)
      for (const transaction of transactions) trace(run.step(transaction) as StepEvent);
  },
  initial: { ...new LockRun(FAILURES.row.programs).view, setup: upgrade('row') },
  project: (state, { event }) => ({
    ...event.view,
    setup: event.type === 'lock.begin' ? event.setup : state.setup,
  }),
  opening: NOT_STARTED,
  poster: () => 1,
  prompt: 'Both transactions read Ann’s row with a shared lock, and then update it. Run them.',
  narrate(passage) {
    const statements = passage.all('lock.step');
    return interleavingOf(passage.action).steps.map(([transactions, caption]) => {
      const legs = statements.splice(0, transactions.length);
      const focus = [...new Set(transactions.map(nameOf))];
      const { step } = legs.at(-1)!.event;
      const does = 'lock' in step ? `requests ${LOCKS[step.lock.mode]}` : 'runs to its end';
      const phrase = `${focus.length > 1 ? 'Each transaction' : focus[0]} ${does}`;
      const motionMs = 800 + 800 * legs.length;
      return { caption, phrase, focus, legs, motionMs, from: legs[0], at: legs.at(-1) };
    });
  },
  events: {
    'lock.begin': () => NOT_STARTED,
    'lock.step'({ transaction, step }) {
      const name = nameOf(transaction);
      if (!('lock' in step)) return `${name} releases its locks.`;
      const verb = step.outcome === 'granted' ? 'gets' : 'waits for';
      return `${name} ${verb} a lock (${step.lock.row}, ${step.lock.mode}).`;
    },
  },
});
