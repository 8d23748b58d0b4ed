// Lists files, and prints one as an annotated hex dump, as the `ferrisdb dump` command does.

import { FerrisError } from '../base/errors.ts';
import { type KnownOptions, optionsOf } from '../base/options.ts';
import type { FaultyFiles } from '../env/simulated/files-faulty.ts';
import { dumpLines } from '../lsm/dump-file.ts';
import { useDeflate } from '../lsm/table/deflate.ts';
import { describeAnyFile } from './describe-any-file.ts';
import { count, invalid, printTable } from './messages.ts';

/** A copy of a file. */
export interface FileCopy {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The number of bytes that survive a power cut. Only a simulated disk reports it. */
  readonly durableBytes?: number;
}

/** One row of the `files` table. */
export interface FileRow {
  readonly name: string;
  readonly kind: string;
  readonly sizeBytes: number;
  readonly durableBytes?: number;
}

export interface DumpOptions {
  /** Prints one line per record or block, without its bytes. */
  readonly blocks?: boolean;
  /** The maximum number of lines. Default 200. */
  readonly max?: number;
}

const DUMP_OPTIONS: KnownOptions<DumpOptions> = { blocks: true, max: true };
const LINES_MAX = 200;

/** Copies the files of a simulated disk, even after a power cut. */
export function filesOfDisk(disk: FaultyFiles): FileCopy[] {
  return disk.namesNow.map((name) => ({
    name,
    bytes: disk.bytesOf(name),
    durableBytes: disk.durableBytesOf(name),
  }));
}

export function printFiles(files: readonly FileCopy[]): FileRow[] {
  const rows = files.map(({ name, bytes, ...durability }) => {
    const { name: kind } = describeAnyFile(name, bytes, { window: { from: 0, to: 0 } });
    return { name, kind, sizeBytes: bytes.length, ...durability };
  });
  printTable(rows, 'There are no files.');
  return rows;
}

/**
 * Returns the file with this name, or else the last one whose name contains `part`.
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NOT_FOUND
 */
export function findFile<F extends { readonly name: string }>(
  files: readonly F[],
  part: unknown,
): F {
  const names = files.map(({ name }) => `"${name}"`).join(', ');
  const choices = files.length > 0 ? `the files are ${names}` : 'there are no files yet';
  if (typeof part !== 'string') throw invalid(`dump needs the name of a file; ${choices}`);
  const found =
    files.find(({ name }) => name === part) ?? files.findLast(({ name }) => name.includes(part));
  if (found !== undefined) return found;
  throw new FerrisError('FERRIS_NOT_FOUND', `no file name contains "${part}"; ${choices}`);
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function printDump({ name, bytes }: FileCopy, options?: DumpOptions): void {
  const { blocks, max = LINES_MAX } = optionsOf('dump', options, DUMP_OPTIONS);
  if (!(max >= 1)) throw invalid(`max must be a number of lines, such as 1000, not ${String(max)}`);
  useDeflate();
  const lines: string[] = [];
  for (const line of dumpLines(name, bytes, blocks, describeAnyFile)) {
    if (lines.length >= max) {
      const remedy = `Pass { max: ${max * 10} } for more, or { blocks: true } for a summary.`;
      lines.push(`Stopped after ${count(lines.length, 'line')}. ${remedy}`);
      break;
    }
    lines.push(line);
  }
  console.info(`${name}: ${lines.join('\n')}`);
}
