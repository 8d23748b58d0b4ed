// Real servers in the test's own process, with real directories and sockets.

import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { readServerFile } from '../../../engine/drivers/tcp/server-file.ts';
import { connect, type ServeOptions, type Server, serve } from '../../../engine/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { scratch } from '../ferrisdb.ts';

export class Servers {
  readonly root = scratch();
  readonly log: string[] = [];
  /** The first three are the founders' ports. */
  readonly ports: string[];
  readonly #running = new Map<string, Server>();

  static async create(): Promise<Servers> {
    return new Servers((await freePorts(5)).map(String));
  }

  private constructor(ports: string[]) {
    this.ports = ports;
    onTestFinished(() => this.stop(...this.#running.keys()));
  }

  path(...names: string[]): string {
    return join(this.root, ...names);
  }

  state(name: string) {
    return readServerFile(this.path(name))!;
  }

  async start(name: string, options: Partial<ServeOptions> = {}): Promise<Server> {
    const log = (line: string) => this.log.push(`${name}: ${line}`);
    const directory = this.path(name);
    const server = await serve({ directory, electionTimeoutMs: 300, log, ...options });
    this.#running.set(name, server);
    return server;
  }

  /** Starts founder `index` with the options of its first start. */
  found(name: string, index: number, options: Partial<ServeOptions> = {}): Promise<Server> {
    const cluster = this.ports.slice(0, 3);
    return this.start(name, { listen: cluster[index], cluster, ...options });
  }

  /** Founds a cluster, and returns a client once a write has succeeded. */
  async foundAll(names = ['a', 'b', 'c']) {
    await Promise.all(names.map((name, index) => this.found(name, index)));
    const db = await this.connect();
    await applyCommitPath(db);
    await db.put('founded', 'yes');
    return db;
  }

  async connect(addresses = this.ports, secret?: string) {
    const db = await connect(addresses, { encoding: 'utf8', timeoutMs: 60_000, secret });
    onTestFinished(() => db.close());
    return db;
  }

  async stop(...names: string[]): Promise<void> {
    await Promise.all(names.map((name) => this.#running.get(name)?.stop()));
  }
}

/** The error of a server that is refused at its start or later. */
export function refusalOf(starting: Promise<Server>): Promise<unknown> {
  return starting.then(({ ended }) => ended).catch((error) => error);
}
