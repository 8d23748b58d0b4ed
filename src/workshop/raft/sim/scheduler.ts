// Runs a cluster in virtual time, by choosing the moves that a network and its clocks would make.
//
//     const scheduler = new Scheduler(program, { seed: 7, servers: 3 }, (event) => { ... });
//     scheduler.startAll();
//     scheduler.links.partition([1]);
//     scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'x' });
//     scheduler.advance(500);
//
// 1. A message's latency is drawn when it is sent. Its fate is decided when it arrives, so cutting
//    a link also loses the messages that are in flight on it.
// 2. The scheduler reacts only to events, so a caller may make its own moves with `apply`. Between
//    `suspend` and `resume`, the caller makes all the moves.

import { Random } from '../../../kit/engine.ts';
import { Agenda } from '../../../kit/play/agenda.ts';
import type { Program } from '../../../tools/runner/harness.ts';
import { Clients } from './clients.ts';
import { Cluster } from './cluster.ts';
import type { ClusterEvent, Message } from './events.ts';
import { Links } from './links.ts';
import type { ClusterOptions, Move } from './moves.ts';

/** `copy` delivers the message and also holds it, so that it can arrive again. */
export type Fate = 'deliver' | 'drop' | 'hold' | 'copy';

export class Scheduler {
  readonly cluster: Cluster;
  /** The IDs of the servers. */
  readonly ids: readonly number[];
  readonly links: Links;
  readonly clients: Clients;
  /** Set this to an array to record the moves. */
  moves: Move[] | undefined;
  /** The number of moves still allowed. Time stands still when it reaches zero. */
  movesLeft = Number.POSITIVE_INFINITY;
  /** Decides the fate of an arriving message. If it returns undefined, the links decide. */
  intercept: ((message: Message) => Fate | undefined) | undefined;
  /** Intercepted messages, which stay in flight until the caller delivers or drops them. */
  held: Message[] = [];
  /** Reports when a message is due, so that it can be drawn in flight. */
  ondepart: ((message: Message, arrivesMs: number) => void) | undefined;
  #random: Random;
  #isSuspended = false;
  readonly #agenda = new Agenda();
  /** For each node whose clock is paused, the actions that restart its expired timers. */
  readonly #paused = new Map<number, (() => void)[]>();
  #savesInMove = 0;
  #crashAtSave = 0;

  /** `onevent` runs in the middle of a move. To make a move in response, use `after(0, ...)`. */
  constructor(program: Program, options: ClusterOptions, onevent: (event: ClusterEvent) => void) {
    this.#random = new Random(options.seed).fork('network');
    this.cluster = new Cluster(program, options, (event) => {
      this.#observe(event);
      onevent(event);
    });
    this.ids = this.cluster.servers.map(({ id }) => id);
    this.links = new Links(this.ids);
    this.clients = new Clients(this);
  }

  get nowMs(): number {
    return this.cluster.nowMs;
  }

