// A temporary directory in which commands run, in the test's own process.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Ended, scratch } from '../cli/ferrisdb.ts';
import { cli } from '../cli/in-process.ts';

export class Workspace {
  readonly root = scratch();

  path(...names: string[]): string {
    return join(this.root, ...names);
  }

  list(directory: string): string[] {
    return readdirSync(this.path(directory)).sort();
  }

  /** Runs a command line. Double quotes group words, and `more` is appended as it is. */
  run(line: string, ...more: string[]): Promise<Ended> {
    const words = [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, ...forms]) => forms.join(''));
    return cli([...words, ...more], { cwd: this.root });
  }

  /** Returns the standard output of a command, which must succeed. */
  async ok(line: string, ...more: string[]): Promise<string> {
    const { status, stdout, stderr } = await this.run(line, ...more);
    expect(status, `${line}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  async json(line: string) {
    return JSON.parse(await this.ok(line, '--json'));
  }

  sql(target: string, statements: string): Promise<string> {
    return this.ok(`${target} sql --json`, statements);
  }

  async rows(target: string, select: string): Promise<unknown[][]> {
    const lines = (await this.sql(target, select)).split('\n').slice(0, -1);
    return lines.map((line) => Object.values(JSON.parse(line)));
  }
}
