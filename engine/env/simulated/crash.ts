// The power cut model: a pure function that computes what survives from a disk image and a policy.
//
//                     durableBytes            new size       old size
//     before   |=========|~~~|~~~~~~~|~~~~~~~|~~~~:~~~~|~~~~~~~|
//     after    |=========|~~~|0000000|~~~?????|~~~:
//                         kept  lost    torn   torn    lost      (sectors, 512 bytes)
//
// 1. Durable bytes and durable names survive under every policy.
// 2. Each sector is kept, lost or torn (partly written). In the sector that contains the watermark,
//    only the volatile bytes are affected.
// 3. The new size is anywhere from `durableBytes` to the old size. A kept sector that the new size
//    cuts through counts as torn, and one beyond the new size counts as lost.
// 4. Lost bytes within the new size read as whatever the policy fills in, such as zeros or stale
//    data.
// 5. A file with preallocated space (rule 9 in files.ts) may end in zeros. The policy decides how
//    many.
// 6. A name can revert to any state that it has had since the last directory sync.
//
// The model follows Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014), and
// assumes no guarantee that their table of file systems does not support.

import { assert } from '../../base/assert.ts';
import { copyOf } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import type { EventOf, SectorFate } from '../../trace/events.ts';
import { SECTOR_BYTES } from '../files.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import { Body, DiskImage } from './disk-image.ts';

export type Fate = SectorFate['fate'];

/** Makes every nondeterministic choice in a power cut. */
export interface CrashPolicy {
  /**
   * Chooses which of a name's `count` states survives, from 0 (durable) to `count - 1` (newest).
   */
  entry(file: string, count: number): number;
  /** Chooses the file's new size, from `durableBytes` to `size`. */
  sizeBytes(file: string, durableBytes: number, size: number): number;
  /** Chooses the fate of one sector's volatile bytes, which are `size` bytes at `offset`. */
  sector(file: string, offset: number, size: number): Fate;
  /** Chooses the half-open range of a torn sector's `size` bytes that was written. */
  torn(file: string, offset: number, size: number): readonly [start: number, end: number];
  /** Fills in the lost bytes at `offset`. `into` is initially zero. */
  fill(file: string, offset: number, into: Uint8Array): void;
  /** Chooses the number of zeros after the end of a file that had preallocated space. */
  reserveBytes(file: string): number;
}

/** Every write survives. If a derived policy tears a sector, its first half is kept. */
export const keepAll: CrashPolicy = {
  entry: (_file, count) => count - 1,
  sizeBytes: (_file, _durableBytes, size) => size,
  sector: () => 'kept',
  torn: (_file, _offset, size) => [0, size >>> 1],
  fill: () => {},
  reserveBytes: () => SECTOR_BYTES,
};

/** Only durable data survives. */
export const loseAll: CrashPolicy = {
  ...keepAll,
  entry: () => 0,
  sizeBytes: (_file, durableBytes) => durableBytes,
  sector: () => 'lost',
};

/** Returns a policy that picks any allowed outcome at random. `image` supplies stale data. */
export function randomPolicy(random: Random, image: DiskImage): CrashPolicy {
  // The chance of keeping a sector varies by file. Otherwise a long tail would never be intact.
  let keptOf4 = 0;
  return {
    entry: (_file, count) => random.below(count),
    sizeBytes(_file, durableBytes, size) {
      keptOf4 = random.between(0, 4);
      return random.pick([size, size, durableBytes, random.between(durableBytes, size)]);
    },
    sector() {
      if (random.chance(keptOf4, 4)) return 'kept';
      return random.chance(1, 2) ? 'lost' : 'torn';
    },
    torn(_file, _offset, size) {
      const at = random.between(0, size);
      return random.chance(3, 4) ? [0, at] : [at, size];
    },
    fill(file, offset, into) {
      const kind = random.below(4);
      if (kind === 2) into.set(random.bytes(into.length));
      if (kind === 3) fillStale(random, image, file, offset, into);
    },
    reserveBytes: () => random.pick([0, random.between(1, 20), SECTOR_BYTES, 20 * SECTOR_BYTES]),
  };
}

/** Fills in another file's bytes at the same offset, as if the sector had been reallocated. */
function fillStale(
  random: Random,
  image: DiskImage,
  file: string,
  offset: number,
  into: Uint8Array,
): void {
  const others = image.namesPossible.filter((name) => name !== file);
  if (others.length === 0) return;
  image.states(random.pick(others))[0]?.bytes.read(offset, into);
}

