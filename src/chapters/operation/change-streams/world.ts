// A database of prices, a cache, a mail service, and a consumer of the database's change log. The
// database and the cache are separate stores, so no transaction can span both.
//
//     application ──> database ──> change log ──> consumer ──> cache, mail service
//          └───────────────── dual write ────────────────────> cache
//
// A kill loses the application's pending writes, but a write that it has sent still arrives.

import {
  Batch,
  formatPosition,
  type LoggedCommit,
  MemoryFiles,
  type Position,
  Random,
  readBatch,
  Store,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';

export type Price = readonly [product: string, dollars: string];

/** The values from which a consumer can build the idempotency key of an email. */
export const KEYS = [
  'none',
  'random',
  'product and price',
  'position',
  'position and product',
] as const;

export interface Design {
  /** Whether the consumer saves a commit's position before or after it applies the commit. */
  readonly saves: 'before' | 'after';
  readonly key: (typeof KEYS)[number];
}

interface Write {
  readonly to: 'database' | 'cache';
  readonly price: Price;
  stage: 'pending' | 'sent' | 'done' | 'lost';
}

export interface SyncView {
  readonly database: readonly Price[];
  readonly cache: readonly Price[];
  readonly log: readonly (readonly Price[])[];
  readonly inbox: readonly Price[];
  /** The number of the commit whose position is saved, or 0 for the start of the log. */
  readonly saved: number;
  readonly isStreaming: boolean;
  readonly down: 'application' | 'consumer' | undefined;
  /** The writes of the application's latest change. */
  readonly writes: readonly Write[] | undefined;
}

type OfProcess = 'begin' | 'crash' | 'restart' | 'stream';
type Happening = OfProcess | 'send' | 'commit' | 'cache' | 'read' | 'apply' | 'save';

/** `commit` is the number of the commit that the event concerns. */
export type SyncEvent = {
  [H in Happening]: {
    readonly type: `sync.${H}`;
    readonly commit: number;
    readonly view: SyncView;
  };
}[Happening];

const CATALOG: readonly Price[] = [
  ['mug', '15'],
  ['pot', '30'],
  ['tea', '10'],
];
const RETENTION = { bytesMax: 1 << 20, ageMsMax: 3_600_000 };

export class SyncWorld {
  readonly #database = openStore();
  readonly #cache = openStore();
  /** The idempotency keys that the mail service has seen. */
  readonly #seenKeys = new Set<string>();
  readonly #inbox: Price[] = [];
  readonly #start: Position;
  readonly #random: Random;
  readonly #trace: Context<SyncEvent>['trace'];
  /** The consumer's saved position, which survives its crashes. */
  #saved: Position;
  #savedNumber = 0;
  #isStreaming = false;
  /** The number of commits that the consumer has begun to read. */
  #readCount = 0;
  #writes: Write[] | undefined;
  #down: SyncView['down'];

  constructor({ seed, trace }: Pick<Context<SyncEvent>, 'seed' | 'trace'>) {
    this.#random = new Random(seed);
    this.#trace = trace;
    for (const store of [this.#database, this.#cache]) store.write(batchOf(CATALOG));
    this.#database.changeLog.retain(RETENTION, seed);
    this.#start = this.#database.changeLog.status()?.newest as Position;
    this.#saved = this.#start;
  }

  get view(): SyncView {
    return {
      database: pricesIn(this.#database),
      cache: pricesIn(this.#cache),
      log: this.#commitsAfter(this.#start).map(pricesOf),
      inbox: [...this.#inbox],
      saved: this.#savedNumber,
      isStreaming: this.#isStreaming,
      down: this.#down,
      writes: structuredClone(this.#writes),
    };
  }

  emit(happening: Happening, commit = this.view.log.length, down = this.#down): void {
    this.#trace({ type: `sync.${happening}`, commit, view: { ...this.view, down } });
  }

  /** Commits prices without an event, to prepare a trial. */
  prepare(commits: readonly (readonly Price[])[]): void {
    for (const prices of commits) this.#database.write(batchOf(prices));
    this.#isStreaming = true;
  }

  /** Stops after the commit. The application writes to the cache too, unless a consumer does. */
  changePrice(price: Price): void {
    const commit: Write = { to: 'database', price, stage: 'pending' };
    this.#writes = this.#isStreaming ? [commit] : [commit, { ...commit, to: 'cache' }];
    this.#deliver(commit);
  }

  /** Does the remaining work of the application and the consumer. */
  finish(): void {
    for (const write of this.#writes ?? []) this.#deliver(write);
    if (!this.#isStreaming) return;
    const { length } = this.view.log;
    if (this.#readCount < length) {
      this.#readCount = length;
      this.emit('read');
    }
    for (const _ of this.consume());
  }

  /** Can be called at any event, whose action then has no further effect. */
  killApplication(): void {
    for (const write of this.#writes ?? []) if (write.stage === 'pending') write.stage = 'lost';
    this.#down = 'application';
    this.emit('crash');
    this.finish();
    this.#down = undefined;
    this.#writes = this.#writes?.filter(({ stage }) => stage === 'lost');
    this.emit('restart');
  }

  startStream(): void {
    this.#isStreaming = true;
    this.#writes = [];
    this.emit('stream');
    this.finish();
  }

  #deliver(write: Write): void {
    if (write.stage === 'pending') {
      write.stage = 'sent';
      this.emit('send');
    }
    if (write.stage !== 'sent') return;
    const { to, price } = write;
    const store = to === 'database' ? this.#database : this.#cache;
    store.write(batchOf([price]));
    write.stage = 'done';
    this.emit(to === 'database' ? 'commit' : 'cache');
  }

  /** Handles the commits after the saved position, and yields at each point where it can crash. */
  *consume(design?: Design): Generator<number> {
    let number = this.#savedNumber;
    for (const commit of this.#commitsAfter(this.#saved)) {
      number++;
      if (design?.saves === 'before') yield this.#save(commit.position, number);
      for (const price of pricesOf(commit)) {
        this.#cache.write(batchOf([price]));
        if (design) this.#sendEmail(this.#keyOf(design, commit.position, price), price);
        this.emit('apply', number);
        yield number;
      }
      if (design?.saves !== 'before') yield this.#save(commit.position, number);
    }
  }

  #keyOf({ key }: Design, position: Position, price: Price): string | undefined {
    return {
      none: undefined,
      random: `${this.#random.u32()}`,
      'product and price': price.join(' '),
      position: formatPosition(position),
      'position and product': `${formatPosition(position)} ${price[0]}`,
    }[key];
  }

  /** The mail service ignores a request whose key it has already seen. */
  #sendEmail(key: string | undefined, price: Price): void {
    if (key !== undefined && this.#seenKeys.has(key)) return;
    if (key !== undefined) this.#seenKeys.add(key);
    this.#inbox.push(price);
  }

  #save(position: Position, number: number): number {
    this.#saved = position;
    this.#savedNumber = number;
    this.emit('save', number);
    return number;
  }

  #commitsAfter(position: Position): readonly LoggedCommit[] {
    return this.#database.changeLog.read(position).commits;
  }
}

function openStore(): Store {
  return Store.open({ files: new MemoryFiles(), sync: 'full' });
}

function batchOf(prices: readonly Price[]): Batch {
  const batch = new Batch();
  for (const [product, dollars] of prices) batch.put(utf8(product), utf8(dollars));
  return batch;
}

function pricesIn(store: Store): Price[] {
  return CATALOG.map(([product]) => [product, text(store.get(utf8(product)) as Uint8Array)]);
}

function pricesOf({ writes }: LoggedCommit): Price[] {
  const prices: Price[] = [];
  readBatch(writes, (_kind, key, value) => prices.push([text(key), text(value)]));
  return prices;
}

export const priceText = ([product, dollars]: Price): string => `${product} $${dollars}`;
export const dollarsText = ([, dollars]: Price): string => `$${dollars}`;

/** Returns the prices that the cache has wrong. */
export function staleIn({ cache, database }: SyncView): Price[] {
  return cache.filter(([, dollars], row) => dollars !== database[row]?.[1]);
}
