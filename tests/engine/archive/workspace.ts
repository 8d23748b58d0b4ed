// A temporary directory in which commands run, in the test's own process.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { TransactDriver } from '../../../engine/sql/drivers/transact.ts';
import { type Ended, scratch } from '../../cli/ferrisdb.ts';
import { cli } from '../../cli/in-process.ts';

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

  /** Runs a command that fails after `count` SQL transactions, if it has more. */
  async interrupted(count: number, line: string, ...more: string[]): Promise<void> {
    let remaining = count;
    const spies = (['run', 'runTogether'] as const).map((name) => {
      const original = TransactDriver.prototype[name];
      return vi.spyOn(TransactDriver.prototype, name).mockImplementation(function (
        this: TransactDriver,
        ...given: unknown[]
      ) {
        if (remaining-- <= 0) throw new Error('interrupted');
        return Reflect.apply(original, this, given);
      });
    });
    await this.run(line, ...more);
    for (const spy of spies) spy.mockRestore();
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
