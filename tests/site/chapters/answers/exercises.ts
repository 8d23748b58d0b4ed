import {
  START,
  SOLUTION as VARINT,
} from '../../../../src/chapters/contribute/encode-varint/answers.ts';
import { harness } from '../../../../src/chapters/contribute/encode-varint/harness.ts';
import { losesSynced, SOLUTION } from '../../../../src/systems/disk/check.ts';
import { disk } from '../../../../src/systems/disk/scenario.ts';
import type { DiskAction } from '../../../../src/systems/disk/world.ts';
import { answers, byCode, byRun } from './table.ts';

export const encodesVarint = answers({
  id: 'exercises/encode-varint',
  judge: byCode(harness),
  right: {
    'the solution': VARINT,
    'bits, and bytes as the engine has them': `
      function encodeVarint(value: number): Uint8Array {
        const bytes: number[] = [];
        for (; value > 0x7f; value >>>= 7) bytes.push((value & 0x7f) | 0x80);
        return new Uint8Array([...bytes, value]);
      }`,
    recursive: `const encodeVarint = (n) =>
      n < 128 ? [n] : [(n % 128) + 128, ...encodeVarint(Math.floor(n / 128))];`,
    'a generator': `function* encodeVarint(n) {
      for (; n >= 128; n = Math.floor(n / 128)) yield (n % 128) + 128;
      yield n;
    }`,
  },
  wrong: {
    'what is there': [START, 'encodeVarint(300) returns 300, which is not a byte.'],
    'a shift that keeps the sign': [
      `function encodeVarint(value) {
         const bytes = [];
         while (value > 127) { bytes.push((value & 127) | 128); value >>= 7; }
         return [...bytes, value];
       }`,
      /encodeVarint\(2147483648\) returns/,
    ],
    'the highest bits first': [
      VARINT.replace('return bytes', 'return bytes.reverse()'),
      'encodeVarint(300) returns 02 ac, which the engine reads as 2.',
    ],
    'the bit that says “more” forgotten': [
      VARINT.replace('+ 128);', ');'),
      'encodeVarint(300) returns 2c 02, which the engine reads as 44.',
    ],
    'a byte that is never read': [
      VARINT.replace('return bytes', 'return [...bytes, 0]'),
      'some of these bytes are never read',
    ],
    'more bytes than it needs': ['const encodeVarint = () => [0x80, 0];', 'longer than it need be'],
    'it is async': [VARINT.replace('function', 'async function'), 'returns a promise'],
    text: ['const encodeVarint = (n) => n.toString(2);', 'returns "0", not an array of bytes.'],
  },
});

const cut: DiskAction = { do: 'cut' };
const worst: DiskAction = { do: 'restart', luck: 'worst' };
const [append, sync, directory] = (['append', 'sync', 'sync-directory'] as const).map(
  (verb): DiskAction => ({ do: verb }),
) as [DiskAction, DiskAction, DiskAction];

/** The same exercise appears on two pages. */
const losesSyncedBytes = {
  judge: byRun(disk, losesSynced),
  right: {
    'the solution': SOLUTION,
    'more than one order': [append, append, sync, append, cut, worst],
    'at the second power cut': [append, cut, worst, append, sync, cut, worst],
    'the directory is synced too late': [append, sync, cut, worst, directory],
  },
  wrong: {
    'nothing is cut': [[append, sync], 'Nothing is lost yet'],
    'the machine is still off': [[append, sync, cut], 'Nothing is lost yet'],
    'nothing was synced': [[append, cut, worst], 'No bytes had been synced'],
    'the name was synced as well': [
      [directory, append, sync, cut, worst],
      '384 bytes were synced, and they survived',
    ],
    'only what came after the sync is lost': [
      [directory, append, sync, append, cut, worst],
      'they survived',
    ],
  },
} as const;

export const losesSyncedHere = answers<readonly DiskAction[]>({
  id: 'exercises/lose-synced',
  ...losesSyncedBytes,
});
export const losesName = answers<readonly DiskAction[]>({
  id: 'files-sync-crash/lose-name',
  ...losesSyncedBytes,
});
