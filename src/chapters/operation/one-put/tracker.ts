// Runs the distributed database, and reduces its events to those that concern one put.
//
// 1. The put is recognized by its value, which ends in a unique number. Searching for the key would
//    not work, because tables prefix-compress their keys.
// 2. Copies are observed, and not inferred: whenever a server has written something, its Raft log
//    or its files are searched for the value.

import {
  type CoordinatorView,
  type DatabaseSetup,
  DiskImage,
  databaseWorld,
  nameDatabaseMessage,
  programOf,
  utf8,
  type World,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type Cargo,
  COORDINATORS,
  type Copy,
  type PutEvent,
  SERVERS,
  type Timer,
  WRITER,
} from './events.ts';
import { copyOn, isLive, isPutting, NO_PUT, projectPut, running } from './projection.ts';

type Sent = Extract<WorldEvent, { type: 'net.send' }>;

/** The cargo of a message that contains the put, by the message's name. */
const CARRIERS: Readonly<Record<string, Cargo>> = {
  propose: 'request',
  append: 'entry',
  versions: 'committed',
};

export class PutTracker {
  readonly cluster: World;
  state = NO_PUT;
  /** The number of events so far, and the time of the last one. */
  events = 0;
  lastTicks = 0;
  /** The time at which a fault has last led to a new leader. */
  electedTicks = -Infinity;
  /** Set when a coordinator's disk may have changed. */
  hasWritten = false;
  readonly #context: Context<PutEvent>;
  #node = 0;
  /** The bytes that identify the put. */
  #mark: Uint8Array | undefined;
  /** The ID of the client's latest transaction. */
  #call = 0;
  /** Set if the message that is being sent contains the put. */
  #isCarried = false;
  /** The servers that have changed their logs or files since they were last searched. */
  readonly #changed = new Set<number>();
  /** The coordinators that have received the put, and have not replied. */
  readonly #asked = new Set<number>();
  /** Whether each stopped machine's disk has kept its unsynced data. */
  readonly #kept = new Map<number, boolean>();
  readonly #timers = new Map<number, Timer>();

  constructor(context: Context<PutEvent>, setup: DatabaseSetup) {
    this.#context = context;
    this.cluster = databaseWorld({
      ...setup,
      seed: context.seed,
      traceFiles: true,
      describe: (bytes) => {
        this.#isCarried = this.containsPut(bytes);
        return nameDatabaseMessage(bytes);
      },
      stamp: (node, timeTicks) => {
        this.#node = node;
        context.stamp(node, timeTicks);
      },
      trace: (event) => this.#onEvent(event),
      onStep: (node) => this.#changed.delete(node) && this.#search(node),
    });
  }

  /** Emits the first event, which names the leader. The cluster's start is not reported. */
  begin(): void {
    const { leader } = programOf<CoordinatorView>(this.cluster, COORDINATORS[0]!)!.raft!;
    this.emit({ type: 'put.role', role: 'leader' }, leader);
  }

  emit(event: PutEvent, node = this.#node): void {
    const timeTicks = this.cluster.nowTicks;
    this.state = projectPut(this.state, { event, node, timeTicks });
    this.events++;
    this.lastTicks = timeTicks;
    this.#context.stamp(node, timeTicks);
    this.#context.trace(event);
  }

  /** @param keepsUnsynced set if the disk happens to keep the data that was not synced */
  crash(node: number, keepsUnsynced = false): void {
    if (this.state.down.includes(node)) return;
    const [{ leader }, copy] = [this.state, copyOn(this.state, node)];
    this.cluster.act({ do: 'crash', node, survive: keepsUnsynced ? 'everything' : 'nothing' });
    this.emit({ type: 'put.power', isOn: false }, node);
    this.#kept.set(node, keepsUnsynced);
    this.#asked.delete(node);
    this.hasWritten = true;
    if (copy?.layer !== 'Raft log') this.#search(node);
    else if (copy.status === 'volatile')
      this.#report(node, { ...copy, status: keepsUnsynced ? 'durable' : 'lost' });
    if (node === leader) this.#reportTimers();
  }

  restart(node: number): void {
    if (!this.state.down.includes(node)) return;
    this.emit({ type: 'put.power', isOn: true }, node);
    this.#kept.delete(node);
    this.cluster.act({ do: 'restart', node });
  }

