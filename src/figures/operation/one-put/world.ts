// One `put` in the whole database, followed to its last byte. The world says far more than a reader
// wants to hear, so only what happens to this put is told.
//
//     client k ──> coordinators A, B, C ──> k is answered
//                        └──> storage servers S1, S2, S3: log, memtable, table, compaction
//
// 1. What the put wrote is found by its value, which ends with a number that no other value has. A
//    key would not do: a table leaves out what a key shares with the one before it.
// 2. Another client goes on writing, so that memtables fill up. They are small here, and a day of a
//    real server is over in a second.

import {
  databaseWorld,
  FIRST_CLIENT,
  TICKS_PER_MS,
  utf8,
  type World,
  type WorldEvent,
} from '../../../../engine/index.ts';
import type { Context } from '../../../player/scenario.ts';
import { type PieceId, pieceOf } from './pieces.ts';

/** What a file is there for, by the end of its name. */
export type FileUse = 'raft log' | 'store log' | 'table' | 'other';

interface Place {
  readonly file: string;
  readonly use: FileUse;
}

export type PutEvent =
  | { readonly type: 'put.begin'; readonly key: string }
  | {
      readonly type: 'put.send';
      readonly name: string;
      readonly from: number;
      readonly to: number;
      readonly sizeBytes: number;
    }
  /** Bytes that hold it were appended to a file. */
  | ({ readonly type: 'put.write'; readonly sizeBytes: number; readonly isMerge: boolean } & Place)
  | ({ readonly type: 'put.durable' } & Place)
  /** The file is deleted, because the put is in another by now. */
  | ({ readonly type: 'put.delete' } & Place)
  | { readonly type: 'put.commit'; readonly version: number }
  | { readonly type: 'put.answer'; readonly version: number }
  /** A storage server has it in its memtable, and answers reads with it. */
  | { readonly type: 'put.apply'; readonly version: number }
  /** All disks were searched for it: how many files have it. */
  | { readonly type: 'put.count'; readonly files: number }
  /** The reader's own flag: the client is told "done" here. */
  | { readonly type: 'flag.answer'; readonly piece: PieceId }
  /** The leader burns down with its disk, and the power goes everywhere else. */
  | { readonly type: 'flag.disaster'; readonly leader: number }
  /** What another client finds afterwards. */
  | { readonly type: 'flag.read'; readonly value: string };

const ms = (count: number) => count * TICKS_PER_MS;
const WRITER = FIRST_CLIENT;
const OTHER = FIRST_CLIENT + 1;
const SERVERS = [1, 2, 3, 11, 12, 13];
const USES: Readonly<Record<string, FileUse>> = { rft: 'raft log', wal: 'store log', sst: 'table' };

/** Others write this often, and so much that a few fill a memtable. */
const OTHERS = { count: 19, everyTicks: ms(30), valueBytes: 560 };
const LIFE_TICKS = ms(1_000);
const STORE = { memtableBytes: 4096, logBytes: 1 << 16, tableBytes: 1 << 16, level0Tables: 3 };

export class PutWorld {
  readonly world: World;
  readonly #context: Context<PutEvent>;
  #node = 0;
  #beganTicks = 0;
  /** Bytes that no other put has, from when this one began. */
  #mark: Uint8Array | undefined;
  #key: string | undefined;
  /** Whom the client has asked. */
  #leader = 0;
  #version = 0;
  readonly #seen = new Set<PieceId>();
  /** Files with the put in them, and how long each must be durable to have it. */
  readonly #found = new Map<
    string,
    { readonly place: Place; readonly endBytes: number; durable: boolean }
  >();

  constructor(context: Context<PutEvent>) {
    this.#context = context;
    this.world = databaseWorld({
      seed: context.seed,
      coordinators: 3,
      storage: 3,
      clients: 2,
      traceFiles: true,
      server: { store: STORE },
      stamp: (node) => {
        this.#node = node;
      },
      trace: (event) => this.#hear(event),
    });
    this.world.run(ms(500));
    // Each client has a session by then, and a put is one message.
    for (const client of [WRITER, OTHER]) this.#put(client, 'before', 'x');
    this.world.run(ms(60));
  }

