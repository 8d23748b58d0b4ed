// Follows one `put` through the distributed database, down to the bytes on disk. The simulator's
// events are filtered to those that concern this put.
//
//     client k ──> coordinators A, B, C ──> k gets a response
//                        └──> storage servers S1, S2, S3: log, memtable, table, compaction
//
// 1. The put is recognized by its value, which ends in a unique number. Searching for the key would
//    not work, because tables prefix-compress their keys.
// 2. A second client keeps writing so that memtables fill up. The memtables are small, so one
//    second covers what would take a real server a day.

import {
  databaseWorld,
  FIRST_CLIENT,
  utf8,
  type World,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { type FileUse, type Phase, type Place, type PutEvent, phaseOf } from './phases.ts';

export type PutAction =
  /** Follows a put until its acknowledgment. */
  | { readonly do: 'send'; readonly key: string }
  /** Follows it for the rest of one second. */
  | { readonly do: 'settle' }
  /** Acknowledges the write at this phase, and then injects a worst-case failure. */
  | { readonly do: 'answer'; readonly key: string; readonly piece: Phase };

const WRITER = FIRST_CLIENT;
const OTHER = FIRST_CLIENT + 1;
export const COORDINATORS = [1, 2, 3];
export const STORAGE = [11, 12, 13];
const SERVERS = [...COORDINATORS, ...STORAGE];
const USES: Readonly<Record<string, FileUse>> = { rft: 'raft log', wal: 'store log', sst: 'table' };

/** Background writes, large enough that a few of them fill a memtable. */
const OTHERS = { count: 19, everyTicks: ms(30), valueBytes: 560 };
const LIFE_TICKS = ms(1_000);
const STORE = { memtableBytes: 4096, logBytes: 1 << 16, tableBytes: 1 << 16, level0Tables: 3 };

export class PutWorld {
  readonly #cluster: World;
  readonly #context: Context<PutEvent>;
  #node = 0;
  #isSettled = true;
  #beganTicks = 0;
  /** The bytes that identify the put. Set when it begins. */
  #mark: Uint8Array | undefined;
  #key: string | undefined;
  /** The coordinator that received the client's request. */
  #leader = 0;
  #version = 0;
  readonly #seen = new Set<Phase>();
  /**
   * The files that contain the put, each with the length that must be synced to make it durable.
   */
  readonly #found = new Map<
    string,
    { readonly place: Place; readonly endBytes: number; durable: boolean }
  >();

  constructor(context: Context<PutEvent>) {
    this.#context = context;
    this.#cluster = databaseWorld({
      seed: context.seed,
      coordinators: 3,
      storage: 3,
      clients: 2,
      traceFiles: true,
      server: { store: STORE },
      stamp: (node, timeTicks) => {
        this.#node = node;
        context.stamp(node, timeTicks);
      },
      trace: (event) => this.#onEvent(event),
    });
    this.#cluster.run(ms(500));
    // Open each client's session first, so that the put takes a single message.
    for (const client of [WRITER, OTHER]) this.#put(client, 'before', 'x');
    this.#cluster.run(ms(60));
  }

  apply(action: PutAction): void {
    if (action.do === 'answer') this.#acknowledgeAt(action.key, action.piece);
    if (action.do === 'send') this.#follow(action.key, 'done');
    if (action.do === 'settle') this.#settle();
  }

  /** Issues the put, and runs the cluster until the put reaches `phase`. */
  #follow(key: string, phase: Phase): void {
    const cluster = this.#cluster;
    this.#key = key;
    this.#beganTicks = cluster.nowTicks;
    this.#isSettled = false;
    this.#version = 0;
    this.#seen.clear();
    this.#found.clear();
    this.#put(WRITER, key, 'put');
    const endTicks = cluster.nowTicks + LIFE_TICKS;
    while (!this.#seen.has(phase) && cluster.nowTicks < endTicks)
      cluster.run(endTicks - cluster.nowTicks, 1);
  }

  #settle(): void {
    if (this.#isSettled) return;
    this.#isSettled = true;
    this.#runUntil(ms(20));
    const value = 'x'.repeat(OTHERS.valueBytes);
    for (let i = 0; i < OTHERS.count; i++) {
      this.#put(OTHER, `other/${i}`, value);
      this.#cluster.run(OTHERS.everyTicks);
    }
    this.#runUntil(LIFE_TICKS);
    this.#emit({ type: 'put.count', files: this.#countFiles() }, 0);
  }

  /** Runs the cluster until the put has this age. */
  #runUntil(ageTicks: number): void {
    this.#cluster.run(Math.max(this.#beganTicks + ageTicks - this.#cluster.nowTicks, 0));
  }

  /**
   * Acknowledges the put when it reaches `phase`, and then injects a worst-case failure: the leader
   * is lost with its disk, and the other servers keep only durable data.
   */
  #acknowledgeAt(key: string, phase: Phase): void {
    const cluster = this.#cluster;
    this.#follow(key, phase);
    this.#isSettled = true;
    this.#emit({ type: 'flag.answer', piece: phase }, WRITER);
    // The client has its acknowledgment, so it will not retry.
    for (const node of [WRITER, ...SERVERS]) cluster.act({ do: 'crash', node, survive: 'nothing' });
    this.#emit({ type: 'flag.disaster', leader: this.#leader }, 0);
    cluster.run(ms(10)); // the leader's messages in flight reach no live server
    for (const node of SERVERS) if (node !== this.#leader) cluster.act({ do: 'restart', node });
    cluster.run(ms(1_500));
    cluster.act({ do: 'command', node: OTHER, command: { run: 'get', key } });
    cluster.run(ms(1_500));
  }

  #put(node: number, key: string, value: string): void {
    this.#cluster.act({ do: 'command', node, command: { run: 'put', key, value } });
  }

  /** Counts the files that contain the put by scanning every disk. */
  #countFiles(): number {
    let files = 0;
    for (const node of SERVERS) {
      const { disk } = this.#cluster.node(node);
      for (const name of disk.list()) {
        const file = disk.open(name);
        const bytes = new Uint8Array(file.size);
        file.read(0, bytes);
        file.close();
        if (this.#containsPut(bytes)) files++;
      }
    }
    return files;
  }

  #emit(event: PutEvent, node = this.#node): void {
    const phase = phaseOf(event);
    if (phase) this.#seen.add(phase);
    this.#context.stamp(node, this.#cluster.nowTicks);
    this.#context.trace(event);
  }

  #containsPut(bytes: Uint8Array): boolean {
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

  #onEvent(event: WorldEvent): void {
    const key = this.#key;
    if (key === undefined) return;
    const node = this.#node;
    if (event.type === 'transaction.begin' && node === WRITER) {
      this.#mark = utf8(`#${WRITER}.${event.id}`);
      this.#emit({ type: 'put.begin', key });
    }
    if (this.#mark === undefined) return;
    if (event.type === 'net.send') this.#onMessage(event);
    if (event.type === 'file.append' && this.#containsPut(event.bytes)) {
      const place = { file: event.file, use: USES[event.file.split('.').at(-1) ?? ''] ?? 'other' };
      const endBytes = event.offset + event.bytes.length;
      const isMerge = [...this.#found].some(
        ([id, one]) => id.startsWith(`${node} `) && one.place.use === 'table',
      );
      this.#found.set(`${node} ${event.file}`, { place, endBytes, durable: false });
      this.#emit({ type: 'put.write', ...place, isMerge, sizeBytes: event.bytes.length });
    }
    if (event.type === 'file.durable' || event.type === 'file.delete') this.#onFileEvent(event);
    if (
      event.type === 'coordinator.apply' &&
      this.#version === 0 &&
      event.writes &&
      this.#containsPut(event.writes.batch)
    ) {
      this.#version = event.version;
      this.#emit({ type: 'put.commit', version: event.version });
    }
    if (
      event.type === 'storage.apply' &&
      this.#version > event.after &&
      this.#version <= event.upTo
    )
      this.#emit({ type: 'put.apply', version: this.#version });
    if (event.type !== 'transaction.end') return;
    if (node === WRITER) this.#emit({ type: 'put.answer', version: event.version });
    if (event.call === 'get') this.#emit({ type: 'flag.read', value: event.value });
  }

  /**
   * Records messages that carry the put: from the client, and from the leader before the commit.
   */
  #onMessage({ name, from, to, sizeBytes }: Extract<WorldEvent, { type: 'net.send' }>): void {
    const isOnItsWay =
      this.#version === 0 && (from === WRITER || (name === 'append' && this.#found.size > 0));
    if (from === WRITER) this.#leader = to;
    if (isOnItsWay) this.#emit({ type: 'put.send', name, from, to, sizeBytes });
  }

  #onFileEvent(event: Extract<WorldEvent, { type: 'file.durable' | 'file.delete' }>): void {
    const known = this.#found.get(`${this.#node} ${event.file}`);
    if (known === undefined) return;
    if (event.type === 'file.delete') {
      this.#found.delete(`${this.#node} ${event.file}`);
      this.#emit({ type: 'put.delete', ...known.place });
    } else if (!known.durable && event.durableBytes >= known.endBytes) {
      known.durable = true;
      this.#emit({ type: 'put.durable', ...known.place });
    }
  }
}
