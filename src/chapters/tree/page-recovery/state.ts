// The actions, events and state of the figures in which the power fails during a transfer.

import type { Recorded } from '../../../kit/engine.ts';
import type { Cut } from '../../../kit/play/scenario.ts';
import type { Call } from '../../../systems/sql/sqlite/disk.ts';
import type { Page } from '../../../systems/sql/sqlite/page.ts';

/** Two accounts share each leaf, so Ann and Bob are in different pages. */
export const BALANCES = { Ann: 500, Max: 200, Bob: 100, Sue: 200 };
export const TOTAL = Object.values(BALANCES).reduce((sum, balance) => sum + balance);
export const AMOUNT = 30;

/** The values of `PRAGMA journal_mode` and `PRAGMA synchronous`. */
export type Mode = 'OFF' | 'DELETE' | 'WAL';
export const SYNCHRONOUS = ['OFF', 'NORMAL', 'FULL', 'EXTRA'] as const;
export type Synchronous = (typeof SYNCHRONOUS)[number];

/** The unsynced calls that survive a power cut. With `torn`, the last write survives in part. */
export const SURVIVORS = ['all', 'none', 'database', 'torn'] as const;
export type Survivors = (typeof SURVIVORS)[number];

export interface Open {
  readonly do: 'open';
  readonly mode: Mode;
  readonly synchronous: Synchronous;
}

export type Action =
  | { readonly do: 'transfer' }
  | { readonly do: 'checkpoint' }
  | { readonly do: 'set'; readonly synchronous: Synchronous }
  | (Cut & { readonly do: 'cut' })
  | { readonly do: 'restart'; readonly survivors: Survivors };

/** The place of one page in a file. */
export interface Slot {
  /** Absent if the record in a journal or log is incomplete. */
  readonly page?: Page;
  /** A stale frame dates from before the log restarted. */
  readonly status: 'durable' | 'volatile' | 'stale' | 'lost';
  /** Set on the last frame of a transaction in the log. */
  readonly isCommit?: boolean;
}

/** The rollback journal or the write-ahead log. */
export interface Log {
  readonly slots: readonly Slot[];
  /** The number of leading slots that recovery would use. */
  readonly validCount: number;
  /** `deleted` lasts until the deletion is durable. */
  readonly status: 'absent' | 'unsynced' | 'synced' | 'deleted';
}

export interface Files {
  readonly database: readonly Slot[];
  readonly log: Log;
}

export interface FileCall {
  readonly op: Call['op'];
  readonly file: keyof Files;
  /** The index of the slot that a write changes. Absent for the header of a journal or log. */
  readonly slot?: number;
}

/** The result of querying every account. */
export interface Audit {
  /** Null if the query failed. */
  readonly total: number | null;
  /** The result of `PRAGMA integrity_check`. */
  readonly isIntact: boolean;
  /** The number of transfers that Ann's balance reflects. */
  readonly transfers: number;
  /** The pages that SQLite read from the write-ahead log. */
  readonly fromLog: readonly number[];
}

export type BankEvent =
  | {
      readonly type: 'bank.open';
      readonly mode: Mode;
      readonly synchronous: Synchronous;
      readonly files: Files;
      readonly memory: readonly Page[];
    }
  | { readonly type: 'bank.set'; readonly synchronous: Synchronous }
  | { readonly type: 'bank.begin' | 'bank.end'; readonly request: 'transfer' | 'checkpoint' }
  | { readonly type: 'bank.update'; readonly page: Page }
  | ({ readonly type: 'bank.call'; readonly files: Files } & FileCall)
  | { readonly type: 'bank.cut'; readonly hasUnsynced: boolean }
  | { readonly type: 'bank.restart'; readonly survivors: Survivors | null; readonly files: Files }
  | ({ readonly type: 'bank.audit'; readonly memory: readonly Page[] } & Audit);

export type Outcome =
  'corrupt' | 'wrong total' | 'lost' | 'rolled back' | 'committed' | 'unchanged';

export interface BankState {
  readonly mode: Mode;
  readonly synchronous: Synchronous;
  readonly phase: 'idle' | 'transfer' | 'checkpoint' | 'off' | 'recovery';
  readonly memory: readonly Page[];
  readonly dirty: readonly number[];
  readonly files: Files;
  /** The slots on the disk, which keep their old pages while a write is not synced. */
  readonly stored: Readonly<Record<keyof Files, readonly (Slot | undefined)[]>>;
  /** The slots that the last power cut removed from the end of the journal or log. */
  readonly lost: readonly Slot[];
  /** Set if a checkpoint has copied the whole log, so that the next transfer overwrites it. */
  readonly isLogCopied: boolean;
  /** The client's view of its last transfer, and the number that it knows to have committed. */
  readonly response?: 'pending' | 'acknowledged' | undefined;
  readonly acknowledged: number;
  /** The result of the last recovery, until the next transfer. */
  readonly audit?: (Audit & { readonly outcome: Outcome }) | undefined;
}

export const EMPTY: BankState = {
  mode: 'OFF',
  synchronous: 'FULL',
  phase: 'idle',
  memory: [],
  dirty: [],
  files: { database: [], log: { slots: [], validCount: 0, status: 'absent' } },
  stored: { database: [], log: [] },
  lost: [],
  isLogCopied: false,
  acknowledged: 0,
};

