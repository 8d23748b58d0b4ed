// A temporary MySQL server for the tests of the book's advice. It listens only on a Unix socket in
// its own directory, and each session is a process of the `mysql` client.

import {
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
  execFileSync,
  spawn,
} from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { vi } from 'vitest';

/** The directory of `mysqld` and its clients, version 8.4 or later. MariaDB is no substitute. */
export const MYSQL_BIN: string | undefined = process.env['MYSQL_BIN'];

const END = 'end of output';
const pathOf = (program: string): string => join(MYSQL_BIN as string, program);

async function kill(child: ChildProcess | undefined): Promise<void> {
  if (child?.kill('SIGKILL')) await once(child, 'exit');
}

export class Session {
  readonly client: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;

  constructor(connection: readonly string[]) {
    const options = ['--force', '--unbuffered', '--skip-column-names', '--skip-reconnect'];
    // One pipe keeps errors and results in order.
    this.client = spawn('sh', [
      '-c',
      'exec "$0" "$@" 2>&1',
      pathOf('mysql'),
      ...connection,
      ...options,
    ]);
    this.#lines = createInterface(this.client.stdout)[Symbol.asyncIterator]();
  }

  /** Runs all of the statements. Throws the first error, or returns each row as a line of text. */
  async run(sql: string): Promise<string[]> {
    this.client.stdin.write(`${sql};\nSELECT '${END}';\n`);
    const lines: string[] = [];
    for (;;) {
      const { done, value } = await this.#lines.next();
      if (done || value === END) break;
      lines.push(value.replaceAll('\t', ' '));
    }
    const error = lines.find((line) => line.startsWith('ERROR'));
    if (error) throw new Error(error);
    return lines;
  }
}

export class Mysql {
  readonly directory = mkdtempSync(join(tmpdir(), 'ferrisdb-mysql-'));
  readonly data = join(this.directory, 'data');
  readonly #socket = `--socket=${join(this.directory, 'socket')}`;
  readonly #connection = ['--no-defaults', '--protocol=socket', this.#socket, '--user=root'];
  readonly #sessions: Session[] = [];
  #server: ChildProcess | undefined;

  /** Runs one of MySQL's client programs and returns its output. */
  program(name: string, args: readonly string[], input = ''): string {
    return execFileSync(pathOf(name), [...this.#connection, ...args], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }

  async start(): Promise<void> {
    const options = [
      '--no-defaults',
      `--datadir=${this.data}`,
      `--user=${userInfo().username}`,
      // Some builds have other defaults.
      '--character-set-server=utf8mb4',
      '--collation-server=utf8mb4_0900_ai_ci',
    ];
    execFileSync(pathOf('mysqld'), [...options, '--initialize-insecure'], { stdio: 'pipe' });
    options.push(this.#socket, '--skip-networking', '--loose-mysqlx=off');
    this.#server = spawn(pathOf('mysqld'), options, { stdio: 'ignore' });
    await vi.waitFor(() => this.program('mysqladmin', ['ping']), {
      timeout: 120_000,
      interval: 200,
    });
  }

  session(database: string): Session {
    const session = new Session([...this.#connection, '--default-character-set=utf8mb4', database]);
    this.#sessions.push(session);
    return session;
  }

  async closeSessions(): Promise<void> {
    await Promise.all(this.#sessions.splice(0).map(({ client }) => kill(client)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.closeSessions();
    await kill(this.#server);
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
