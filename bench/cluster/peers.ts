// Three-process clusters of FerrisDB and etcd on loopback, behind one interface. Both run with their
// default settings: a one-second election timeout, and every write synced on a majority.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../engine/node.ts';
import { freePorts } from '../../tests/engine/conformance/drivers/free-ports.ts';
import { EtcdClient } from './etcd-client.ts';

export interface Client {
  put(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<string | undefined>;
  close(): unknown;
}

export interface Cluster {
  readonly name: string;
  readonly servers: Servers;
  /** Returns the leader's ID. Fails unless all three servers respond. */
  leader(): Promise<number>;
  connect(id: number): Promise<Client>;
}

const IDS = [1, 2, 3];
/** The unit of CPU times in /proc. */
const CLOCK_TICK_MICROS = 10_000;

let newKeys = 0;

/** Multiplying by an odd number scatters the keys without repeating one. */
export function newKey(): string {
  return `new/${(Math.imul(++newKeys, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')}`;
}

class Servers {
  readonly #running = new Map<number, ChildProcess>();
  readonly #program: string;
  readonly #argsOf: (id: number) => string[];

  readonly #killAll = (): void => this.#running.forEach((child) => void child.kill('SIGKILL'));

  constructor(program: string, argsOf: (id: number) => string[]) {
    this.#program = program;
    this.#argsOf = argsOf;
    for (const id of IDS) this.start(id);
    process.once('exit', this.#killAll);
  }

  start(id: number): void {
    this.#running.set(id, spawn(this.#program, this.#argsOf(id), { stdio: 'ignore' }));
  }

  async stop(id: number, signal: NodeJS.Signals): Promise<void> {
    const child = this.#running.get(id) as ChildProcess;
    if (child.kill(signal)) await once(child, 'exit');
  }

  /** The user and system CPU time of all servers. */
  get cpuMicros(): number {
    return [...this.#running.keys()].reduce((sum, id) => sum + this.cpuMicrosOf(id), 0);
  }

  cpuMicrosOf(id: number): number {
    const stat = readFileSync(`/proc/${this.#running.get(id)?.pid}/stat`, 'utf8');
    const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12);
    return (Number(user) + Number(system)) * CLOCK_TICK_MICROS;
  }

  async close(): Promise<void> {
    process.off('exit', this.#killAll);
    await Promise.all([...this.#running.keys()].map((id) => this.stop(id, 'SIGKILL')));
  }
}

/** Starts three founders. `servers.start` adds the others, up to `size`. */
export async function startFerrisdb(
  directory: string,
  size = IDS.length,
  checkout = join(import.meta.dirname, '../..'),
): Promise<Cluster & { readonly addresses: readonly string[] }> {
  const main = join(checkout, 'cli/main.ts');
  const addresses = (await freePorts(size)).map((port) => `127.0.0.1:${port}`).sort();
  const founders = addresses.slice(0, IDS.length);
  return {
    name: 'FerrisDB',
    addresses,
    servers: new Servers(process.execPath, (id) => [
      main,
      'serve',
      join(directory, `${id}`),
      `--listen=${addresses[id - 1]}`,
      `--cluster=${founders.join()}`,
    ]),
    async leader() {
      for (const address of founders) await (await connect(address)).close();
      const db = await connect(founders);
      return (await db.status().finally(() => db.close())).leader;
    },
    connect: (id) => connect(addresses[id - 1] as string, { encoding: 'utf8' }),
  };
}

export async function startEtcd(directory: string): Promise<Cluster> {
  const version = /\d+\.\d+\.\d+/.exec(execFileSync('etcd', ['--version'], { encoding: 'utf8' }));
  const ports = await freePorts(2 * IDS.length);
  const peerUrl = (id: number) => `http://127.0.0.1:${ports[id - 1]}`;
  const clientUrl = (id: number) => `http://127.0.0.1:${ports[id + 2]}`;
  const isLeader = async (id: number) => {
    const response = await fetch(`${clientUrl(id)}/metrics`);
    return (await response.text()).includes('etcd_server_is_leader 1');
  };
  return {
    name: `etcd ${version}`,
    servers: new Servers('etcd', (id) => [
      `--name=m${id}`,
      `--data-dir=${join(directory, `${id}`)}`,
      `--listen-peer-urls=${peerUrl(id)}`,
      `--initial-advertise-peer-urls=${peerUrl(id)}`,
      `--listen-client-urls=${clientUrl(id)}`,
      `--advertise-client-urls=${clientUrl(id)}`,
      `--initial-cluster=${IDS.map((member) => `m${member}=${peerUrl(member)}`).join()}`,
    ]),
    async leader() {
      const leader = IDS[(await Promise.all(IDS.map(isLeader))).indexOf(true)];
      if (leader === undefined) throw new Error('etcd has no leader');
      return leader;
    },
    connect: async (id) => new EtcdClient(clientUrl(id)),
  };
}

export async function waitForLeader(cluster: Cluster): Promise<number> {
  const deadlineMs = performance.now() + 60_000;
  for (;;) {
    try {
      return await cluster.leader();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
      await sleep(100);
    }
  }
}
