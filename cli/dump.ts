// dump: which files a database has, and what each byte of them is.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describeDatabaseFile } from '../engine/distributed/describe-file.ts';
import { dumpLines, partsOf } from '../engine/lsm/dump-file.ts';
import { useDeflate } from '../engine/lsm/table/deflate.ts';
import { FerrisError } from '../package/node.ts';
import { counted, printable, tell, write } from './terminal.ts';

export interface DumpOptions {
  /** One line for each part, without its bytes. */
  readonly blocks?: boolean | undefined;
  /** One line of JSON for each part. */
  readonly json?: boolean | undefined;
  /** Stops after so many lines. */
  readonly max?: number | undefined;
}

/**
 * Prints the files of a folder or, for a file, its bytes with their names. Damage is named where it
 * is, and everything that can be read around it is shown.
 * @throws FERRIS_NOT_FOUND
 */
export async function dump(
  place: string,
  file: string | undefined,
  options: DumpOptions,
): Promise<void> {
  const path = file === undefined ? place : join(place, file);
  const facts = statSync(path, { throwIfNoEntry: false });
  if (facts === undefined)
    throw new FerrisError('FERRIS_NOT_FOUND', `${path} can't be read: there is no such file`);
  useDeflate();
  const lines = facts.isDirectory() ? filesIn(path, options) : linesOf(path, options);
  let count = 0;
  for (const line of lines) {
    if (++count > (options.max ?? Infinity)) {
      tell(`Stopped after ${counted(count - 1, 'line')}; leave out --max to see all.`);
      return;
    }
    await write(`${line}\n`);
  }
}

function* filesIn(folder: string, { json }: DumpOptions): Generator<string> {
  for (const name of readdirSync(folder).sort()) {
    const path = join(folder, name);
    const facts = statSync(path);
    if (!facts.isFile()) continue;
    // The first bytes say what it is; a damaged file is looked at as a whole when it is dumped.
    const kind = describeDatabaseFile(name, readFileSync(path), {
      window: { from: 0, to: 0 },
    }).name;
    if (json) yield JSON.stringify({ name, kind, sizeBytes: facts.size });
    else yield `${printable(name).padEnd(15)} ${kind}, ${counted(facts.size, 'byte')}`;
  }
}

function* linesOf(path: string, { json, blocks }: DumpOptions): Generator<string> {
  const name = basename(path);
  const bytes = readFileSync(path);
  if (!json) return yield* dumpLines(name, bytes, blocks, describeDatabaseFile);
  for (const { span, unpacked } of partsOf(name, bytes, describeDatabaseFile)) {
    const inside = unpacked && { size: unpacked.bytes.length, span: unpacked.span };
    yield JSON.stringify({ ...span, ...(inside && { unpacked: inside }) });
  }
}