export function project(
  state: BankState,
  { event }: Pick<Recorded<BankEvent>, 'event'>,
): BankState {
  const next = applied(state, event);
  const kept = (file: keyof Files) =>
    slotsOf(next.files, file).map((slot, index) =>
      slot.status === 'volatile' ? state.stored[file][index] : slot,
    );
  return { ...next, stored: { database: kept('database'), log: kept('log') } };
}

export function slotsOf(files: Files, file: keyof Files): readonly Slot[] {
  return file === 'log' ? files.log.slots : files.database;
}

function applied(state: BankState, event: BankEvent): BankState {
  switch (event.type) {
    case 'bank.open':
    case 'bank.set':
      return { ...state, ...event };
    case 'bank.begin':
      if (event.request === 'checkpoint') return { ...state, phase: 'checkpoint', lost: [] };
      return {
        ...state,
        phase: 'transfer',
        lost: [],
        isLogCopied: false,
        response: 'pending',
        audit: undefined,
      };
    case 'bank.update': {
      const { number } = event.page;
      return {
        ...state,
        memory: state.memory.with(number - 1, event.page),
        dirty: [...state.dirty, number],
      };
    }
    case 'bank.call': {
      const isOldCopy = state.mode === 'DELETE' && event.file === 'log';
      const saved = isOldCopy ? undefined : slotOf(event)?.page?.number;
      return { ...state, files: event.files, dirty: state.dirty.filter((page) => page !== saved) };
    }
    case 'bank.end':
      if (event.request === 'checkpoint') return { ...state, phase: 'idle', isLogCopied: true };
      return {
        ...state,
        phase: 'idle',
        response: 'acknowledged',
        acknowledged: state.acknowledged + 1,
      };
    case 'bank.cut': {
      const response = state.audit ? undefined : state.response;
      return {
        ...state,
        phase: 'off',
        memory: [],
        dirty: [],
        isLogCopied: false,
        response,
        audit: undefined,
      };
    }
    case 'bank.restart': {
      const missing = state.files.log.slots.slice(event.files.log.slots.length);
      const lost = missing.map((slot): Slot => ({ ...slot, status: 'lost' }));
      return { ...state, phase: 'recovery', files: event.files, lost };
    }
    case 'bank.audit': {
      const audit = { ...event, outcome: outcomeOf(state, event) };
      return {
        ...state,
        phase: 'idle',
        memory: event.memory,
        acknowledged: event.transfers,
        audit,
      };
    }
  }
}

/** Returns the slot that a call has written. */
export function slotOf({
  files,
  file,
  slot,
}: FileCall & { readonly files: Files }): Slot | undefined {
  return slotsOf(files, file)[slot ?? -1];
}

/** The places from which each place receives pages, most likely first. */
const SOURCES = { cache: ['log', 'database'], log: ['cache'], database: ['log', 'cache'] } as const;

/** Returns the names of the slots that have received a page, and of the places that it came from. */
export function copiesBetween(
  before: BankState,
  after: BankState,
): { part: string; from: string }[] {
  const [old, now] = [versionsOf(before), versionsOf(after)];
  return (['cache', 'log', 'database'] as const).flatMap((place) =>
    now[place].flatMap((version, index) => {
      const isSynced =
        place !== 'cache' &&
        before.phase !== 'off' &&
        slotsOf(before.files, place)[index]?.status === 'volatile' &&
        slotsOf(after.files, place)[index]?.status === 'durable';
      if (isSynced) return { part: `${place}-${index}`, from: 'unsynced' };
      if (!version || version === old[place][index]) return [];
      const source = SOURCES[place].find((one) => old[one].includes(version));
      if (!source) return [];
      return { part: `${place}-${index}`, from: `${source}-${old[source].lastIndexOf(version)}` };
    }),
  );
}

function versionsOf({ memory, files }: BankState) {
  const versionOf = (page?: Page) => page && `${page.number} ${page.rows}`;
  return {
    cache: memory.map(versionOf),
    log: files.log.slots.map(({ page }) => versionOf(page)),
    database: files.database.map(({ page }) => versionOf(page)),
  };
}

/** The slots of a journal or log that fit across the drawing. */
const SLOTS_SHOWN = 4;

/** Returns the range of slots to draw, which includes both frames of the latest transfer. */
export function shownRange(slots: readonly Slot[]): [first: number, end: number] {
  const usedCount = slots.findLastIndex(({ status }) => status !== 'stale') + 1;
  const first = Math.max(usedCount + (usedCount % 2) - SLOTS_SHOWN, 0);
  return [first, Math.min(first + SLOTS_SHOWN, slots.length)];
}

function outcomeOf(
  { acknowledged, response }: BankState,
  { isIntact, total, transfers }: Audit,
): Outcome {
  if (!isIntact) return 'corrupt';
  if (total !== TOTAL) return 'wrong total';
  if (transfers < acknowledged) return 'lost';
  if (transfers > acknowledged || response === 'acknowledged') return 'committed';
  return response ? 'rolled back' : 'unchanged';
}
