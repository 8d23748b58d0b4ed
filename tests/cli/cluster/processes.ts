// Servers of a cluster as an operator has them: processes that are started, killed and thrown away.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compiled } from '../../support/compiled.ts';

/** In a space of names of its own a process may mount what it likes, and nobody else sees it. */
const MOUNT = 'mount -t tmpfs -o size="$1" tmpfs "$0" && shift && exec "$@"';
const MOUNTED = ['unshare', '--user', '--map-root-user', '--mount', 'sh', '-c', MOUNT];

/** Not everywhere: some containers allow no mounts. */
export function canMount(): boolean {
  const words = [...MOUNTED.slice(1, -1), 'mount -t tmpfs tmpfs /mnt'];
  return spawnSync('unshare', words).status === 0;
}

export class Processes {
  readonly #directory: string;
  readonly #main: string;
  readonly #running = new Map<number, ChildProcess>();
  /** The output of all processes. */
  readonly log: string[] = [];

  /** @param checkout the source tree that the servers run; this one by default */
  constructor(directory: string, checkout?: string) {
    this.#main = compiled('cli/main.ts', checkout);
    this.#directory = directory;
  }

  /**
   * A server by its port, on the files that it had. Resolves when it listens.
   * @param diskKib it gets a disk of its own, of so much, that is gone when it ends
   */
  async start(port: number, words: readonly string[] = [], diskKib?: number): Promise<void> {
    const folder = join(this.#directory, `${port}`);
    const call = [process.execPath, this.#main, 'serve', folder, '--listen', `${port}`, ...words];
    if (diskKib !== undefined) mkdirSync(folder);
    const [program = '', ...rest] =
      diskKib === undefined ? call : [...MOUNTED, folder, `${diskKib}k`, ...call];
    const child = spawn(program, rest, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#running.set(port, child);
    await new Promise<void>((resolve, reject) => {
      child.stderr.on('data', (text) => {
        this.log.push(`${port}: ${text}`);
        if (`${text}`.includes('listens at')) resolve();
      });
      child.once('exit', () => reject(new Error(this.log.join(''))));
    });
  }

  /** The process is gone at once, whatever it was doing. */
  async kill(port: number): Promise<void> {
    const child = this.#running.get(port);
    this.#running.delete(port);
    if (child === undefined || child.exitCode !== null || !child.kill('SIGKILL')) return;
    await once(child, 'exit');
  }

  /** It stands still, keeps its connections, and knows nothing of it. */
  pause(port: number): void {
    this.#running.get(port)?.kill('SIGSTOP');
  }

  resume(port: number): void {
    this.#running.get(port)?.kill('SIGCONT');
  }

  /** Machine and disk are gone for good. */
  async remove(port: number): Promise<void> {
    await this.kill(port);
    rmSync(join(this.#directory, `${port}`), { recursive: true });
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((port) => this.kill(port)));
  }
}
