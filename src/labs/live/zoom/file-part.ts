// Describes the record or block of a file that contains a given byte, for the view of the bytes.

import { leavesOf } from '../../../kit/draw/hex-grid.ts';
import { describeDatabaseFile, type Span } from '../../../kit/engine.ts';
import type { FilePlace, Instant } from './instant.ts';
import { keyName, writeOf } from './writes.ts';

export interface FilePart {
  readonly fileBytes: number;
  readonly durableBytes: number;
  /** The record or block, with offsets in the file. */
  readonly span: Span;
  readonly bytes: Uint8Array;
  /** The innermost fields, named by path. Offsets are relative to the part. */
  readonly fields: readonly Span[];
}

/** A user key with a storage server's one-byte prefix, which makes the engine show it in hex. */
const PREFIXED_KEY = /^0x01((?:[2-7][0-9a-f])+)$/;
/** See engine/distributed/storage/keys.ts. */
const PROGRESS_KEY = '0x0070';

/** Returns undefined if the file does not exist at this instant, or is empty. */
export function filePartOf(
  { machine }: Instant,
  node: number,
  { file, offset }: FilePlace,
): FilePart | undefined {
  const { disk } = machine.world.node(node);
  if (!disk.namesNow.includes(file)) return undefined;
  const bytes = disk.bytesOf(file);
  const from = Math.max(0, Math.min(offset, bytes.length - 1));
  const { children = [] } = describeDatabaseFile(file, bytes, { window: { from, to: from + 1 } });
  const span = children.find((part) => part.offset <= from && from < part.offset + part.size);
  if (span === undefined) return undefined;
  const fields = leavesOf(span.children ?? [span]).map(({ span: field, path }) => ({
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
  };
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
