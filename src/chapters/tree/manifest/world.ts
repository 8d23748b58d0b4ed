// The world of the manifest figure: a real store on a simulated disk, observed through its
// manifests, superblocks, tables and logs.
//
// 1. Only events relevant to the manifest are traced. The internals of logs and tables are omitted,
//    so that each step is a link in the chain: table, name, edit, superblock, deletion.
// 2. Automatic compaction is disabled, so a run does only what its actions say.
// 3. After each open, the client verifies every key.

import type { EngineEvent, Scan, Store } from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import { AcknowledgedWrites } from '../../../systems/store/acknowledged.ts';
import {
  type ClientOperation,
  cutPower,
  openStore,
  prepareStoreWorld,
  restartDisk,
  type StoreFigureEvent,
  type StoreWorld,
  toBatch,
} from '../../../systems/store/world.ts';

export type Survival = 'nothing' | 'everything';

export type ManifestAction =
  | { readonly do: 'open' }
  /** Writes a few keys and flushes them, which adds one table. */
  | { readonly do: 'fill' }
  | { readonly do: 'compact' }
  | { readonly do: 'scan' }
  | { readonly do: 'end-scan' }
  /** Closes and reopens the store, so that its next edit starts a new manifest. */
  | { readonly do: 'reopen' }
  | { readonly do: 'restart'; readonly survive: Survival }
  | Cut;

export type ClientEvent =
  | { readonly type: 'client.fill'; readonly keys: readonly string[] }
  | { readonly type: 'client.scan'; readonly tables: readonly number[] }
  | { readonly type: 'client.scan-end'; readonly keys: number }
  | { readonly type: 'client.check'; readonly keys: number; readonly wrong: number };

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
const LOG_EVENT_TYPES: ReadonlySet<string> = new Set(['file.create', 'file.delete', 'power.file']);

/** In sorted order. */
export const KEYS: readonly string[] = ['ant', 'cod', 'elk', 'koi', 'owl', 'yak'];
/** The positions of a fill's keys. Each fill starts further along, so successive tables overlap. */
const FILL_OFFSETS = [0, 1, 3];
const FILL_STEP = 2;

export class ManifestWorld {
  readonly #context: Context<ManifestEvent>;
  readonly machine: StoreWorld;
  readonly #writes = new AcknowledgedWrites();
  #scan: Scan | undefined;
  #fills = 0;

  constructor(context: Context<ManifestEvent>) {
    this.#context = context;
    const trace = (event: StoreFigureEvent) => this.#onEvent(event as EngineEvent);
    const options = { compaction: 'none', blockCacheBytes: 0 } as const;
    this.machine = prepareStoreWorld({ seed: context.seed, trace }, options);
  }

  apply(action: ManifestAction): void {
    const { store } = this.machine;
    if (action.do === 'restart') this.#restart(action.survive);
    else if (store !== undefined) this.#applyToStore(store, action);
    else if (action.do === 'open') this.#open();
  }

  cutPower(): void {
    this.#scan = undefined;
    cutPower(this.machine);
  }

  #applyToStore(store: Store, action: ManifestAction): void {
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
        this.machine.disk = this.machine.disk.reopen();
        this.#open();
        break;
    }
  }

  #fill(store: Store): void {
    const first = this.#fills * FILL_STEP;
    const entries = FILL_OFFSETS.map((offset): ClientOperation => {
      return [KEYS[(first + offset) % KEYS.length]!, `fill ${this.#fills}`];
    });
    this.#fills++;
    this.#writes.write(entries, () => {
      this.#context.trace({ type: 'client.fill', keys: entries.map(([key]) => key) });
      store.write(toBatch(entries), 'full');
    });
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
    this.cutPower();
    this.machine.disk = restartDisk(this.machine.disk, survive);
    this.#open();
  }

  #open(): void {
    openStore(this.machine);
    const store = this.machine.store as Store;
    this.#writes.settle(store);
    this.#context.trace({ type: 'client.check', ...this.#writes.verify(store) });
  }

  #onEvent(event: EngineEvent): void {
    if (!TRACED_TYPES.has(event.type)) return;
    const file = 'file' in event ? event.file : '';
    if (!file.endsWith('.wal') || LOG_EVENT_TYPES.has(event.type)) this.#context.trace(event);
  }
}
