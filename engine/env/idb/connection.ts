// The connection to a database in IndexedDB, and that there is only one.
//
// Mostly a Web Lock keeps others out. Where there are none (web-lock.ts), IndexedDB does: it
// raises the version of a database only while nobody else is connected to it. So there each
// opener raises it by one, and that is all that versions mean here.
//
// 1. The browser ends the connections of a tab that is closed or crashes: the next one gets in.
// 2. An engine that asks for version 1, as the first release does, is kept out both ways: its
//    connection stands in the way of a new version, and a new version refuses it.
// 3. A request that was made to wait can't be taken back. It is abandoned: when its turn comes,
//    it changes nothing and is closed. Until then IndexedDB lets everybody wait behind it, in
//    silence, and silence is taken for a no.
// 4. A deletion can't be refused, only held up, and then takes what was written meanwhile. So
//    whoever is asked to make way for one does so at once, and says that the data are gone.

import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from 'idb';
import { FerrisError } from '../../base/errors.ts';
import { LETTING_GO_MS, lockedElsewhere } from '../web-lock.ts';

interface Schema extends DBSchema {
  names: { key: number; value: { id: number; name: string } };
  pieces: { key: [id: number, offset: number]; value: Uint8Array };
}

export type Database = IDBPDatabase<Schema>;

/** Who has heard nothing for so long stands behind somebody who waits. */
const SILENCE_MS = 3000;
/** With a lock there is nobody to wait for, and it is the browser that is slow. */
const SLOWNESS_MS = 30_000;

/** Told when the connection has ended, though nobody here closed it, and why. */
type Ended = (why: Error) => void;

/**
 * Connects to a database, and makes it if need be. `isAlone`: a lock keeps others out already.
 * @throws FERRIS_LOCKED when it is open elsewhere, FERRIS_UNSUPPORTED, and what the browser throws
 */
export async function connect(name: string, isAlone: boolean, ended: Ended): Promise<Database> {
  let version: number | undefined;
  for (;;) {
    const attempt = new Attempt(name, ended);
    const database = await attempt.open(version, isAlone ? SLOWNESS_MS : SILENCE_MS);
    if (isAlone || (version !== undefined && attempt.hasUpgraded)) return database;
    // Not alone yet: this connection only tells the version; or somebody else has just raised it.
    version = database.version + 1;
    database.close();
  }
}

/** Deletes a database; fine where there is none. @throws as `connect` does */
export async function remove(name: string, isAlone: boolean): Promise<void> {
  const own = isAlone ? undefined : await connect(name, false, () => {});
  const deletion = patiently(
    (blocked) => deleteDB(databaseName(name), { blocked }),
    () => stillOpen(name),
  );
  // Only now: whoever comes after this stands behind the deletion.
  own?.close();
  await deletion;
}

function databaseName(name: string): string {
  return `ferrisdb:${name}`;
}

/** One request to open a database, which is given up if it has to wait. */
class Attempt {
  /** True when nobody else was connected. */
  hasUpgraded = false;
  readonly #name: string;
  readonly #ended: Ended;
  #isAbandoned = false;

  constructor(name: string, ended: Ended) {
    this.#name = name;
    this.#ended = ended;
  }

  /** At this version, or at the one that it has. */
  async open(version: number | undefined, silenceMs: number): Promise<Database> {
    let opening: Promise<Database> | undefined;
    const request = (blocked: () => void) => {
      opening = this.#request(version, blocked);
      return opening;
    };
    try {
      return await patiently(request, () => lockedElsewhere(this.#name), silenceMs);
    } catch (error) {
      this.#isAbandoned = true;
      opening?.then((database) => database.close()).catch(() => {});
      throw this.#reason(error);
    }
  }

  #request(version: number | undefined, blocked: () => void): Promise<Database> {
    return openDB<Schema>(databaseName(this.#name), version, {
      upgrade: (database, _old, _new, transaction) => {
        if (this.#isAbandoned) {
          transaction.done.catch(() => {}); // nobody waits for it
          transaction.abort();
          return;
        }
        this.hasUpgraded = true;
        if (database.objectStoreNames.length > 0) return;
        database.createObjectStore('names', { keyPath: 'id' });
        database.createObjectStore('pieces');
      },
      blocked,
      blocking: (_version, wanted, event) => {
        // Who wants another version wants to be alone with it, and has to wait.
        if (wanted !== null) return;
        (event.target as IDBDatabase).close();
        this.#ended(new Error('it was deleted, in another tab or with the tools of the browser'));
      },
      terminated: () =>
        this.#ended(new Error('the browser closed it, as it does when site data are cleared')),
    });
  }

  #reason(error: unknown): unknown {
    const { name } = error as Error;
    if (name === 'VersionError') return lockedElsewhere(this.#name); // somebody was quicker, twice
    if (name !== 'InvalidStateError' && name !== 'SecurityError') return error;
    const message = `the browser refuses IndexedDB here (${error}); use memoryFiles()`;
    return new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
  }
}

/** Waits for a request, but not long once it is blocked, and not for ever when nothing is heard of it. */
function patiently<T>(
  request: (blocked: () => void) => Promise<T>,
  refusal: () => FerrisError,
  silenceMs?: number,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const refuse = () => reject(refusal());
    let timer = silenceMs === undefined ? undefined : setTimeout(refuse, silenceMs);
    const blocked = () => {
      clearTimeout(timer);
      timer = setTimeout(refuse, LETTING_GO_MS);
    };
    request(blocked)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

function stillOpen(name: string): FerrisError {
  const message = `the database "${name}" is still open elsewhere; it will be deleted when it is closed there`;
  return new FerrisError('FERRIS_LOCKED', message);
}
