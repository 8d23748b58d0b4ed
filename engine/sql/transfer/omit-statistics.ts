// Recognizes the statistics of SQL tables, which CSV and TSV exports omit. They are binary even if
// all of the user's data is text, and ANALYZE can collect them again.

import { equalBytes } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import type { Entry } from '../requests.ts';
import { encodeValues, ValueReader } from '../storage/codec.ts';
import { schemaKey, statisticsKey } from '../storage/keys.ts';

type Keys = { has(key: Uint8Array): Promise<boolean> };

const SUFFIX = encodeValues(['statistics']);
const ID_BYTES_MAX = 6;

/** Removes each entry that has a statistics key in any SQL subspace, and a matching checksum. */
export async function withoutStatistics<E extends readonly [...Entry, ...unknown[]]>(
  page: readonly E[],
  snapshot: Keys,
): Promise<E[]> {
  const kept: E[] = [];
  for (const entry of page) {
    const [key, value] = entry;
    const isCandidate = equalBytes(key.subarray(-SUFFIX.length), SUFFIX) && hasChecksum(value);
    if (!isCandidate || !(await isStatisticsKey(key, snapshot))) kept.push(entry);
  }
  return kept;
}

/** The subspace is unknown, so this tries each length of the table ID that follows it. */
async function isStatisticsKey(key: Uint8Array, snapshot: Keys): Promise<boolean> {
  const head = key.subarray(0, -SUFFIX.length);
  for (let idBytes = 1; idBytes <= ID_BYTES_MAX && idBytes < head.length; idBytes++) {
    const prefix = head.subarray(0, -idBytes - 1);
    const id = head.subarray(-idBytes).reduce((sum, byte) => sum * 0x100 + byte, 0);
    const expected = statisticsKey(prefix, id);
    if (equalBytes(key, expected) && (await snapshot.has(schemaKey(prefix, 'format')))) return true;
  }
  return false;
}

/** See ../statistics/stored.ts for the format. */
function hasChecksum(value: Uint8Array): boolean {
  const reader = new ValueReader();
  reader.reset(value);
  try {
    reader.skip();
    return reader.value() === BigInt(crc32(value, reader.at));
  } catch {
    return false;
  }
}
