// The monitoring system of an incident. It counts what the application and the servers do in short
// intervals, and summarizes the most recent ones.

import {
  type CoordinatorView,
  type NodeUsage,
  type StorageView,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { isClient } from '../../../kit/text/nodes.ts';
import type { DatabaseWorld } from '../../../systems/database/world.ts';
import type { Outcomes } from './application.ts';

export const INTERVAL_TICKS = 100 * TICKS_PER_MS;
/** Summaries cover this much time. */
export const WINDOW_TICKS = 1_000 * TICKS_PER_MS;

/** What users experienced during the window. */
export interface Service {
  /** Successful requests per second. */
  readonly throughput: number;
  /** The 95th percentile of their latency. Undefined if no request succeeded. */
  readonly latencyMs: number | undefined;
  /** Transactions that the application tried to start per second, including retries. */
  readonly attemptsPerSecond: number;
  /** The total balances that audits read. */
  readonly totals: readonly number[];
}

export interface ServerHealth {
  readonly node: number;
  readonly isDown: boolean;
  readonly isLeader: boolean;
  /** From 0 to 1. */
  readonly cpu: number;
  /** The mean duration of a sync. Undefined if there was none. */
  readonly syncMs: number | undefined;
  /** Requests from clients. */
  readonly requestsPerSecond: number;
  /** The number of versions by which the server trails the most recent server. */
  readonly lag: number;
  /** The fraction of the messages to this server that the network lost. */
  readonly loss: number;
}

interface Counters extends NodeUsage {
  readonly requests: number;
  readonly received: number;
  readonly lost: number;
}

export interface Interval {
  attempts: number;
  failures: number;
  readonly latencies: number[];
  readonly totals: number[];
  /** Each server's counters at the start of the interval. */
  readonly servers: ReadonlyMap<number, Counters>;
}

const SLOW_SYNC_TICKS = 20 * TICKS_PER_MS;
const INTERVALS = WINDOW_TICKS / INTERVAL_TICKS;
const SECONDS = WINDOW_TICKS / (1_000 * TICKS_PER_MS);

export class Monitor implements Outcomes {
  readonly #world: DatabaseWorld;
  readonly #messages = new Map<number, { requests: number; received: number; lost: number }>();
  /** The servers that have been up at the end of an interval. */
  readonly #seen = new Set<number>();
  readonly #syncTicks = new Map<number, number>();
  /** The completed intervals of the window, oldest first. */
  #window: readonly Interval[] = [];
  #current: Interval = { attempts: 0, failures: 0, latencies: [], totals: [], servers: new Map() };

  constructor(world: DatabaseWorld) {
    this.#world = world;
  }

  attempted(): void {
    this.#current.attempts++;
  }

  succeeded(latencyTicks: number): void {
    this.#current.latencies.push(latencyTicks);
  }

  failed(): void {
    this.#current.failures++;
  }

  observe(event: WorldEvent, node: number): void {
    if (event.type === 'net.deliver') {
      const messages = this.#messagesTo(event.to);
      messages.received++;
      if (isClient(event.from)) messages.requests++;
    } else if (event.type === 'net.drop') this.#messagesTo(event.to).lost++;
    else if (event.type === 'node.disk') this.#syncTicks.set(node, event.syncTicks);
    else if (event.type === 'transaction.end' && event.call === 'sum') {
      if (event.outcome === 'committed') this.#current.totals.push(Number(event.value));
    }
  }

  /** Reads the disk's setting, because a server that is off makes no sync to measure. */
  hasSlowDisk(node: number): boolean {
    return (this.#syncTicks.get(node) ?? 0) >= SLOW_SYNC_TICKS;
  }

  /** The most recently completed interval. */
  get latest(): Interval | undefined {
    return this.#window.at(-1);
  }

  /** Ends the current interval and starts the next one. */
  advance(): void {
    const { simulator, nodes } = this.#world;
    const countersOf = (node: number) => ({
      ...simulator.node(node).usage,
      ...this.#messagesTo(node),
    });
    const ids = [...nodes.coordinators, ...nodes.storage];
    const servers = new Map(ids.map((node) => [node, countersOf(node)]));
    for (const node of ids) if (simulator.node(node).state !== 'down') this.#seen.add(node);
    this.#window = [...this.#window.slice(1 - INTERVALS), this.#current];
    this.#current = { attempts: 0, failures: 0, latencies: [], totals: [], servers };
  }

  service(): Service {
    const latencies = this.#window.flatMap((one) => one.latencies).sort((a, b) => a - b);
    const latencyTicks = latencies[Math.ceil(latencies.length * 0.95) - 1];
    return {
      throughput: latencies.length / SECONDS,
      latencyMs: latencyTicks && Math.round(latencyTicks / TICKS_PER_MS),
      attemptsPerSecond: this.#window.reduce((sum, one) => sum + one.attempts, 0) / SECONDS,
      totals: this.#window.flatMap((one) => one.totals),
    };
  }

  servers(): ServerHealth[] {
    const { simulator } = this.#world;
    const leader = leaderOf(this.#world);
    // A spare server counts only after it has been switched on.
    const ends = [...this.#current.servers].filter(([node]) => this.#seen.has(node));
    const newest = Math.max(...ends.map(([node]) => this.#versionOf(node)));
    return ends.map(([node, end]) => {
      const start = this.#window[0]?.servers.get(node) ?? end;
      const count = (name: keyof Counters): number => end[name] - start[name];
      const flushes = count('flushes');
      return {
        node,
        isDown: simulator.node(node).state === 'down',
        isLeader: node === leader,
        cpu: Math.min(1, count('cpuTicks') / WINDOW_TICKS),
        syncMs: flushes === 0 ? undefined : count('flushTicks') / flushes / TICKS_PER_MS,
        requestsPerSecond: count('requests') / SECONDS,
        lag: newest - this.#versionOf(node),
        loss: count('lost') / Math.max(1, count('lost') + count('received')),
      };
    });
  }

  #versionOf(node: number): number {
    const program = this.#world.simulator.node(node).program;
    const { applied, machine } = (program ?? {}) as Partial<StorageView & CoordinatorView>;
    return applied ?? machine?.state.version ?? 0;
  }

  #messagesTo(node: number) {
    const messages = this.#messages.get(node) ?? { requests: 0, received: 0, lost: 0 };
    this.#messages.set(node, messages);
    return messages;
  }
}

/** Returns the coordinator that leads the highest term, if any. */
export function leaderOf({ simulator, nodes }: DatabaseWorld): number | undefined {
  const raftOf = (node: number) =>
    (simulator.node(node).program as CoordinatorView | undefined)?.raft;
  return nodes.coordinators
    .filter((node) => raftOf(node)?.role === 'leader')
    .sort((a, b) => (raftOf(b)?.term ?? 0) - (raftOf(a)?.term ?? 0))[0];
}
