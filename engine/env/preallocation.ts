// Preallocation of zeros after the end of a file, which makes syncs cheaper.
//
//     0                              size                    reserved
//     |======== appended data ========|0000000000000000000000000|     <- the host file
//                                      ^ the next appends overwrite these
//
// Syncing a file that has grown must write its data and then its new block allocation and length,
// which are elsewhere on the disk. Syncing an overwrite writes only the data, which halves the time
// for a log of small records.
//
// 1. Space is preallocated only for a file that is synced with `growing` (`File.sync`), and only
//    after several such syncs, because most files are synced once.
// 2. The zeros are actually written, because a sparse hole has no blocks allocated.
// 3. If the disk has no space for the zeros, the failure is ignored.
// 4. The zeros are truncated when the last handle is closed. They remain if the process ends before
//    that; see rule 9 in files.ts.
//
// docs/decisions/0015-log-preallocation.md has the measurements.

import { EMPTY_BYTES } from '../base/bytes.ts';
import type { File } from './files.ts';

type Watermark = Pick<File, 'size' | 'durableBytes'>;

/** Preallocation starts once this many syncs have had to extend the file. */
const GROWTHS_MIN = 4;
/** A larger sync is dominated by writing its data, which preallocation would double. */
const GROWTH_BYTES_MAX = 1 << 16;
/** Each preallocation is the file's current size plus the minimum, capped at 1 MiB. */
const RESERVE_BYTES_MIN = 1 << 16;
const RESERVE_BYTES_MAX = 1 << 20;

/** Tracks one file's preallocated space. The backend writes and truncates the zeros. */
export class Preallocation {
  #growths = 0;
  #endBytes = 0;

  /**
   * Returns the zeros to write after the end of the file before a sync, which is usually none. If
   * the write fails, that range is not requested again.
   */
  extend({ size, durableBytes }: Watermark): Uint8Array {
    if (size <= this.#endBytes || size - durableBytes > GROWTH_BYTES_MAX) return EMPTY_BYTES;
    if (++this.#growths < GROWTHS_MIN) return EMPTY_BYTES;
    const bytes = Math.min(size + RESERVE_BYTES_MIN, RESERVE_BYTES_MAX);
    this.#endBytes = size + bytes;
    return new Uint8Array(bytes);
  }
}
