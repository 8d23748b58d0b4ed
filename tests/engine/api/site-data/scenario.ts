// Clears the site's data beneath an open database and records what the database does afterward. It
// runs in a page, or in a worker that the page starts.

import type { Database } from '../../../../engine/api/database.ts';
import { open } from '../../../../engine/api/open.ts';
import { sleep } from '../../../../engine/api/scheduling.ts';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../../engine/env/opfs/files-opfs.ts';
import type { SyncMode } from '../../../../engine/lsm/options.ts';

export interface Scenario {
  /** The path that clears the data when it is fetched. */
  readonly clear: '/header' | '/devtools' | '/devtools-files';
  /** The call that is the first to follow the clearing. */
  readonly first: keyof typeof CALLS;
  readonly kind?: 'opfs' | 'idb';
  readonly sync?: SyncMode;
  /** Keeps the store writing, flushing and compacting during the clearing. */
  readonly isBusy?: boolean;
  readonly isInWorker?: boolean;
  /** Ends the application's worker before the database is opened again, in a new one. */
  readonly restartsWorker?: boolean;
}

/** Each outcome is `ok`, `removed` or the text of another error. */
export interface Outcomes {
  readonly first: string;
  readonly get: string;
  readonly watch: string;
  readonly close: string;
  readonly locks: readonly (string | undefined)[];
}

const CALLS = {
  put: (db) => db.put('new', '1'),
  transact: (db) => db.transact((tx) => tx.put('new', '1')),
  flush: (db) => db.flush(),
  import: (db, exported) => db.import([new Uint8Array(exported)]),
  close: (db) => db.close(),
  /** Only reads, until the database notices the removal by itself. */
  async read(db) {
    for (let tries = 0; tries < 400; tries++) await db.get('old').then(() => sleep(50));
  },
} satisfies Record<string, (db: Database<'utf8'>, exported: ArrayBuffer) => Promise<unknown>>;

/** Longer than the time for which an unsynced write may reuse an earlier check. */
const UNSYNCED_DELAY_MS = 20;

export function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'ok',
    (error) => (isFerrisError(error, 'FERRIS_IO') && error.place.removed ? 'removed' : `${error}`),
  );
}

function optionsOf({ kind = 'opfs', sync = 'full' }: Scenario) {
  const files = kind === 'opfs' ? opfsFiles('app') : idbFiles('app');
  return { files, sync, encoding: 'utf8', fallback: false, memtableBytes: 1 << 16 } as const;
}

export async function clear(scenario: Scenario): Promise<Outcomes> {
  const options = optionsOf(scenario);
  await navigator.locks.query(); // a first use after the clearing would see a new set of locks
  const db = await open(options);
  await db.put('old', '1');
  const exported = await new Response(db.export()).arrayBuffer();
  const watch = outcomeOf(db.watch('old'));
  const writing = scenario.isBusy ? writeUntilFailure(db) : undefined;
  while (writing && (await db.get('busy 100')) === undefined) await sleep(1);
  await fetch(scenario.clear);
  await writing;
  if (options.sync !== 'full') await sleep(UNSYNCED_DELAY_MS);
  const first = await outcomeOf(CALLS[scenario.first](db, exported));
  // An import can fail on a closed handle before the store has checked its files.
  const get = await outcomeOf(scenario.first === 'import' ? CALLS.read(db) : db.get('old'));
  const close = await outcomeOf(db.close());
  const { held = [] } = await navigator.locks.query();
  return { first, get, watch: await watch, close, locks: held.map(({ name }) => name) };
}

/** Stores a key in a new database, and returns the keys that the next opener finds. */
export async function reopen(scenario: Scenario): Promise<string[]> {
  const options = optionsOf(scenario);
  const empty = await open(options);
  await empty.put('again', '1');
  await empty.close();
  const again = await open(options);
  const reopened = (await again.scan().all()).map(([key]) => key);
  await again.close();
  await options.files.destroy(); // fails if the browser still holds a lock on a deleted file
  return reopened;
}

async function writeUntilFailure(db: Database<'utf8'>): Promise<void> {
  for (let i = 0; (await outcomeOf(db.put(`busy ${i % 500}`, 'x'.repeat(2000)))) === 'ok';) i++;
}