  /** Makes a move now. Returns false if it is impossible. */
  apply(move: Move): boolean {
    if (this.movesLeft <= 0) return false;
    this.movesLeft--;
    this.#savesInMove = 0;
    this.#crashAtSave = 0;
    if (!this.cluster.apply(move)) return false;
    const timed = { atMs: this.nowMs, ...move };
    this.moves?.push(this.#crashAtSave ? { ...timed, crashAtSave: this.#crashAtSave } : timed);
    return true;
  }

  /** Starts every server that is down. */
  startAll(): void {
    for (const node of this.ids) this.apply({ do: 'start', node });
  }

  after(ms: number, act: () => void): void {
    this.#agenda.add(this.nowMs + ms, act);
  }

  /** Lets `ms` pass, or stops early and returns true as soon as `isDone` holds. */
  advance(ms: number, isDone?: () => boolean): boolean {
    const endMs = this.nowMs + ms;
    while (!isDone?.()) {
      if (this.movesLeft <= 0) return false;
      const { nextMs } = this.#agenda;
      this.cluster.nowMs = Math.max(this.nowMs, Math.min(nextMs, endMs));
      if (nextMs > endMs) return false;
      this.#agenda.runNext();
    }
    return true;
  }

  /** Called from `onevent`: crashes the server if it saves later in the current move. */
  crashBeforeNextSave(node: number): void {
    this.cluster.server(node).savesUntilCrash = 1;
  }

  /** Stops a node's timers from firing. The node still handles messages. */
  pauseClock(node: number): void {
    if (!this.#paused.has(node)) this.#paused.set(node, []);
  }

  /** Each timer that expired during the pause starts again with its full delay. */
  resumeClock(node: number): void {
    const expired = this.#paused.get(node) ?? [];
    this.#paused.delete(node);
    for (const restart of expired) restart();
  }

  /** Forgets everything that was scheduled, and schedules nothing until `resume`. */
  suspend(): void {
    this.#isSuspended = true;
    this.#agenda.clear();
    this.#paused.clear();
    this.held = [];
  }

  /**
   * Drops the messages in flight, and restarts all timers and retries. What happens next depends
   * on the state of the cluster, but not on what had been scheduled before.
   */
  resume(): void {
    const { options, inFlight, servers, clients } = this.cluster;
    for (const message of inFlight.keys()) this.apply({ do: 'drop', message });
    this.#isSuspended = false;
    this.#random = new Random(options.seed).fork('resumed network');
    for (const { id, timers, delays } of [...servers, ...clients.values()])
      for (const [name, dueMs] of timers) this.#schedule(id, name, dueMs, delays.get(name) ?? 1);
    this.clients.restart();
  }

  #observe(event: ClusterEvent): void {
    if (event.type === 'save') this.#savesInMove++;
    else if (event.type === 'crash' && event.unsaved !== undefined)
      this.#crashAtSave = this.#savesInMove + 1;
    else if (this.#isSuspended) return;
    else if (event.type === 'send') this.#depart(event.message, this.#isDelayed());
    else if (event.type === 'timer')
      this.#schedule(event.node, event.name, event.dueMs, event.dueMs - event.atMs);
    else this.clients.observe(event);
  }

  #schedule(node: number, name: string, dueMs: number, delayMs: number): void {
    const expire = (): void => {
      if (this.cluster.host(node).timers.get(name) !== dueMs) return;
      const expired = this.#paused.get(node);
      if (expired) expired.push(() => this.after(delayMs, expire));
      else this.apply({ do: 'fire', node, name });
    };
    this.after(delayMs, expire);
  }

  #depart(message: Message, isDelayed: boolean): void {
    const { latencyMsMin = 1, latencyMsMax, delayMsMax } = this.links.conditions;
    const msMax = Math.max(latencyMsMax, isDelayed ? delayMsMax : 0);
    const ms = this.#random.between(latencyMsMin, msMax);
    this.after(ms, () => this.#arrive(message));
    this.ondepart?.(message, this.nowMs + ms);
  }

  #arrive(message: Message): void {
    const { id, from, to } = message;
    if (!this.cluster.inFlight.has(id)) return;
    const { lossPercent, duplicatePercent } = this.links.conditions;
    const fate = this.intercept?.(message);
    if (fate === 'hold' || fate === 'copy') this.held.push(message);
    if (fate === 'hold') return;
    if (fate ? fate === 'drop' : this.links.isCut(from, to) || this.#chance(lossPercent))
      this.apply({ do: 'drop', message: id });
    else if (fate === 'copy') this.apply({ do: 'deliver', message: id, keep: true });
    else if (this.#chance(duplicatePercent)) {
      this.apply({ do: 'deliver', message: id, keep: true });
      this.#depart(message, this.#random.chance(1, 2));
    } else this.apply({ do: 'deliver', message: id });
  }

  #isDelayed(): boolean {
    return this.#chance(this.links.conditions.delayPercent);
  }

  #chance(percent: number): boolean {
    return percent > 0 && this.#random.chance(percent, 100);
  }
}
