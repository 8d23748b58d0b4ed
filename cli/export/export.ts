// The export command.
//
// A text export scans one snapshot repeatedly, because the layout and the header must be known
// before the first line is written. Each scan holds one page of entries in memory.

import { ExportReader } from '../../engine/lsm/export-stream.ts';
import { withoutStatistics } from '../../engine/sql/transfer/omit-statistics.ts';
import { type Database, FerrisError } from '../../package/node.ts';
import { type RangeOptions, rangeOf } from '../data.ts';
import { BYTE_ORDER_MARK, type Format, formatOfName } from '../formats.ts';
import { checkInterrupt } from '../interrupt.ts';
import { isStandardOutput, writeOutput } from '../output.ts';
import type { Session } from '../session.ts';
import { counted, Progress, report, warn } from '../terminal.ts';
import { type Layout, type Page, planLayout } from './layout.ts';
import { jsonArray, jsonLines, tableLines } from './lines.ts';

interface ExportOptions extends RangeOptions {
  readonly format?: Format;
  readonly layout?: Layout;
  readonly delimiter?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** The report of an export, filled in while it is written. */
interface Result {
  entries: number;
  readonly warnings: string[];
}

const PAGE_BYTES = 1 << 15;

export async function exportEntries(
  session: Session,
  file = '-',
  options: ExportOptions,
): Promise<void> {
  const isFile = !isStandardOutput(file);
  const format = options.format ?? (isFile ? formatOfName(file) : 'jsonl');
  if (format === undefined) {
    const message = `cannot infer a format from the name ${file}; end it with .csv, .tsv, .json, .jsonl or .ferrisdb, or pass --format`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const result: Result = { entries: 0, warnings: [] };
  if (options.delimiter !== undefined && format !== 'csv')
    result.warnings.push(`--delimiter is ignored because the format is ${format}`);
  if (options.layout === 'rows' && format === 'ferrisdb')
    result.warnings.push(`--layout is ignored because the format is ${format}`);

  const database = await session.reading();
  const chunks =
    format === 'ferrisdb'
      ? binaryChunks(database, options, result)
      : textChunks(database, format, isFile, options, result);
  await writeOutput(file, chunks, options.force);
  result.warnings.forEach(warn);
  if (!isFile) return;
  await report(options, result, `${counted(result.entries, 'entry', 'entries')} in ${file}`);
}

async function* binaryChunks(
  database: Database,
  options: ExportOptions,
  result: Result,
): AsyncGenerator<Uint8Array> {
  const reader = new ExportReader();
  for await (const chunk of database.export(rangeOf(options))) {
    reader.push(chunk);
    yield chunk;
  }
  result.entries = reader.finish();
}

async function* textChunks(
  database: Database,
  format: Format,
  isFile: boolean,
  options: ExportOptions,
  result: Result,
): AsyncGenerator<string> {
  const snapshot = await database.snapshot();
  const isTable = format === 'csv' || format === 'tsv';
  let omitted = 0;

  async function* scan(label: string): AsyncGenerator<Page> {
    const progress = new Progress(label, 'key');
    result.entries = 0;
    omitted = 0;
    try {
      for await (const all of pagesOf(snapshot.scan(rangeOf(options)))) {
        await checkInterrupt();
        const page = isTable ? await withoutStatistics(all, snapshot) : all;
        omitted += all.length - page.length;
        result.entries += page.length;
        // The progress line would be mixed into output that goes to the same terminal.
        if (isFile || !process.stdout.isTTY) progress.show(result.entries);
        yield page;
      }
    } finally {
      progress.end();
    }
  }

  try {
    const plan = await planLayout(() => scan('scanning'), isTable, options.layout);
    result.warnings.push(...plan.warnings);
    const pages = scan('writing');
    if (isTable && isFile) yield BYTE_ORDER_MARK;
    if (format === 'json') yield* jsonArray(pages, plan);
    else if (format === 'jsonl') yield* jsonLines(pages, plan);
    else yield* tableLines(pages, plan, format === 'tsv' ? '\t' : (options.delimiter ?? ','));
    if (omitted > 0)
      result.warnings.push(
        `omitted the statistics of ${counted(omitted, 'SQL table')}, which are binary; run ANALYZE after importing this export, or pass --format jsonl`,
      );
  } finally {
    await snapshot.release();
  }
}

/** Groups entries into nonempty pages. */
async function* pagesOf(entries: AsyncIterable<Page[number]>): AsyncGenerator<Page> {
  let page: Page[number][] = [];
  let bytes = 0;
  for await (const entry of entries) {
    page.push(entry);
    bytes += entry[0].length + entry[1].length;
    if (bytes < PAGE_BYTES) continue;
    yield page;
    page = [];
    bytes = 0;
  }
  if (page.length > 0) yield page;
}
