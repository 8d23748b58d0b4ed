// Follows the procedures of the manual against real server processes. A procedure is a shell block:
//
//     npx ferrisdb serve d --listen 4504 ...         starts a process
//     npx ferrisdb --cluster 4501 drain 11           must succeed
//     # Stop servers a and b.
//     # Wait until status shows 11 and 12 as drained.
//     # Wait until status shows 6 servers.
//
// Any other line fails the test. The manual's ports are replaced with free ones.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { type ClusterStatus, connect } from '../../../package/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { type CodeBlock, codeBlocks } from '../../support/code-blocks.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { compiled } from '../../support/compiled.ts';
import { type Ended, scratch } from '../ferrisdb.ts';
import { cli } from '../in-process.ts';

const MANUAL_PORTS = [4501, 4502, 4503, 4504, 4505, 4506, 4511, 4512, 4513, 9501];
/** The manual's node ID for the storage server that joined last. */
const JOINED_STORAGE = /\b101\b/g;
const POLL = { timeout: 60_000, interval: 100 };

/** Returns the block with this title, or the first one under this heading. */
export function manualBlock(name: string, page = 'operate-a-cluster'): CodeBlock {
  const text = readFileSync(
    join(import.meta.dirname, `../../../content/docs/start/${page}.mdx`),
    'utf8',
  );
  const section = text.split(/^##+ /m).find((part) => part.startsWith(`${name}\n`)) ?? '';
  const block = codeBlocks(text).find(({ title }) => title === name) ?? codeBlocks(section)[0];
  if (block === undefined) throw new Error(`${page}.mdx has no block "${name}"`);
  return block;
}

export class Operator {
  /** The warnings that the commands have printed. */
  readonly warnings: string[] = [];
  readonly #root = scratch();
  readonly #ports: readonly number[];
  readonly #running = new Map<string, { child: ChildProcess; address: string }>();

  static async create(): Promise<Operator> {
    return new Operator(await freePorts(MANUAL_PORTS.length));
  }

  /** Starts the servers a, b and c as the manual does, and writes a key. */
  static async withCluster(): Promise<Operator> {
    const operator = await Operator.create();
    await operator.follow('Start servers individually', undefined, 'run-a-cluster');
    await operator.expectSettled({ voters: [1, 2, 3], servers: 3, tolerance: 1 });
    await applyCommitPath(operator.#addresses);
    await operator.run('--cluster 4501 put crab orange');
    return operator;
  }

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
    onTestFinished(() => this.stop([...this.#running.keys()], 'SIGKILL'));
  }

  /** Replaces the manual's ports in a text. */
  localized(text: string): string {
    return text.replace(
      /\b\d{4}\b/g,
      (port) => `${this.#ports[MANUAL_PORTS.indexOf(+port)] ?? port}`,
    );
  }

  async follow(name: string, edit = (code: string) => code, page?: string): Promise<void> {
    let code = edit(manualBlock(name, page).code);
    if (code.match(JOINED_STORAGE))
      code = code.replace(JOINED_STORAGE, `${(await this.status()).servers.at(-1)?.node}`);
    for (const line of code.trim().split('\n')) {
      const [, stopped] = /^# Stop servers? (.+)\.$/.exec(line) ?? [];
      const [, nodes, state] = /^# Wait until status shows (.+) as (\S+)\.$/.exec(line) ?? [];
      const [, count] = /^# Wait until status shows (\d+) servers\.$/.exec(line) ?? [];
      if (stopped) await this.stop(stopped.split(/, | and /));
      else if (count) await this.waitFor('Servers:', `${count} \\(nodes`);
      else if (nodes) for (const node of nodes.split(/, | and /)) await this.waitFor(node, state!);
      else if (line.startsWith('npx ferrisdb ')) await this.run(line.replace('npx ferrisdb ', ''));
      else throw new Error(`cannot follow this step: ${line}`);
    }
  }

  /** Runs a command, which must succeed. */
  async run(command: string): Promise<string> {
    const words = this.localized(command).split(' ');
    if (words[0] === 'serve') return this.#serve(words);
    const { status, stdout, stderr } = await cli(words);
    expect(status, `${command}\n${stderr}`).toBe(0);
    this.warnings.push(...stderr.split('\n').filter((line) => line.includes('warning:')));
    return stdout;
  }

  /** Runs a command on the servers that are running. */
  attempt(...words: string[]): Promise<Ended> {
    return cli(['--cluster', this.#addresses, ...words]);
  }

  async stop(names: readonly string[], signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const exits = names.map((name) => {
      const { child } = this.#running.get(name)!;
      this.#running.delete(name);
      return child.kill(signal) && once(child, 'exit');
    });
    await Promise.all(exits);
  }

  async waitFor(node: string, state: string): Promise<void> {
    const text = async () => (await this.attempt('status')).stdout;
    // A new server is listed as unreachable until the leader has heard from it.
    const health = state === 'non-voter' ? '.* healthy' : '';
    await expect.poll(text, POLL).toMatch(new RegExp(`^${node} .*\\b${state}\\b${health}`, 'm'));
  }

  async status(): Promise<ClusterStatus> {
    await using db = await connect(this.#addresses);
    return await db.status();
  }

  /** Waits until exactly these members are listed, all healthy, and the ranges are replicated. */
  async expectSettled(wanted: { voters: number[]; servers: number; tolerance: number }) {
    const summary = async () => {
      const { coordinators = [], servers, ...status } = await this.status();
      return {
        voters: coordinators.map(({ node }) => node),
        servers: servers.length,
        tolerance: status.faultTolerance.servers,
        unhealthy: [...coordinators, ...servers].filter(({ health }) => health !== 'healthy'),
        underReplicated: status.underReplicatedRanges,
      };
    };
    await expect.poll(summary, POLL).toEqual({ ...wanted, unhealthy: [], underReplicated: 0 });
  }

  /** Kills these servers, and checks that the others have the data and accept writes. */
  async expectSurvival(...names: string[]): Promise<void> {
    await this.stop(names, 'SIGKILL');
    expect(await this.attempt('get', 'crab')).toMatchObject({ status: 0, stdout: 'orange\n' });
    expect(await this.attempt('put', 'lobster', 'blue')).toMatchObject({ status: 0 });
  }

  get #addresses(): string {
    return [...this.#running.values()].map(({ address }) => address).join();
  }

  /** Resolves with the server's log once it listens. */
  #serve(words: readonly string[]): Promise<string> {
    const child = spawn(process.execPath, [compiled('cli/main.ts'), ...words], { cwd: this.#root });
    const server = { child, address: '' };
    this.#running.set(words[1]!, server);
    let log = '';
    return new Promise((resolve, reject) => {
      child.once('close', () => reject(new Error(log)));
      child.stderr.on('data', (text) => {
        log += text;
        server.address ||= /listens at (\S+) /.exec(log)?.[1] ?? '';
        if (server.address !== '') resolve(log);
      });
    });
  }
}
