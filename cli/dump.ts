// The dump command, which lists a database's files or annotates the bytes of one file.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { FerrisError } from '../engine/base/errors.ts';
import { describeAnyFile } from '../engine/console/describe-any-file.ts';
import { dumpLines, partsOf } from '../engine/lsm/dump-file.ts';
import { useDeflate } from '../engine/lsm/table/deflate.ts';
import { counted, isOutputClosed, printable, tell, write } from './terminal.ts';

export interface DumpOptions {
  /** Print one line per part, without its bytes. */
  readonly blocks?: boolean | undefined;
  /** Print one line of JSON per part. */
  readonly json?: boolean | undefined;
  /** The maximum number of lines. */
  readonly max?: number | undefined;
}

/**
 * Lists the files of a directory, or prints a file's bytes with their field names. Damage is marked
 * in place, and the readable data around it is still shown.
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
    if (isOutputClosed()) return;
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
    // The first bytes identify the format. A damaged file is examined fully only when it is dumped.
    const kind = describeAnyFile(name, readFileSync(path), {
      window: { from: 0, to: 0 },
    }).name;
    if (json) yield JSON.stringify({ name, kind, sizeBytes: facts.size });
    else yield `${printable(name).padEnd(15)} ${kind}, ${counted(facts.size, 'byte')}`;
  }
}

function* linesOf(path: string, { json, blocks }: DumpOptions): Generator<string> {
  const name = basename(path);
  const bytes = readFileSync(path);
  if (!json) return yield* dumpLines(name, bytes, blocks, describeAnyFile);
  for (const { span, unpacked } of partsOf(name, bytes, describeAnyFile)) {
    const inside = unpacked && { size: unpacked.bytes.length, span: unpacked.span };
    yield JSON.stringify({ ...span, ...(inside && { unpacked: inside }) });
  }
}
