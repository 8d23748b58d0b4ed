// The SQL behind the chapter's two figures, and the presses that each figure allows.
//
// A figure replays a recording, so its tree of presses must be finite. `refusal` bounds the tree,
// and both the buttons and the recorder consult it, so every available press has been recorded.

/** The actions of one figure. `Name` is the `do` field of an action. */
export interface Script<Name extends string> {
  /** Creates the table `accounts`. */
  readonly setup: readonly string[];
  /** The statements of each action. The table is inspected after each one. */
  readonly statements: Readonly<Record<Name, readonly string[]>>;
  /** Returns the reason that an action cannot follow the `done` ones, or undefined if it can. */
  refusal(name: Name, done: readonly Name[]): string | undefined;
}

export const MANY_UPDATES = 1000;
export const ROWS = 1000;
export const OLD_ROWS = 900;
export const NEW_ROWS = 450;

/** The padding of `notes` makes a row about 1 kB long, so that eight versions fill a page. */
const CREATE_TABLE = `CREATE TABLE accounts (
  id int PRIMARY KEY, name text, balance int, notes char(940) DEFAULT '')`;
export const UPDATE = 'UPDATE accounts SET balance = balance + 1 WHERE id = 1';
const END_OLD = "COMMIT PREPARED 'old'";
const VACUUM = 'VACUUM accounts';

// PGlite has one connection. A prepared transaction stays open without one.
const BEGIN_OLD = "BEGIN; SELECT pg_current_xact_id(); PREPARE TRANSACTION 'old'";

/** The SQL editor's examples, by label. */
export const EXAMPLES: Readonly<Record<string, string>> = {
  Update: `${UPDATE};`,
  Insert: "INSERT INTO accounts VALUES (3, 'Cy', 100);",
  Delete: "DELETE FROM accounts WHERE name = 'Bob';",
  Select: 'SELECT ctid, xmin, xmax, name, balance FROM accounts;',
  'Roll back': `BEGIN; ${UPDATE}; ROLLBACK;`,
  'Add an index': 'CREATE INDEX ON accounts (balance);',
  Vacuum: 'VACUUM VERBOSE accounts;',
  'Open a transaction': `${BEGIN_OLD};`,
  'End the transaction': `${END_OLD};`,
};

const RECORDING_ENDS = 'The recording ends here. Rewind, or type your own SQL.';

export type UpdateName = 'update' | 'update-many' | 'begin' | 'commit' | 'vacuum';

export const UPDATES: Script<UpdateName> = {
  setup: [CREATE_TABLE, "INSERT INTO accounts VALUES (1, 'Ada', 100), (2, 'Bob', 100)"],
  statements: {
    update: [UPDATE, UPDATE, UPDATE],
    'update-many': [
      `DO $$ BEGIN FOR i IN 1..${MANY_UPDATES} LOOP ${UPDATE}; COMMIT; END LOOP; END $$`,
    ],
    begin: [BEGIN_OLD],
    commit: [END_OLD],
    vacuum: [VACUUM],
  },
  refusal(name, done) {
    const sinceBegin = done.slice(done.indexOf('begin') + 1);
    const hasEnded = done.includes('commit');
    switch (name) {
      case 'update':
        return done.includes('update') ? RECORDING_ENDS : undefined;
      case 'update-many':
        if (!done.includes('update')) return 'Update the row first.';
        if (hasEnded) return RECORDING_ENDS;
        if (!sinceBegin.includes(name)) return undefined;
        return done.includes('begin') ? RECORDING_ENDS : 'Open a transaction first.';
      case 'begin':
        return done.includes('begin') ? RECORDING_ENDS : undefined;
      case 'commit':
        if (hasEnded || !done.includes('begin')) return 'No transaction is open.';
        return sinceBegin.some((one) => one.startsWith('update'))
          ? undefined
          : 'Update the row first.';
      case 'vacuum': {
        const last = done.findLast((one) => one !== 'begin');
        if (last === undefined) return 'Update the row first.';
        return last === 'vacuum' ? 'No row has changed since the last VACUUM.' : undefined;
      }
    }
  },
};

export type DeleteName = 'delete' | 'insert' | 'vacuum' | 'vacuum-full';

const insert = (first: number, last: number): string =>
  `INSERT INTO accounts SELECT i, 'Ada', 100 FROM generate_series(${first}, ${last}) i`;

export const DELETES: Script<DeleteName> = {
  setup: [CREATE_TABLE, insert(1, ROWS)],
  statements: {
    delete: [`DELETE FROM accounts WHERE id <= ${OLD_ROWS}`],
    insert: [insert(ROWS + 1, ROWS + NEW_ROWS)],
    vacuum: [VACUUM],
    'vacuum-full': ['VACUUM FULL accounts'],
  },
  refusal(name, done) {
    if (done.includes(name))
      return 'The recording has this statement once. Start over to try another order.';
    if (name !== 'delete' && !done.includes('delete')) return 'Delete the rows first.';
    return name === 'vacuum' && done.includes('vacuum-full')
      ? 'No dead versions remain.'
      : undefined;
  },
};

/** Returns the key under which a sequence of actions is recorded. */
export const pathOf = (names: readonly string[]): string => names.join(' ');