/** The outcome for one file, which is also the payload of the `power.file` event. */
export type FileOutcome = Omit<EventOf<'power.file'>, 'type'>;

export interface CrashOutcome {
  /** The disk after the restart, on which everything is durable. */
  readonly image: DiskImage;
  /** The files that differ, or could have differed, from what programs last saw. */
  readonly files: readonly FileOutcome[];
}

/** Simulates a power cut. `image` is not modified, so a cut can be tried with many policies. */
export function crash(image: DiskImage, policy: CrashPolicy): CrashOutcome {
  const survived = new DiskImage();
  const files: FileOutcome[] = [];
  for (const name of image.namesPossible) {
    const states = image.states(name);
    const body = states[policy.entry(name, states.length)];
    const current = image.names.get(name);
    if (body !== undefined) {
      const { outcome, bytes } = crashBody(name, body, policy);
      survived.link(name, new Body(bytes, bytes.size));
      if (body !== current) files.push(returned(outcome, bytes));
      else if (outcome.sectors.length + outcome.tail.length > 0) files.push(outcome);
    } else if (current !== undefined) {
      files.push({
        file: name,
        outcome: 'vanished',
        durableBytes: 0,
        sectors: [],
        tail: new Uint8Array(0),
      });
    }
  }
  survived.settle(survived.operationCount);
  return { image: survived, files };
}

/** Reports a deleted file that reappeared, with all its bytes, which listeners may have dropped. */
function returned(outcome: FileOutcome, bytes: GrowingBytes): FileOutcome {
  return { ...outcome, outcome: 'returned', durableBytes: 0, tail: bytes.view().slice() };
}

/** Returns what is left of one file. The policy decides the fate of every byte that is not durable. */
function crashBody(
  file: string,
  body: Body,
  policy: CrashPolicy,
): { outcome: FileOutcome; bytes: GrowingBytes } {
  const { durableBytes } = body;
  const size = body.bytes.size;
  const end = size === durableBytes ? size : policy.sizeBytes(file, durableBytes, size);
  assert(end >= durableBytes, 'a power cut must preserve the durable bytes');
  assert(end <= size, 'a power cut must not extend a file');
  const tail = body.bytes.view(durableBytes).slice();
  const sectors: SectorFate[] = [];
  for (let offset = durableBytes; offset < size; offset = nextSector(offset)) {
    const sectorBytes = Math.min(nextSector(offset), size) - offset;
    const inTail = tail.subarray(offset - durableBytes, offset - durableBytes + sectorBytes);
    const fate = crashSector(file, offset, inTail, policy);
    sectors.push({ offset, size: sectorBytes, fate: cutFate(fate, end - offset, sectorBytes) });
  }
  const reserveBytes = body.hasReserve ? policy.reserveBytes(file) : 0;
  const kept = new Uint8Array(end - durableBytes + reserveBytes);
  kept.set(tail.subarray(0, end - durableBytes));
  const bytes = new GrowingBytes(body.bytes.view(0, durableBytes));
  bytes.append(kept);
  return { outcome: { file, outcome: 'kept', durableBytes, sectors, tail: kept }, bytes };
}

function nextSector(offset: number): number {
  return offset - (offset % SECTOR_BYTES) + SECTOR_BYTES;
}

/** Overwrites `bytes` with the sector's contents after the power cut. */
function crashSector(file: string, offset: number, bytes: Uint8Array, policy: CrashPolicy): Fate {
  const fate = policy.sector(file, offset, bytes.length);
  if (fate === 'kept') return fate;
  const [start, end] = fate === 'torn' ? policy.torn(file, offset, bytes.length) : [0, 0];
  const arrived = copyOf(bytes.subarray(start, end));
  bytes.fill(0);
  policy.fill(file, offset, bytes);
  bytes.set(arrived, start);
  return fate;
}

/** Adjusts a sector's fate given that `leftBytes` of it (possibly negative) are within the file. */
function cutFate(fate: Fate, leftBytes: number, sectorBytes: number): Fate {
  if (leftBytes <= 0) return 'lost';
  return fate === 'kept' && leftBytes < sectorBytes ? 'torn' : fate;
}
