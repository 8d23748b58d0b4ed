// Runs the gate's rounds of hellos (identity/gate.ts) over TCP until a starting server is admitted
// or refused. The decisions are the gate's; this file only finds the peers and keeps time.

import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Gate } from '../../distributed/identity/gate.ts';
import { isJoiner, SYSTEM_RANDOM } from './bootstrap.ts';
import { discover } from './discovery.ts';
import type { Endpoint } from './endpoint.ts';
import { type DiscoveryResponse, PROTOCOL } from './greeting.ts';

export interface AdmissionOptions {
  readonly gate: Gate;
  readonly endpoint: Endpoint;
  readonly cluster: string;
  /** This server's advertised address. */
  readonly address: string;
  /** Addresses to try in addition to those in the address book. */
  readonly seeds: readonly string[];
  readonly key: Buffer | undefined;
  readonly log: (message: string) => void;
}

/** A joining server is usually in the roster within milliseconds, so the first pauses are short. */
const PAUSE_MS = { first: 5, max: 100 };
/** Rounds that fail during a normal start of all servers are not worth a log message. */
const QUIET_MS = 2_000;

export class Admission {
  readonly #options: AdmissionOptions;
  readonly #canceled = new AbortController();
  readonly #startMs = performance.now();
  /** The addresses at which a server of this cluster was waiting when it last responded. */
  readonly #waiting = new Set<string>();
  /** The name of each cluster that has responded, by address. */
  readonly #clusters = new Map<string, string>();

  constructor(options: AdmissionOptions) {
    this.#options = options;
    setMaxListeners(0, this.#canceled.signal);
  }

  /** True if no seed leads to this cluster, and that is not because all of its servers have moved. */
  get isMisdirected(): boolean {
    const { cluster, seeds, endpoint } = this.#options;
    const known = Object.values(endpoint.metadata.book).map(({ address }) => address);
    if (seeds.some((seed) => known.includes(seed) || cluster.split(',').includes(seed)))
      return false;
    if (seeds.length === 0 || seeds.some((seed) => this.#clusters.get(seed) === cluster))
      return false;
    if (seeds.some((seed) => this.#clusters.has(seed))) return true;
    return !seeds.includes(this.#options.address) && [...this.#clusters.values()].includes(cluster);
  }

  /** Exchanges a hello with every peer, and then lets the gate decide. */
  async round(): Promise<void> {
    const { gate, endpoint, cluster, log } = this.#options;
    const problems = await Promise.all(this.#peers().map((address) => this.#probe(address)));
    if (this.#canceled.signal.aborted) return;
    const waitedMs = performance.now() - this.#startMs;
    gate.decide(endpoint.coordinators, SYSTEM_RANDOM, waitedMs);
    if (gate.state !== 'waiting' || waitedMs < QUIET_MS) return;
    const details = problems.filter((problem) => problem !== undefined).join('; ');
    const isJoining = isJoiner(cluster, gate.identity);
    const goal = isJoining
      ? 'a leader to add this server'
      : 'other members to verify this directory';
    const hint = isJoining
      ? ''
      : '; if they have moved, restart with their new addresses as the cluster';
    log(`waiting for ${goal}${details && ` (${details})`}${hint}`);
  }

  /** Repeats the rounds until the gate has decided or `cancel` is called. */
  async finish(): Promise<void> {
    const { signal } = this.#canceled;
    for (let ms = PAUSE_MS.first; this.#options.gate.state === 'waiting' && !signal.aborted;) {
      await sleep(ms);
      ms = Math.min(2 * ms, PAUSE_MS.max);
      if (!signal.aborted) await this.round();
    }
  }

  /**
   * A waiting server publishes no address, so servers that have all moved can admit each other
   * without learning where the others are. This asks them again until they are running.
   */
  async findMovedPeers(): Promise<void> {
    const { endpoint } = this.#options;
    while (!this.#canceled.signal.aborted) {
      const known = Object.values(endpoint.metadata.book).map(({ address }) => address);
      const moved = [...this.#waiting].filter((address) => !known.includes(address));
      if (moved.length === 0) return;
      await Promise.all([...moved.map((address) => this.#probe(address)), sleep(PAUSE_MS.max)]);
    }
  }

  cancel(): void {
    this.#canceled.abort();
  }

  /** Includes this server's previous address, where the original of a copy would be running. */
  #peers(): string[] {
    const { endpoint, address, seeds } = this.#options;
    const { book } = endpoint.metadata;
    // A copy of a one-server cluster is independent of its original.
    if (endpoint.isOnlyServer) return [];
    const addresses = new Set([...Object.values(book).map((entry) => entry.address), ...seeds]);
    addresses.delete(address);
    return [...addresses];
  }

  /** Returns a description of the problem if the peer did not verify this server. */
  async #probe(address: string): Promise<string | undefined> {
    const { gate, endpoint, cluster, key } = this.#options;
    const request = { ferrisdb: PROTOCOL, asks: 'client', cluster, hello: gate.hello } as const;
    let response: DiscoveryResponse;
    this.#waiting.delete(address);
    try {
      response = await discover(address, request, key, this.#canceled.signal);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return `${address}: ${code === 'ECONNREFUSED' ? 'not running' : message}`;
    }
    if (this.#canceled.signal.aborted) return undefined;
    this.#clusters.set(address, response.cluster);
    if (response.cluster !== cluster) return `${address}: a member of ${response.cluster}`;
    const { hello } = response;
    const mismatch = endpoint.verify(hello, true);
    if (mismatch !== undefined) return `${address}: ${mismatch} directory`;
    if (!hello.isRunning) this.#waiting.add(address);
    if (!gate.isDisputed) endpoint.learn(response);
    return undefined;
  }
}
