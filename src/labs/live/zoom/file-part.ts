// Describes the record or block of a file that contains a given byte, and finds the bytes in which
// a file stores a value.

import { leavesOf } from '../../../kit/draw/hex-grid.ts';
import { describeDatabaseFile, type Span } from '../../../kit/engine.ts';
import type { TransactionName } from '../../../systems/database/state.ts';
import type { FilePlace, Instant } from './instant.ts';
import { keyName, USER_PREFIX, type Write, writeOf } from './writes.ts';

/** A write, with the position in the file of its value. The value's tag follows those bytes. */
export interface StoredWrite extends Write {
  readonly offset: number;
  readonly size: number;
}

export interface FilePart {
  readonly fileBytes: number;
  readonly durableBytes: number;
  /** The record or block, with offsets in the file. */
  readonly span: Span;
  readonly bytes: Uint8Array;
  /** The innermost fields, named by path. Offsets are relative to the part. */
  readonly fields: readonly Span[];
  readonly writes: readonly StoredWrite[];
}

/** A user key with a storage server's one-byte prefix, which makes the engine show it in hex. */
const PREFIXED_KEY = /^0x01((?:[2-7][0-9a-f])+)$/;
/** See engine/distributed/storage/keys.ts. */
const PROGRESS_KEY = '0x0070';
/** Decodes one character per byte, so string indexes are file offsets. */
const BYTES_AS_TEXT = new TextDecoder('latin1');

/** Returns undefined if the file does not exist at this instant, or is empty. */
export function filePartOf(
  { world }: Instant,
  node: number,
  { file, offset }: FilePlace,
): FilePart | undefined {
  const { disk } = world.simulator.node(node);
  if (!disk.namesNow.includes(file)) return undefined;
  const bytes = disk.bytesOf(file);
  const from = Math.max(0, Math.min(offset, bytes.length - 1));
  const { children = [] } = describeDatabaseFile(file, bytes, { window: { from, to: from + 1 } });
  const span = children.find((part) => part.offset <= from && from < part.offset + part.size);
  if (span === undefined) return undefined;
  const leaves = leavesOf(span.children ?? [span]);
  const fields = leaves.map(({ span: field, path }) => ({
    ...readable(field),
    name: path,
    offset: field.offset - span.offset,
  }));
  return {
    fileBytes: bytes.length,
    durableBytes: disk.durableBytesOf(file),
    span,
    bytes: bytes.subarray(span.offset, span.offset + span.size),
    fields,
    writes: writesIn(
      bytes,
      leaves.map((leaf) => leaf.span),
    ),
  };
}

/**
 * Returns the place of the first value at or after `start` that `transaction` wrote. Without a
 * transaction, returns the first value that any client wrote.
 */
export function valuePlace(
  instant: Instant,
  node: number,
  start: FilePlace,
  transaction?: TransactionName,
): FilePlace | undefined {
  const { file } = start;
  const contents = BYTES_AS_TEXT.decode(instant.world.simulator.node(node).disk.bytesOf(file));
  const tag = transaction ? ` #${transaction.client}\\.${transaction.id}` : ' #\\d+\\.\\d';
  // Searching is much cheaper than parsing, so only the parts that contain the tag are parsed.
  for (const { index } of contents.slice(start.offset).matchAll(new RegExp(tag, 'g'))) {
    const at = start.offset + index;
    const { writes = [] } = filePartOf(instant, node, { file, offset: at }) ?? {};
    const write = writes.find(({ offset, size }) => offset + size === at);
    if (write) return { file, offset: write.offset };
  }
  return undefined;
}

/** Pairs each tagged value with its key. In an SSTable, a key shares a prefix with the one before. */
function writesIn(bytes: Uint8Array, fields: readonly Span[]): StoredWrite[] {
  const writes: StoredWrite[] = [];
  let key = '';
  for (const { name, kind, offset, size, value } of fields) {
    const contents = () => BYTES_AS_TEXT.decode(bytes.subarray(offset, offset + size));
    if (name === 'shared') key = key.slice(0, Number(value));
    else if (name === 'key tail') key += contents();
    else if (name === 'key') key = contents();
    else if (kind === 'value') {
      const write = writeOf(key.charCodeAt(0) === USER_PREFIX ? key.slice(1) : key, contents());
      if (write.transaction) writes.push({ ...write, offset, size: contents().lastIndexOf(' #') });
    }
  }
  return writes;
}

/** Explains the keys and values that the engine treats as opaque bytes. */
function readable(field: Span): Span {
  const shown = String(field.value);
  if (field.kind === 'value' && writeOf('', shown.slice(1, -1)).transaction)
    return { ...field, doc: 'the value, which the simulated client tags with its transaction ID' };
  if (field.kind !== 'key') return field;
  if (shown === PROGRESS_KEY)
    return { ...field, doc: 'the key under which the server records the last version it applied' };
  const [, digits] = PREFIXED_KEY.exec(shown) ?? [];
  if (digits === undefined) return field;
  const key = digits.replace(/../g, (byte) => String.fromCharCode(Number.parseInt(byte, 16)));
  const what = keyName(key) === key ? 'the key' : `the key of ${keyName(key)}’s account`;
  return { ...field, value: `01 "${key}"`, doc: `the prefix for user data, and then ${what}` };
}
