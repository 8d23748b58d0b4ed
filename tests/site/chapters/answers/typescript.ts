import { SOLUTION, START } from '../../../../src/chapters/memory/typescript/exercises/answers.ts';
import { harness } from '../../../../src/chapters/memory/typescript/exercises/harness.ts';
import { answers, byCode } from './table.ts';

export const mendsPort = answers({
  id: 'typescript/mend-port',
  judge: byCode(harness),
  right: {
    'the solution': SOLUTION,
    'adds and multiplies': START.replace(
      'value |= (byte & 0x7f) << shift;',
      'value += (byte & 0x7f) * 2 ** shift;',
    ),
    'as BigInt, and back': `function readVarint(bytes: Uint8Array): number {
      let value = 0n;
      let shift = 0n;
      for (const byte of bytes) {
        value |= BigInt(byte & 0x7f) << shift;
        shift += 7n;
        if (byte < 0x80) break;
      }
      return Number(value);
    }`,
  },
  wrong: {
    'what is there': [START, 'The engine wrote 2147483648, but readVarint returns -2147483648.'],
    'the sign taken off': [
      START.replace('return value;', 'return Math.abs(value);'),
      'The engine wrote 4294967295, but readVarint returns 1.',
    ],
    'zero is mistaken for a missing byte': [
      SOLUTION.replace('shift += 7;', 'shift += 7; if (!byte) return undefined;'),
      'The engine wrote 0, but',
    ],
    'a BigInt': [SOLUTION.replace('value >>> 0', 'BigInt(value >>> 0)'), 'readVarint returns 5n'],
  },
});
