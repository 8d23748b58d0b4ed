// Runs two overlapping transactions on a small shop.
//
//     Ann   BEGIN  statement                            COMMIT    aborts if Bob wrote what she read
//     Bob                     BEGIN  statements  COMMIT

import { Committer, type Store } from '../../../../kit/engine.ts';
import {
  isData,
  type ReadEvent,
  type ShownKey,
  type SqlEvent,
} from '../../../../systems/sql/events.ts';
import { openDatabase, RecordedConnection } from '../../../../systems/sql/recorded-connection.ts';
import { shopStatements } from '../../../../systems/sql/shop.ts';
import { storedKeys } from '../../../../systems/sql/stored.ts';

export const SHOP = { customers: 4, orders: 12 };
export const INDEX = 'new_index';

export type Who = 'Ann' | 'Bob';

export interface Race {
  /** The columns of the index on `orders`. If there are none, the table has no index. */
  readonly columns: readonly string[];
  readonly statements: Readonly<Record<Who, readonly string[]>>;
}

export type RaceEvent =
  | {
      readonly type: 'race.begin';
      readonly race: Race;
      readonly rows: readonly ShownKey[];
      readonly entries: readonly ShownKey[];
    }
  | ReadEvent
  | Extract<SqlEvent, { type: 'sql.write' }>
  /** `conflict` is the key, in hexadecimal, that aborted the transaction. */
  | { readonly type: 'race.commit'; readonly who: Who; readonly conflict?: string };

export function runRace(race: Race, trace: (event: RaceEvent) => void): void {
  const { columns, statements } = race;
  const indexes =
    columns.length > 0 ? [`CREATE INDEX ${INDEX} ON orders (${columns.join(', ')})`] : [];
  const store = openDatabase(shopStatements(SHOP, indexes));
  const [rows, entries] = [storedKeys(store, 'orders'), storedKeys(store, 'orders', INDEX)];
  trace({ type: 'race.begin', race, rows, entries });
  const commitAnn = begin(store, 'Ann', statements.Ann, trace);
  const commitBob = begin(store, 'Bob', statements.Bob, trace);
  commitBob();
  commitAnn();
  store.close();
}

/** Runs the statements in a new transaction, and returns the function that commits it. */
function begin(
  store: Store,
  who: Who,
  statements: readonly string[],
  trace: (event: RaceEvent) => void,
): () => void {
  const committer = new Committer(store, (event) => {
    if (event.type === 'transaction.commit') trace({ type: 'race.commit', who });
    if (event.type === 'transaction.conflict')
      trace({ type: 'race.commit', who, conflict: event.key.toHex() });
  });
  // The figure shows only the reads and writes of rows and index entries.
  const traceShown = (event: SqlEvent) => {
    if (event.type === 'sql.write' || (event.type === 'sql.read' && isData(event))) trace(event);
  };
  const connection = new RecordedConnection(store, traceShown, who, committer);
  connection.run('BEGIN');
  for (const statement of statements) {
    const outcome = connection.run(statement);
    if (outcome.type === 'sql.error') throw new Error(outcome.message);
  }
  return () => void connection.run('COMMIT');
}
