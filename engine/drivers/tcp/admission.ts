// Runs the gate's rounds of hellos (identity/gate.ts) over TCP until a starting server is admitted
// or refused. The decisions are the gate's; this file only finds the peers and keeps time.

import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Gate } from '../../distributed/identity/gate.ts';
import { SYSTEM_RANDOM } from './bootstrap.ts';
import { discover } from './discovery.ts';
import type { Endpoint } from './endpoint.ts';
import { type DiscoveryResponse, PROTOCOL } from './greeting.ts';
import { legacyHello } from './legacy.ts';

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

const PAUSE_MS = 100;
/** Rounds that fail during a normal start of all servers are not worth a log message. */
const QUIET_ROUNDS = 20;

export class Admission {
  readonly #options: AdmissionOptions;
  readonly #canceled = new AbortController();
  #rounds = 0;

  constructor(options: AdmissionOptions) {
    this.#options = options;
    setMaxListeners(0, this.#canceled.signal);
  }

  /** Exchanges a hello with every peer, and then lets the gate decide. */
  async round(): Promise<void> {
    const { gate, endpoint, log } = this.#options;
    const problems = await Promise.all(this.#peers().map((address) => this.#probe(address)));
    if (this.#canceled.signal.aborted) return;
    gate.decide(endpoint.coordinators, SYSTEM_RANDOM);
    if (gate.state !== 'waiting' || ++this.#rounds < QUIET_ROUNDS) return;
    const details = problems.filter((problem) => problem !== undefined).join('; ');
    log(`waiting for other members to verify this directory${details && ` (${details})`}`);
  }

  /** Repeats the rounds until the gate has decided or `cancel` is called. */
  async finish(): Promise<void> {
    const { signal } = this.#canceled;
    while (this.#options.gate.state === 'waiting' && !signal.aborted) {
      await sleep(PAUSE_MS);
      if (!signal.aborted) await this.round();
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
    try {
      response = await discover(address, request, key, this.#canceled.signal);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return `${address}: ${code === 'ECONNREFUSED' ? 'not running' : message}`;
    }
    if (this.#canceled.signal.aborted) return undefined;
    if (response.cluster !== cluster) return `${address}: a member of ${response.cluster}`;
    const { book } = response;
    const listed = Object.keys(book)
      .map(Number)
      .filter((node) => book[node]?.address === address);
    const hello = response.hello ?? legacyHello(book, listed);
    const mismatch = gate.receive(hello, true);
    if (mismatch !== undefined) return `${address}: ${mismatch} directory`;
    if (!gate.isDisputed) endpoint.learn(response);
    return undefined;
  }
}
