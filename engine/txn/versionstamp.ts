// Versionstamps: a commit's position in the commit order, embedded in a key or value.
//
//     0                    8          10
//     +--------------------+----------+
//     | version, u64       | position |      both big-endian, so stamps sort as commits do
//     +--------------------+----------+
//
// The version is unknown until the commit, so the writer leaves a placeholder, which is filled in
// after the conflict check. Two writers therefore never get the same stamp, and need no shared
// counter that both would have to read. FoundationDB uses the same ten bytes. The position
// distinguishes the transactions that a commit proxy has batched into one version. Without a
// proxy it is 0.

import { concatBytes } from '../base/bytes.ts';

export const VERSIONSTAMP_BYTES = 10;

/** Bytes with a placeholder for the versionstamp of the commit that writes them. */
export class Stamped {
  readonly bytes: Uint8Array;
  /** The offset of the placeholder. */
  readonly offsetBytes: number;

  constructor(before: Uint8Array, after: Uint8Array) {
    this.bytes = concatBytes(before, new Uint8Array(VERSIONSTAMP_BYTES), after);
    this.offsetBytes = before.length;
  }

  get before(): Uint8Array {
    return this.bytes.subarray(0, this.offsetBytes);
  }

  get after(): Uint8Array {
    return this.bytes.subarray(this.offsetBytes + VERSIONSTAMP_BYTES);
  }

  /** Returns a copy with the lowest or the highest possible versionstamp. */
  filledWith(byte: 0 | 0xff): Uint8Array<ArrayBuffer> {
    const filled = this.bytes.slice();
    return filled.fill(byte, this.offsetBytes, this.offsetBytes + VERSIONSTAMP_BYTES);
  }
}

/** Returns the versionstamp of the commit with this version. */
export function versionstampOf(version: number, position = 0): Uint8Array<ArrayBuffer> {
  const stamp = new Uint8Array(VERSIONSTAMP_BYTES);
  writeVersionstamps(stamp, [0], version, position);
  return stamp;
}

/** Writes the versionstamp of `version` into `bytes` at each offset. */
export function writeVersionstamps(
  bytes: Uint8Array,
  offsets: readonly number[],
  version: number,
  position = 0,
): void {
  for (const offset of offsets) {
    if (position > 0) bytes.set([position >> 8, position & 0xff], offset + 8);
    let rest = version;
    for (let i = 7; i >= 0; i--) {
      bytes[offset + i] = rest % 0x100;
      rest = Math.floor(rest / 0x100);
    }
  }
}
