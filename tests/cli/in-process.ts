// Runs the command in the test's own process, which is far cheaper than starting a new one.
// Use ferrisdb.ts instead when signals, file descriptors or user IDs are under test.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { vi } from 'vitest';
import { run } from '../../cli/run.ts';
import { type BytesLike, nodeFiles, open } from '../../package/node.ts';
import { type Ended, scratch } from './ferrisdb.ts';

interface Options {
  /** Standard input, whole or in chunks. */
  readonly input?: string | Iterable<Uint8Array>;
  readonly cwd?: string;
  /** Makes the standard streams claim to be a terminal. */
  readonly isTTY?: boolean;
}

class Capture extends Writable {
  text = '';

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk.toString();
    done();
  }
}

/** Runs one command. Calls must not overlap, because they replace the standard streams. */
export async function cli(words: readonly string[], options: Options = {}): Promise<Ended> {
  const { input = '', cwd, isTTY } = options;
  const streams = {
    stdin: Readable.from(typeof input === 'string' ? [Buffer.from(input)] : input),
    stdout: new Capture(),
    stderr: new Capture(),
  };
  const spies = (['stdin', 'stdout', 'stderr'] as const).map((name) => {
    const stream = Object.assign(streams[name], { isTTY });
    return vi.spyOn(process, name, 'get').mockReturnValue(stream as never);
  });
  const originalCwd = process.cwd();
  try {
    if (cwd) process.chdir(cwd);
    const status = await run(words);
    return { status, stdout: streams.stdout.text, stderr: streams.stderr.text };
  } finally {
    if (cwd) process.chdir(originalCwd);
    for (const spy of spies) spy.mockRestore();
  }
}

/** Writes a temporary file and returns its path. */
export function fileWith(name: string, contents: string | Uint8Array): string {
  const path = join(scratch(), name);
  writeFileSync(path, contents);
  return path;
}

export type Entries = readonly (readonly [key: BytesLike, value: BytesLike])[];

/** Creates a temporary database and returns its directory. */
export async function databaseWith(entries: Entries): Promise<string> {
  const directory = join(scratch(), 'data');
  const database = await open({ files: nodeFiles(directory) });
  await database.batch(entries.map(([key, value]) => ({ type: 'put', key, value })));
  await database.close();
  return directory;
}

export async function entriesOf(directory: string): Promise<Entries> {
  const database = await open({ files: nodeFiles(directory, { readOnly: true }) });
  const entries = await database.scan().all();
  await database.close();
  return entries;
}

/** Returns the output of `scan --json`, which identifies the contents byte for byte. */
export async function contentsOf(directory: string): Promise<string> {
  return (await cli([directory, 'scan', '--json'])).stdout;
}

/** Returns a table whose keys, 0 to count - 1, are not in byte order. */
export function numberedRows(count: number, text = 'x'): string {
  return `id,text\n${Array.from({ length: count }, (_, id) => `${id},${text}\n`).join('')}`;
}
