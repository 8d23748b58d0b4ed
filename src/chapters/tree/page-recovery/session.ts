// Runs transfers, checkpoints and recoveries on SQLite, with one event for each call to the disk.
//
// Every action runs to its end, because an exception must not unwind SQLite's stack. A power cut
// then rewinds the disk to the chosen event, and a restart opens what survives in a new connection.

import type { Database } from '@sqlite.org/sqlite-wasm';
import { type Call, DATABASE, type Fate, RecordingDisk } from '../../../systems/sql/sqlite/disk.ts';
import type { Machine } from '../../../systems/sql/sqlite/machine.ts';
import { decodePage, type Page } from '../../../systems/sql/sqlite/page.ts';
import { decodeFiles, describeCall, PAGE_BYTES, slotAt, WAL } from './files.ts';
import {
  type Action,
  AMOUNT,
  BALANCES,
  type BankEvent,
  type Mode,
  type Open,
  type Survivors,
  type Synchronous,
} from './state.ts';

/** The notes make a row so large that a page holds two. */
const SCHEMA = `PRAGMA page_size = ${PAGE_BYTES};
  CREATE TABLE accounts (id INTEGER PRIMARY KEY, name TEXT, balance INTEGER, notes BLOB);
  INSERT INTO accounts SELECT NULL, key, value, zeroblob(400) FROM json_each('${JSON.stringify(BALANCES)}')`;

/** The notes alternate between two lengths, so an update rearranges the rows of its page. */
const UPDATE = `UPDATE accounts
  SET balance = balance + ?, notes = zeroblob(810 - length(notes)) WHERE name = ?`;

const SQLITE_CORRUPT = 11;

export function execute(machine: Machine, actions: readonly (Action | Open)[]): BankEvent[][] {
  let session: Session;
  return actions.map((action) => {
    if (action.do === 'open') session = new Session(machine, action);
    else session.apply(action);
    return session.events;
  });
}

class Session {
  /** The events of the last action. */
  events: BankEvent[] = [];
  /** For each of those events, the number of calls that the disk had received. */
  #callCounts: number[] = [];
  /** A copy of the disk, with only the calls that have an event. */
  #reported = new RecordingDisk(new Map());
  readonly #machine: Machine;
  readonly #mode: Mode;
  #synchronous: Synchronous;
  #database: Database;
  #bootCount = 0;
  /** While the power is off, the disk at the moment of the cut. */
  #interrupted: RecordingDisk | undefined;
  #isCorrupt = false;

  constructor(machine: Machine, { mode, synchronous }: Open) {
    this.#machine = machine;
    this.#mode = mode;
    this.#synchronous = synchronous;
    // Selecting the mode writes to the disk, so the figure begins after a restart.
    this.#boot(machine.diskWith(SCHEMA));
    this.#cachedPages();
    this.#database = this.#boot(machine.disk.afterPowerCut(() => 'kept'));
    const memory = this.#cachedPages();
    this.#emit({ type: 'bank.open', mode, synchronous, files: decodeFiles(machine.disk), memory });
  }

  /** An action that is impossible in the current state has no events. */
  apply(action: Action): void {
    const previous = this.#callCounts;
    this.events = [];
    this.#callCounts = [];
    if (action.do === 'set') this.#set(action.synchronous);
    else if (this.#interrupted) {
      if (action.do === 'restart') this.#restart(this.#interrupted, action.survivors);
    } else if (action.do === 'cut') this.#cut(previous[(action.after ?? 0) - 1] ?? Infinity);
    else if (action.do === 'transfer' && !this.#isCorrupt) this.#transfer();
    else if (action.do === 'checkpoint' && this.#mode === 'WAL') this.#checkpoint();
  }

  /** SQLite recovers during its first read. The VFS has no shared memory, so WAL needs the lock. */
  #boot(disk: RecordingDisk): Database {
    this.#reported = disk.rewoundTo(0);
    this.#database = this.#machine.boot(disk, this.#bootCount++);
    if (this.#mode === 'WAL') this.#database.exec('PRAGMA locking_mode = EXCLUSIVE');
    return this.#database.exec(
      `PRAGMA journal_mode = ${this.#mode}; PRAGMA synchronous = ${this.#synchronous}`,
    );
  }

  #set(synchronous: Synchronous): void {
    this.#synchronous = synchronous;
    this.#database.exec(`PRAGMA synchronous = ${synchronous}`);
    this.#emit({ type: 'bank.set', synchronous });
  }

