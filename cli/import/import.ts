// The import command.
//
//     bytes      text      rows                  entries    sorted batches   database
//     input.ts   text.ts   table.ts, objects.ts  entry.ts   sorter.ts        load.ts
//
// 1. The entire input is validated before anything is committed.
// 2. Input that does not fit in the sort buffer goes to a temporary file, not to memory.
// 3. The entries are durable when the command reports success.
//
// docs/decisions/0027 gives the reasons for this design.

import { FerrisError } from '../../engine/base/errors.ts';
import { Batch } from '../../engine/lsm/batch.ts';
import { ExportReader } from '../../engine/lsm/export-stream.ts';
import { type Input, withInput } from '../input.ts';
import { interruptible } from '../interrupt.ts';
import type { Session } from '../session.ts';
import { counted, Progress, printable, quoted, report, warn } from '../terminal.ts';
import { EntryBuilder } from './entry.ts';
import { detectFormat, ignoredFlags } from './format.ts';
import { type Batches, Loader } from './load.ts';
import { objectRows } from './objects.ts';
import { type ImportOptions, InputError, type Interpretation } from './row.ts';
import { type SortedEntry, Sorter } from './sorter.ts';
import { SpillFile } from './spill-file.ts';
import { RowReader } from './table.ts';
import { decodeText, passFlag, tableRows } from './text.ts';

/** A batch of this size plus the largest entry stays below a cluster's commit limit. */
const BATCH_BYTES = 1 << 20;
const BATCH_ENTRIES = 1000;
/** Ignoring one of these would store other entries than the user asked for. */
const SELECTING_FLAGS = ['--key', '--value', '--path', '--map'];

/** Input that is ready to be written. */
interface Prepared {
  batches(): Batches;
  /** The number of rows, for formats in which a key can repeat. */
  readonly rows?: number;
}

export async function importFile(
  session: Session,
  path: string,
  options: ImportOptions,
): Promise<void> {
  const interpretation: Interpretation = { warnings: [] };
  const spill = new SpillFile(session.temporaryDirectories);
  const loader = new Loader();

  async function importInput(input: Input): Promise<void> {
    const format = detectFormat(input, options);
    interpretation.format = format;
    for (const flag of ignoredFlags(format, options)) {
      if (SELECTING_FLAGS.includes(flag))
        throw new FerrisError(
          'FERRIS_INVALID_ARGUMENT',
          `${flag} does not apply to ${format} input; omit it`,
        );
      interpretation.warnings.push(`${flag} is ignored because the input format is ${format}`);
    }
    const prepared =
      format === 'ferrisdb'
        ? await prepareBinary(input, spill, session.isLocal)
        : await prepareText(input, spill, options, interpretation);
    await loader.load(await session.writing(), prepared.batches, session.isLocal, options.replace);
    await reportImport(
      input.name,
      prepared.rows ?? loader.written,
      loader,
      options,
      interpretation,
    );
  }

  try {
    await interruptible(() => withInput(path, session.isPrompt, importInput));
  } catch (error) {
    // A wrong guess often explains the error, but with --json the error must be the only output.
    if (!options.json) interpretation.warnings.forEach(warn);
    throw loader.failure(error);
  } finally {
    spill.close();
  }
}

async function prepareText(
  input: Input,
  spill: SpillFile,
  options: ImportOptions,
  interpretation: Interpretation,
): Promise<Prepared> {
  const addWarning = (message: string): void => void interpretation.warnings.push(message);
  const groups =
    interpretation.format === 'csv' || interpretation.format === 'tsv'
      ? tableRows(input, options.encoding, new RowReader(options, interpretation, passFlag))
      : objectRows(
          decodeText(input, options.encoding, addWarning),
          options,
          interpretation,
          input.name,
        );
  const builder = new EntryBuilder(options, interpretation);
  const sorter = new Sorter(spill);
  const progress = new Progress('reading', 'row');
  let rows = 0;
  try {
    for await (const group of groups) {
      for (const row of group) sorter.add(builder.build(row));
      rows += group.length;
      progress.show(rows, input.fractionRead());
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new FerrisError(error.code, `${input.name}, line ${error.line}: ${error.message}`);
  } finally {
    progress.end();
  }
  const repeated = options.key === undefined && !options.map ? sorter.repeatedKey() : undefined;
  if (repeated !== undefined) {
    const column = interpretation.key as string;
    const flags = builder.hasLiteralEntries ? '--key key --value value' : `--key ${quoted(column)}`;
    const message = `${input.name}: the key column ${quoted(column)} has ${quoted(printable(repeated))} more than once; pass --key with a unique column or template, --table to keep every row, or ${flags} to keep the last`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  return { rows, batches: () => batchesOf(sorter.sorted()) };
}

function* batchesOf(entries: Iterable<SortedEntry>): Generator<Uint8Array> {
  let batch = new Batch();
  for (const [key, value, expiresMs] of entries) {
    if (expiresMs > 0) batch.putExpiring(key, value, expiresMs);
    else batch.put(key, value);
    if (batch.count < BATCH_ENTRIES && batch.size < BATCH_BYTES) continue;
    yield batch.bytes;
    batch = new Batch();
  }
  yield batch.bytes;
}

/**
 * A binary export is already sorted, so an ingest can read it directly. It is spooled first for a
 * cluster, which cannot undo a commit, and for a pipe, whose writer may have the database open.
 */
async function prepareBinary(input: Input, spill: SpillFile, isLocal: boolean): Promise<Prepared> {
  if (isLocal && input.isRegularFile) return { batches: () => readExport(input) };
  const extents: [offset: number, length: number][] = [];
  for await (const batch of readExport(input)) {
    extents.push([spill.sizeBytes, batch.length]);
    spill.append(batch);
  }
  function* batches(): Generator<Uint8Array> {
    for (const [offset, length] of extents) yield spill.read(offset, length);
  }
  return { batches };
}

async function* readExport(input: Input): AsyncGenerator<Uint8Array> {
  const reader = new ExportReader();
  for await (const chunk of input.chunks) yield* reader.push(chunk);
  reader.finish();
}

async function reportImport(
  name: string,
  rows: number,
  { written, existing }: Loader,
  options: ImportOptions,
  interpretation: Interpretation,
): Promise<void> {
  const { key, delimiter, header, warnings } = interpretation;
  const duplicates = rows - written;
  if (duplicates > 0) {
    warnings.push(
      `${counted(duplicates, 'row')} replaced an earlier row with the same key, leaving ${counted(written, 'entry', 'entries')}; pass --key to choose a unique key`,
    );
  }
  if (rows === 0 && header)
    warnings.push('the table has no rows; pass --header 0 if it has no header');
  warnings.forEach(warn);

  const choices: string[] = [];
  if (key !== undefined) choices.push(`key ${quoted(key)}`);
  if (delimiter !== undefined) choices.push(`delimiter ${quoted(delimiter)}`);
  let summary = `imported ${counted(rows, 'row')} from ${name}`;
  if (choices.length > 0) summary += ` (${choices.join(', ')})`;
  if (existing > 0) summary += `; replaced ${counted(existing, 'existing value')}`;
  const result = { rows, replaced: duplicates + existing, written, ...interpretation };
  await report(options, result, summary);
}
