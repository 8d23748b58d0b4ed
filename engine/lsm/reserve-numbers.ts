// Reserves file numbers that a previous database used on the same disk.
//
// A log record's checksum is tied only to its log's file number and its offset
// (docs/decisions/0002). After a power failure, a disk block can expose its previous contents. When
// a database replaces another, its logs must therefore not reuse the old database's file numbers,
// or stale records could pass as valid. For the same reason, RocksDB writes the log number into
// each record of a recycled log.

import type { Clock } from '../env/clock.ts';
import type { Files } from '../env/files.ts';
import { Manifest } from './manifest/manifest.ts';

/**
 * Ensures that the database in `files`, which must be closed, numbers all new files above `number`.
 * The change is synced after all earlier sync requests.
 * @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO
 */
export function reserveFileNumbers(files: Files, clock: Clock, number: number): void {
  const manifest = Manifest.open({ files, clock }, true);
  try {
    if (manifest.version.nextFileNumber > number) return;
    manifest.reserveFileNumber(number);
    manifest.apply({});
  } finally {
    manifest.close();
  }
}
