// Three `ferrisdb serve` processes with default settings, and their memory and disk use. Linux only.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';

const CLI = join(import.meta.dirname, '../../cli/main.ts');

export class ServerProcess {
  readonly address: string;
  readonly #directory: string;
  readonly #cluster: readonly string[];
  #child: ChildProcess | undefined;
  #peakRssBytes = 0;
  /** The standard error output of every run. */
  log = '';

  constructor(directory: string, address: string, cluster: readonly string[]) {
    this.address = address;
    this.#directory = directory;
    this.#cluster = cluster;
  }

  /** Resolves when the server is listening. */
  start(): Promise<void> {
    const flags = ['--listen', this.address, '--cluster', this.#cluster.join()];
    const child = spawn(process.execPath, [CLI, 'serve', this.#directory, ...flags], {
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#child = child;
    const offset = this.log.length;
    return new Promise((resolve, reject) => {
      child.stderr.on('data', (text) => {
        this.log += text;
        if (this.log.includes('listens at', offset)) resolve();
      });
      child.once('exit', () => {
        this.#child = undefined;
        reject(new Error(`the server at ${this.address} exited during startup`));
      });
    });
  }

  /** Resolves when the process has exited. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#child;
    if (child === undefined) return;
    this.measurePeakRssBytes();
    child.kill(signal);
    await once(child, 'exit');
  }

  /** The kernel's high-water mark of resident memory, over every run of this server. */
  measurePeakRssBytes(): number {
    if (this.#child === undefined) return this.#peakRssBytes;
    const status = readFileSync(`/proc/${this.#child.pid}/status`, 'utf8');
    const kib = Number(/VmHWM:\s+(\d+)/.exec(status)?.[1] ?? 0);
    this.#peakRssBytes = Math.max(this.#peakRssBytes, kib * 1024);
    return this.#peakRssBytes;
  }

  /** The disk space allocated to the server's directory. */
  measureDiskBytes(): number {
    let blocks = 0;
    for (const name of readdirSync(this.#directory, { recursive: true, encoding: 'utf8' }))
      blocks += statSync(join(this.#directory, name), { throwIfNoEntry: false })?.blocks ?? 0;
    return blocks * 512;
  }
}

/** Assigns free ports. The servers are in address order, which is also the order of their IDs. */
export async function createServers(directory: string): Promise<ServerProcess[]> {
  const listeners = [1, 2, 3].map(() => createServer().listen(0, '127.0.0.1'));
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  const addresses = listeners
    .map((listener) => `127.0.0.1:${(listener.address() as AddressInfo).port}`)
    .sort();
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return addresses.map(
    (address, i) => new ServerProcess(join(directory, `${i + 1}`), address, addresses),
  );
}
