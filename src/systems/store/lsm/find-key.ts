// Searches the bytes of a file for a key.
//
// A plain byte search would miss a key whose prefix a table omits, and would mistake a part of a
// longer key, a value or a checksum for the key. The file's key fields are therefore decoded first.
// The lab's store does not compress blocks, so every key has such a field.

import { describeFile, type Span, text, utf8 } from '../../../kit/engine.ts';
import { bytesOf, type FileState } from '../../disk/projection.ts';

export interface Match {
  /** `key` if the file stores the key itself, and `other` if other data has the same bytes. */
  readonly kind: 'key' | 'other';
  readonly offset: number;
  readonly size: number;
}

/** The stored part of a key, and the whole key. */
interface KeyField extends Span {
  readonly key: string;
}

/** Playback searches every file in each frame, although few of them change. */
const matches = new WeakMap<FileState, { key: string; match: Match | undefined }>();

/** Returns the first occurrence of the key, or else of its bytes. The empty key has neither. */
export function findKey(file: FileState, key: string): Match | undefined {
  if (key === '') return undefined;
  if (matches.get(file)?.key !== key) matches.set(file, { key, match: search(file, key) });
  return matches.get(file)?.match;
}

function search(file: FileState, key: string): Match | undefined {
  const bytes = bytesOf(file);
  const fields = keyFields(file.name, bytes);
  const own = fields.find((field) => field.key === key);
  if (own) return { kind: 'key', offset: own.offset, size: own.size };
  const sought = utf8(key);
  const offset = bytes.findIndex((_, at) => sought.every((byte, nth) => bytes[at + nth] === byte));
  if (offset >= 0) return { kind: 'other', offset, size: sought.length };
  const longer = fields.find((field) => field.key.includes(key));
  return longer && { kind: 'other', offset: longer.offset, size: longer.size };
}

function keyFields(name: string, bytes: Uint8Array): KeyField[] {
  const fields: KeyField[] = [];
  let previous = new Uint8Array();
  const visit = ({ children = [] }: Span): void => {
    const shared = Number(children.find((span) => span.name === 'shared')?.value ?? 0);
    for (const span of children) {
      visit(span);
      if (span.kind !== 'key') continue;
      const tail = bytes.subarray(span.offset, span.offset + span.size);
      previous = Uint8Array.of(...previous.subarray(0, shared), ...tail);
      fields.push({ ...span, key: text(previous) });
    }
  };
  visit(describeFile(name, bytes));
  return fields;
}