  /** Returns what a power cut would leave on a disk, or has left. */
  diskAfterCut(node: number, keepsUnsynced: boolean): DiskImage {
    const { disk } = this.cluster.node(node);
    if (!(this.#kept.get(node) ?? keepsUnsynced)) return disk.durableCopy();
    return DiskImage.of(new Map(disk.namesNow.map((name) => [name, disk.bytesOf(name)])));
  }

  containsPut(bytes: Uint8Array): boolean {
    const mark = this.#mark;
    if (mark === undefined) return false;
    for (let at = bytes.indexOf(mark[0]!); at >= 0; at = bytes.indexOf(mark[0]!, at + 1))
      if (mark.every((byte, index) => bytes[at + index] === byte)) return true;
    return false;
  }

  #onEvent(event: WorldEvent): void {
    const [node, { key, began, leader, client }] = [this.#node, this.state];
    if (key && /^(file|raft)\./.test(event.type)) this.#changed.add(node);
    if (event.type.startsWith('file.') && COORDINATORS.includes(node)) this.hasWritten = true;
    if (event.type === 'raft.timer') this.#timers.set(node, event);
    if (this.events === 0) return;
    if (event.type === 'raft.role') this.#reportRole(event.role);
    else if (event.type === 'raft.timer' && !leader) this.#reportTimers([node]);
    else if (event.type === 'net.send') this.#onSend(event);
    else if (event.type === 'net.deliver' || event.type === 'net.drop') this.#onArrival(event);
    else if (event.type === 'coordinator.apply' && began.majority === undefined) {
      if (event.writes && this.containsPut(event.writes.batch))
        this.emit({ type: 'put.commit', version: event.version });
    } else if (event.type === 'transaction.begin' && node === WRITER && key) {
      this.#call = event.id;
      this.#mark ??= utf8(`#${WRITER}.${event.id}`);
    } else if (event.type === 'transaction.end' && node === WRITER && event.id === this.#call) {
      const isOk = event.outcome === 'committed';
      if (event.call === 'put') this.emit({ type: 'put.answer', isOk });
      else if (isOk && client === 'reading')
        this.emit({ type: 'put.read', isFound: event.value !== 'nothing' });
    }
  }

  #reportRole(role: string): void {
    const { leader, candidates } = this.state;
    const wasShown = leader === this.#node || candidates.includes(this.#node);
    this.#asked.delete(this.#node);
    if (wasShown || role === 'leader' || role === 'candidate')
      this.emit({ type: 'put.role', role });
    if (role === 'leader') this.electedTicks = this.cluster.nowTicks;
    if (leader === this.#node) this.#reportTimers();
  }

  #reportTimers(nodes = COORDINATORS): void {
    for (const node of running(this.state, nodes))
      this.emit({ ...this.#timers.get(node)!, type: 'put.timer' }, node);
  }

  /** Of the messages to a stopped server, only the client's are drawn. */
  #onSend(event: Sent): void {
    const { message, from, to, arrivesAtTicks = 0 } = event;
    const cargo = this.#cargoOf(event);
    const isDrawn = from === WRITER || (SERVERS.includes(from) && !this.state.down.includes(to));
    if (cargo && isDrawn) this.emit({ type: 'put.send', message, cargo, to, arrivesAtTicks });
  }

  #cargoOf({ name, note, from, to }: Sent): Cargo | undefined {
    if (this.#isCarried && name !== 'page') return CARRIERS[name];
    if (/^(append-reply|refused)$/.test(name) && this.#asked.delete(from))
      return note.includes('has') ? 'synced' : 'refused';
    if (name === 'vote') return 'vote?';
    if (name === 'vote-reply' && note.endsWith('yes')) return 'yes';
    if (from !== WRITER && to !== WRITER) return undefined;
    if (name === 'decided' && isPutting(this.state) && this.state.began.majority) return 'OK';
    if (this.state.client !== 'reading') return undefined;
    if (name !== 'page') return name === 'read' ? 'read' : undefined;
    if (this.#isCarried) return 'value';
    // A committed put is missing only from the reply to a probe, which asks for no entries.
    return note !== 'ok' ? 'refused' : this.state.began.majority ? undefined : 'nothing';
  }

  #onArrival({ type, message, to }: Extract<WorldEvent, { type: 'net.deliver' | 'net.drop' }>) {
    const flight = this.state.flights.find((one) => one.message === message);
    if (!flight) return;
    if (type === 'net.deliver' && /^(request|entry)$/.test(flight.cargo)) this.#asked.add(to);
    this.emit({ type: 'put.arrive', message, isLost: type === 'net.drop' }, to);
  }

  /** Reports the differences between a server's copies and those that the state has for it. */
  #search(node: number): void {
    const found = COORDINATORS.includes(node) ? this.#searchRaftLog(node) : this.#searchFiles(node);
    if (!found) return;
    const known = this.state.copies.filter((copy) => copy.node === node);
    for (const copy of found) {
      const before = known.find(({ file }) => file === copy.file);
      if (before?.status !== copy.status)
        this.#report(node, { ...copy, ...(before && { layer: before.layer }) });
    }
    const status = this.state.down.includes(node) ? 'lost' : 'deleted';
    for (const copy of known.filter(isLive))
      if (!found.some(({ file }) => file === copy.file)) this.#report(node, { ...copy, status });
  }

  /** The files would also have entries that a new leader has replaced. */
  #searchRaftLog(node: number): Copy[] | undefined {
    const raft = programOf<CoordinatorView>(this.cluster, node)?.raft;
    if (!raft) return undefined;
    const { log, persistedIndex } = raft.status();
    for (let index = log.startIndex + 1; index <= log.lastIndex; index++) {
      const status = index <= persistedIndex ? 'durable' : 'volatile';
      if (this.containsPut(log.entryAt(index)!.data))
        return [{ file: '', layer: 'Raft log', status }];
    }
    return [];
  }

  #searchFiles(node: number): Copy[] {
    const filesWithPut = (keepsUnsynced: boolean): string[] =>
      [...this.diskAfterCut(node, keepsUnsynced).contents].flatMap(([file, bytes]) =>
        this.containsPut(bytes) ? file : [],
      );
    const durable = filesWithPut(false);
    const table = copyOn(this.state, node)?.layer.endsWith('table') ? 'merged table' : 'table';
    return filesWithPut(true).map((file) => ({
      file,
      layer: file.endsWith('.wal') ? 'log' : table,
      status: durable.includes(file) ? 'durable' : 'volatile',
    }));
  }

  #report(node: number, { file, layer, status }: Copy): void {
    this.emit({ type: 'put.copy', file, layer, status }, node);
  }
}