  /** The put, and what becomes of it within a second or so. */
  follow(key: string): void {
    this.#begin(key);
    this.world.run(ms(20));
    const value = 'x'.repeat(OTHERS.valueBytes);
    for (let i = 0; i < OTHERS.count; i++) {
      this.#put(OTHER, `other/${i}`, value);
      this.world.run(OTHERS.everyTicks);
    }
    this.world.run(this.#beganTicks + LIFE_TICKS - this.world.nowTicks);
    this.#tell({ type: 'put.count', files: this.filesWithIt() }, 0);
  }

  /**
   * The client is told "done" when the put has come to `piece`, and then the worst happens: the
   * leader is lost with its disk, and the others keep only what was durable.
   */
  answerAt(key: string, piece: PieceId): void {
    const { world } = this;
    this.#begin(key);
    const endTicks = world.nowTicks + LIFE_TICKS;
    while (!this.#seen.has(piece) && world.nowTicks < endTicks)
      world.run(endTicks - world.nowTicks, 1);
    this.#tell({ type: 'flag.answer', piece }, WRITER);
    // It has its answer, so it won't ask again.
    for (const node of [WRITER, ...SERVERS]) world.act({ do: 'crash', node, survive: 'nothing' });
    this.#tell({ type: 'flag.disaster', leader: this.#leader }, 0);
    world.run(ms(10)); // what the leader had sent finds nobody
    for (const node of SERVERS) if (node !== this.#leader) world.act({ do: 'restart', node });
    world.run(ms(1_500));
    world.act({ do: 'command', node: OTHER, command: { run: 'get', key } });
    world.run(ms(1_500));
  }

  #begin(key: string): void {
    this.#key = key;
    this.#beganTicks = this.world.nowTicks;
    this.#version = 0;
    this.#seen.clear();
    this.#found.clear();
    this.#put(WRITER, key, 'put');
  }

  #put(node: number, key: string, value: string): void {
    this.world.act({ do: 'command', node, command: { run: 'put', key, value } });
  }

  /** Looks at every byte of every disk. */
  filesWithIt(): number {
    let files = 0;
    for (const node of SERVERS) {
      const { disk } = this.world.node(node);
      for (const name of disk.list()) {
        const file = disk.open(name);
        const bytes = new Uint8Array(file.size);
        file.read(0, bytes);
        file.close();
        if (this.#isIn(bytes)) files++;
      }
    }
    return files;
  }

  #tell(event: PutEvent, node = this.#node): void {
    const piece = pieceOf(event);
    if (piece) this.#seen.add(piece);
    this.#context.stamp(node, this.world.nowTicks);
    this.#context.trace(event);
  }

  #isIn(bytes: Uint8Array): boolean {
    const mark = this.#mark;
    if (mark === undefined) return false;
    for (
      let at = bytes.indexOf(mark[0] as number);
      at >= 0;
      at = bytes.indexOf(mark[0] as number, at + 1)
    )
      if (mark.every((byte, index) => bytes[at + index] === byte)) return true;
    return false;
  }

  #hear(event: WorldEvent): void {
    const key = this.#key;
    if (key === undefined) return;
    const node = this.#node;
    if (event.type === 'transaction.begin' && node === WRITER) {
      this.#mark = utf8(`#${WRITER}.${event.id}`);
      this.#tell({ type: 'put.begin', key });
    }
    if (this.#mark === undefined) return;
    if (event.type === 'net.send') this.#hearMessage(event);
    if (event.type === 'file.append' && this.#isIn(event.bytes)) {
      const place = { file: event.file, use: USES[event.file.split('.').at(-1) ?? ''] ?? 'other' };
      const endBytes = event.offset + event.bytes.length;
      const isMerge = [...this.#found].some(
        ([id, one]) => id.startsWith(`${node} `) && one.place.use === 'table',
      );
      this.#found.set(`${node} ${event.file}`, { place, endBytes, durable: false });
      this.#tell({ type: 'put.write', ...place, isMerge, sizeBytes: event.bytes.length });
    }
    if (event.type === 'file.durable' || event.type === 'file.delete') this.#hearFile(event);
    if (
      event.type === 'coordinator.apply' &&
      this.#version === 0 &&
      event.writes &&
      this.#isIn(event.writes.batch)
    ) {
      this.#version = event.version;
      this.#tell({ type: 'put.commit', version: event.version });
    }
    if (
      event.type === 'storage.apply' &&
      this.#version > event.after &&
      this.#version <= event.upTo
    )
      this.#tell({ type: 'put.apply', version: this.#version });
    if (event.type !== 'transaction.end') return;
    if (node === WRITER) this.#tell({ type: 'put.answer', version: event.version });
    if (event.call === 'get') this.#tell({ type: 'flag.read', value: event.value });
  }

  /** Those that carry it: from its client, and from the leader while it isn't committed. */
  #hearMessage({ name, from, to, sizeBytes }: Extract<WorldEvent, { type: 'net.send' }>): void {
    const isOnItsWay =
      this.#version === 0 && (from === WRITER || (name === 'append' && this.#found.size > 0));
    if (from === WRITER) this.#leader = to;
    if (isOnItsWay) this.#tell({ type: 'put.send', name, from, to, sizeBytes });
  }

  #hearFile(event: Extract<WorldEvent, { type: 'file.durable' | 'file.delete' }>): void {
    const known = this.#found.get(`${this.#node} ${event.file}`);
    if (known === undefined) return;
    if (event.type === 'file.delete') {
      this.#found.delete(`${this.#node} ${event.file}`);
      this.#tell({ type: 'put.delete', ...known.place });
    } else if (!known.durable && event.durableBytes >= known.endBytes) {
      known.durable = true;
      this.#tell({ type: 'put.durable', ...known.place });
    }
  }
}