  #transfer(): void {
    this.#emit({ type: 'bank.begin', request: 'transfer' });
    this.#database.exec('BEGIN');
    for (const [name, amount] of Object.entries({ Ann: -AMOUNT, Bob: AMOUNT })) {
      const bind = [amount, name];
      this.#database.exec(UPDATE, { bind });
      const page = this.#cachedPages().find(({ rows }) => rows.some((row) => row[0] === name));
      if (page) this.#emit({ type: 'bank.update', page });
    }
    this.#database.exec('COMMIT');
    this.#emit({ type: 'bank.end', request: 'transfer' });
  }

  #checkpoint(): void {
    this.#emit({ type: 'bank.begin', request: 'checkpoint' });
    this.#database.exec('PRAGMA wal_checkpoint');
    this.#emit({ type: 'bank.end', request: 'checkpoint' });
  }

  #cut(callCount: number): void {
    this.#interrupted = this.#machine.disk.rewoundTo(callCount);
    this.#emit({ type: 'bank.cut', hasUnsynced: this.#interrupted.unsynced.length > 0 });
  }

  #restart(interrupted: RecordingDisk, survivors: Survivors): void {
    const { unsynced } = interrupted;
    const lastWrite = unsynced.findLast(({ op }) => op === 'write');
    const disk = interrupted.afterPowerCut((call) => fateOf(call, survivors, call === lastWrite));
    const applied = survivors === 'torn' && !lastWrite ? 'all' : survivors;
    this.#interrupted = undefined;
    this.#push(
      {
        type: 'bank.restart',
        survivors: unsynced.length > 0 ? applied : null,
        files: decodeFiles(disk),
      },
      0,
    );
    this.#boot(disk);
    this.#audit();
  }

  #audit(): void {
    const memory = this.#cachedPages();
    const { slots } = decodeFiles(this.#machine.disk).log;
    const fromLog = this.#machine.reads
      .filter(({ file, length }) => file === WAL && length === PAGE_BYTES)
      .flatMap(({ offset }) => slots[slotAt(WAL, offset)]?.page?.number ?? []);
    const total = this.#select('SELECT sum(balance) FROM accounts') as number | null;
    const paid = this.#select(`SELECT ${BALANCES.Ann} - balance FROM accounts WHERE id = 1`);
    const isIntact = this.#select('PRAGMA integrity_check') === 'ok';
    this.#isCorrupt = !isIntact;
    this.#emit({
      type: 'bank.audit',
      memory,
      total,
      isIntact,
      transfers: Number(paid) / AMOUNT,
      fromLog,
    });
  }

  /** Returns null if SQLite reports that the file is corrupt. */
  #select(sql: string): unknown {
    try {
      return this.#database.selectValue(sql) ?? null;
    } catch (error) {
      if ((error as { resultCode?: number }).resultCode !== SQLITE_CORRUPT) throw error;
      return null;
    }
  }

  /** Reads every page through SQLite's cache, so the result includes uncommitted changes. */
  #cachedPages(): Page[] {
    const pages = this.#database.selectValues('SELECT data FROM sqlite_dbpage');
    return pages.map((bytes, index) => decodePage(bytes as Uint8Array, index + 1));
  }

  /** Adds an event, after one for each call that the disk has received since the previous event. */
  #emit(event: BankEvent): void {
    const disk = this.#reported;
    for (const call of this.#machine.disk.calls.slice(disk.calls.length)) {
      disk.change(call.file, call);
      this.#push(
        { type: 'bank.call', ...describeCall(call), files: decodeFiles(disk) },
        disk.calls.length,
      );
    }
    this.#push(event, disk.calls.length);
  }

  #push(event: BankEvent, callCount: number): void {
    this.events.push(event);
    this.#callCounts.push(callCount);
  }
}

function fateOf({ file }: Call, survivors: Survivors, isLastWrite: boolean): Fate {
  if (survivors === 'torn' && isLastWrite) return 'torn';
  return survivors === 'none' || (survivors === 'database' && file !== DATABASE) ? 'lost' : 'kept';
}
