// The simulation behind the manifest figure: a real store on a simulated disk, observed through its
// manifests, superblocks, tables and logs.
//
// 1. Only events relevant to the manifest are traced. The internals of logs and tables are omitted,
//    so that each step is a link in the chain: table, name, edit, superblock, deletion.
// 2. Automatic compaction is disabled, so a run does only what its actions say.
// 3. After each open, the client verifies every key and lists the files that the version does not
//    need. To classify them, it remembers which tables have ever been part of a version.

import {
  Batch,
  type EngineEvent,
  type EventOf,
  FaultyFiles,
  Random,
  type Scan,
  Store,
  text,
  tracedFiles,
  utf8,
} from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import { numberOf } from './files.ts';

export type Survival = 'nothing' | 'everything';

export type ManifestAction =
  | { readonly do: 'open' }
  /** Writes a few keys and flushes them, which adds one table. */
  | { readonly do: 'fill' }
  | { readonly do: 'compact' }
  | { readonly do: 'scan' }
  | { readonly do: 'end-scan' }
  /** Closes and reopens the store, which starts a new session. */
  | { readonly do: 'reopen' }
  | { readonly do: 'restart'; readonly survive: Survival }
  | Cut;

/** The reason that a file on disk is not part of the database. */
export type LeftoverReason =
  | 'it was never part of a version'
  | 'a version has dropped it'
  | 'no superblock names it'
  | 'a newer manifest counts'
  | 'its writes are in tables';

export const NEVER: LeftoverReason = 'it was never part of a version';
export const DROPPED: LeftoverReason = 'a version has dropped it';
export const UNNAMED: LeftoverReason = 'no superblock names it';

export interface Leftover {
  readonly file: string;
  readonly why: LeftoverReason;
}

export type ClientEvent =
  | { readonly type: 'client.fill'; readonly keys: readonly string[] }
  | { readonly type: 'client.scan'; readonly tables: readonly number[] }
  | { readonly type: 'client.scan-end'; readonly keys: number }
  | {
      readonly type: 'client.check';
      readonly keys: number;
      readonly wrong: number;
      readonly leftovers: readonly Leftover[];
    };

export type ManifestEvent = EngineEvent | ClientEvent;

const TRACED_TYPES: ReadonlySet<string> = new Set<EngineEvent['type']>([
  'file.create',
  'file.append',
  'file.sync',
  'file.durable',
  'file.delete',
  'directory.sync',
  'directory.durable',
  'superblock.read',
  'superblock.write',
  'manifest.create',
  'manifest.edit',
  'manifest.load',
  'table.create',
  'table.finish',
  'compaction.begin',
  'compaction.end',
  'store.open.begin',
  'store.open.end',
  'store.flush.begin',
  'store.flush.end',
  'store.obsolete',
  'store.close',
  'power.cut',
  'power.file',
  'power.restored',
]);

/** The only file events traced for logs. */
const OF_LOGS: ReadonlySet<string> = new Set(['file.create', 'file.delete', 'power.file']);

/** The number of keys per fill. The key ranges of successive fills overlap. */
const FILL_KEYS = 5;
export const KEYS = 24;
const FILL_STEP = 6;

export class ManifestWorld {
  readonly #context: Context<ManifestEvent>;
  #disk: FaultyFiles;
  #store: Store | undefined;
  #scan: Scan | undefined;
  #loaded: EventOf<'manifest.load'> | undefined;
  /** The tables that have ever been part of a version. */
  readonly #known = new Set<number>();
  #fills = 0;
  /** The expected contents of the store. */
  readonly #promised = new Map<string, string>();
  /** The unacknowledged write, which may or may not survive a power cut. */
  #inFlight: readonly (readonly [string, string])[] = [];

  constructor(context: Context<ManifestEvent>) {
    this.#context = context;
    const random = new Random(context.seed).fork('disk');
    this.#disk = new FaultyFiles({ random, trace: this.#onEvent });
  }

