// The properties block, which holds a table's statistics and its smallest and largest keys.
//
//    +----------------------+--------------+-------------+
//    | numbers, fixed size  | smallest key | largest key |
//    +----------------------+--------------+-------------+

import { copyOf } from '../../base/bytes.ts';
import { layout, u32, u64, viewOf } from '../../base/layout.ts';
import { corruptTable, readFields } from './format.ts';

export const PropertiesHeader = layout('properties', {
  entries: u64('number of entries, counting every version', 'length'),
  tombstones: u64('number of entries that are deletes', 'length'),
  keys: u64('number of distinct keys', 'length'),
  blocks: u64('number of data blocks', 'length'),
  keyBytes: u64('total size of the keys, before prefix compression', 'length'),
  valueBytes: u64('total size of the values', 'length'),
  smallestSequence: u64('lowest sequence number', 'sequence'),
  largestSequence: u64('highest sequence number', 'sequence'),
  smallestKeyBytes: u32('size of the smallest key', 'length'),
  largestKeyBytes: u32('size of the largest key', 'length'),
});

export interface Properties {
  readonly entries: number;
  readonly tombstones: number;
  readonly keys: number;
  readonly blocks: number;
  readonly keyBytes: number;
  readonly valueBytes: number;
  readonly smallestSequence: number;
  readonly largestSequence: number;
  readonly smallestKey: Uint8Array;
  readonly largestKey: Uint8Array;
}

/** Returns the contents of the properties block. */
export function encodeProperties(properties: Properties): Uint8Array {
  const { smallestKey, largestKey, ...numbers } = properties;
  const contents = new Uint8Array(PropertiesHeader.size + smallestKey.length + largestKey.length);
  PropertiesHeader.write(viewOf(contents), 0, {
    ...numbers,
    smallestKeyBytes: smallestKey.length,
    largestKeyBytes: largestKey.length,
  });
  contents.set(smallestKey, PropertiesHeader.size);
  contents.set(largestKey, PropertiesHeader.size + smallestKey.length);
  return contents;
}

/** Decodes the block, copying the keys. @throws FERRIS_CORRUPTION if the sizes are inconsistent */
export function decodeProperties(contents: Uint8Array, file: string, offset: number): Properties {
  const corrupt = () =>
    corruptTable(file, offset, 'has a properties block with inconsistent sizes');
  const fixed = PropertiesHeader.size;
  if (contents.length < fixed) throw corrupt();
  const fields = readFields(() => PropertiesHeader.read(viewOf(contents), 0), file, offset);
  const { smallestKeyBytes, largestKeyBytes, ...numbers } = fields;
  const middle = fixed + smallestKeyBytes;
  if (middle + largestKeyBytes !== contents.length) throw corrupt();
  const smallestKey = copyOf(contents.subarray(fixed, middle));
  return { ...numbers, smallestKey, largestKey: copyOf(contents.subarray(middle)) };
}
