// Formats any database file as an annotated hex dump.
//
//     a sorted table, 412 bytes
//     00000000  46 44 42 5f 53 53 54 00      magic      FDB_SST\0   (description)
//     ...
//     1 damaged place: contents at 64 (reason)
//
// Lines are generated lazily, one window of the file at a time, so the dump of a large file is
// never held in memory.

import type { Span } from '../base/layout.ts';
import { hexdump } from '../trace/hexdump.ts';
import { describeFile, fileKind } from './describe-file.ts';
import { type BlockContents, describeBlockContents } from './table/describe.ts';

/** Number of bytes described at a time. */
const WINDOW_BYTES = 1 << 20;

/** A top-level part of a file, such as a record, a block or a footer. */
export interface FilePart {
  readonly span: Span;
  /** The decompressed contents of a compressed block. Offsets are relative to these contents. */
  readonly unpacked?: BlockContents;
}

/** Yields the parts of a file in order. */
export function* partsOf(
  name: string,
  bytes: Uint8Array,
  describe: typeof describeFile = describeFile,
): Generator<FilePart> {
  const isTable = fileKind(name, bytes) === 'table';
  for (let from = 0; from < bytes.length;) {
    const window = { from, to: Math.min(from + WINDOW_BYTES, bytes.length) };
    const whole = describe(name, bytes, { window, ...(from > 0 && { near: from }) });
    for (const span of whole.children?.length ? whole.children : [whole]) {
      const unpacked = isTable ? unpackedBlock(bytes, span) : undefined;
      yield unpacked === undefined ? { span } : { span, unpacked };
      from = span.offset + span.size;
    }
  }
}

/** Returns the contents of a compressed data block, or undefined for any other span. */
function unpackedBlock(table: Uint8Array, span: Span): BlockContents | undefined {
  const [, digits] = /^block (\d+)$/.exec(span.name) ?? [];
  const isCompressed = span.children?.some(({ name }) => name === 'deflated') ?? false;
  return isCompressed ? describeBlockContents(table, Number(digits)) : undefined;
}

/**
 * Yields the lines of a dump, without line feeds.
 * @param parts prints one summary line per part instead of its bytes
 * @param describe replaces `describeFile`, to support other file types
 */
export function* dumpLines(
  name: string,
  bytes: Uint8Array,
  parts = false,
  describe: typeof describeFile = describeFile,
): Generator<string> {
  const whole = describe(name, bytes, { window: { from: 0, to: 0 } });
  yield `${whole.name}, ${count(bytes.length, 'byte')}`;
  const damaged: Span[] = [];
  for (const part of partsOf(name, bytes, describe)) {
    damaged.push(...damagedIn(part.span));
    if (parts) yield partLine(part);
    else yield* partLines(bytes, part);
  }
  if (damaged.length > 0) {
    const places = damaged.map(({ name: what, offset, doc }) => `${what} at ${offset} (${doc})`);
    yield `${count(damaged.length, 'damaged place')}: ${places.join('; ')}`;
  }
}

function* partLines(bytes: Uint8Array, { span, unpacked }: FilePart): Generator<string> {
  yield* linesOf(hexdump(bytes, span));
  if (unpacked === undefined) return;
  yield `${span.name}, unpacked; offsets are relative to its contents`;
  yield* linesOf(hexdump(unpacked.bytes, unpacked.span));
}

function partLine({ span, unpacked }: FilePart): string {
  const offset = span.offset.toString(16).padStart(8, '0');
  const entries = (unpacked?.span ?? span).children?.filter(({ name }) => name === 'entry') ?? [];
  const holds = entries.length > 0 ? `, ${count(entries.length, 'entry', 'entries')}` : '';
  const from = unpacked === undefined ? '' : `, unpacked ${count(unpacked.bytes.length, 'byte')}`;
  const name = `${span.name}${span.kind === 'corrupt' ? ' (damaged)' : ''}`;
  return `${offset}  ${name.padEnd(20)} ${count(span.size, 'byte')}${from}${holds}: ${span.doc}`;
}

/** Returns the innermost corrupt spans. */
function damagedIn(span: Span): Span[] {
  const inner = span.children?.flatMap(damagedIn) ?? [];
  return span.kind === 'corrupt' && inner.length === 0 ? [span] : inner;
}

function linesOf(dump: string): string[] {
  return dump.slice(0, -1).split('\n');
}

function count(many: number, one: string, several = `${one}s`): string {
  return `${many} ${many === 1 ? one : several}`;
}