  apply(action: ManifestAction): void {
    if (action.do === 'open') {
      if (this.#store === undefined) this.#open();
    } else if (action.do === 'restart') this.#restart(action.survive);
    else if (this.#store !== undefined) this.#work(this.#store, action);
  }

  cut(): void {
    this.#store = undefined;
    this.#scan = undefined;
    this.#disk.powerCut();
  }

  #work(store: Store, action: ManifestAction): void {
    switch (action.do) {
      case 'fill':
        this.#fill(store);
        break;
      case 'compact':
        store.compactRange();
        while (store.work());
        break;
      case 'scan':
        this.#beginScan(store);
        break;
      case 'end-scan':
        this.#endScan();
        break;
      case 'reopen':
        this.#endScan();
        store.close();
        this.#disk = this.#disk.reopen();
        this.#open();
        break;
    }
  }

  #fill(store: Store): void {
    const first = this.#fills * FILL_STEP;
    const entries = Array.from({ length: FILL_KEYS }, (_, i): [string, string] => {
      return [keyOf((first + i * 3) % KEYS), `fill ${this.#fills}`];
    });
    this.#fills++;
    const batch = new Batch();
    for (const [key, value] of entries) batch.put(utf8(key), utf8(value));
    this.#inFlight = entries;
    this.#context.trace({ type: 'client.fill', keys: entries.map(([key]) => key) });
    store.write(batch, 'full');
    for (const [key, value] of entries) this.#promised.set(key, value);
    this.#inFlight = [];
    store.flush();
  }

  #beginScan(store: Store): void {
    if (this.#scan !== undefined) return;
    this.#scan = store.scan();
    const pinned = store.pinTables();
    const tables = pinned.version.tables.map(({ number }) => number);
    pinned.release();
    this.#context.trace({ type: 'client.scan', tables });
  }

  #endScan(): void {
    const scan = this.#scan;
    if (scan === undefined) return;
    this.#scan = undefined;
    let keys = 0;
    while (scan.next()) keys++;
    scan.close();
    this.#context.trace({ type: 'client.scan-end', keys });
  }

  #restart(survive: Survival): void {
    this.cut();
    this.#disk = this.#disk.restart({ policy: survive === 'nothing' ? 'lose-all' : 'keep-all' });
    this.#open();
  }

  #open(): void {
    this.#loaded = undefined;
    const store = Store.open({
      files: tracedFiles(this.#disk, this.#onEvent),
      trace: this.#onEvent,
      seed: this.#context.seed,
      compaction: 'none',
      blockCacheBytes: 0,
    });
    this.#store = store;
    this.#check(store);
  }

  readonly #onEvent = (event: EngineEvent): void => {
    if (event.type === 'manifest.load') {
      this.#loaded = event;
      for (const table of event.tables) this.#known.add(table);
    }
    if (event.type === 'manifest.edit') for (const table of event.added) this.#known.add(table);
    if (!TRACED_TYPES.has(event.type)) return;
    const file = 'file' in event ? event.file : '';
    if (!file.endsWith('.wal') || OF_LOGS.has(event.type)) this.#context.trace(event);
  };

  #check(store: Store): void {
    for (const [key, value] of this.#inFlight) {
      const found = store.get(utf8(key));
      if (found !== undefined && text(found) === value) this.#promised.set(key, value);
    }
    this.#inFlight = [];
    let wrong = 0;
    for (const [key, value] of this.#promised) {
      const found = store.get(utf8(key));
      if (found === undefined || text(found) !== value) wrong++;
    }
    const keys = this.#promised.size;
    this.#context.trace({ type: 'client.check', keys, wrong, leftovers: this.#leftovers() });
  }

  #leftovers(): Leftover[] {
    const { tables = [], manifest = 0, logNumber = 0 } = this.#loaded ?? {};
    return this.#disk.list().flatMap((file): Leftover[] => {
      const number = numberOf(file);
      if (file.endsWith('.sst') && !tables.includes(number))
        return [{ file, why: this.#known.has(number) ? DROPPED : NEVER }];
      if (file.endsWith('.man') && number !== manifest)
        return [{ file, why: number > manifest ? UNNAMED : 'a newer manifest counts' }];
      if (file.endsWith('.wal') && number < logNumber)
        return [{ file, why: 'its writes are in tables' }];
      return [];
    });
  }
}

export function keyOf(number: number): string {
  return `k${String(number).padStart(2, '0')}`;
}

/** Returns a key's position in the key space, from 0 to 1. */
export function placeOfKey(key: string): number {
  return Number(key.slice(1)) / KEYS;
}
