// Tests the wire format of two-phase commit messages.

import { expect, test } from 'vitest';
import {
  decodeTwoPhase,
  encodeTwoPhase,
  nameTwoPhase,
  type TwoPhaseMessage,
} from '../../../../engine/teaching/two-phase/message.ts';
import { expectGolden } from '../../../support/golden.ts';

const transaction = 4_001_000_001;
const transfer = { from: 101, to: 201, amount: 30 };

const MESSAGES: readonly TwoPhaseMessage[] = [
  { type: 'request', run: 1, request: 1_000_001, ...transfer },
  { type: 'prepare', transaction, ...transfer },
  { type: 'vote', transaction, yes: 1 },
  { type: 'decision', transaction, commit: 0 },
  { type: 'acknowledge', transaction },
  { type: 'inquire', transaction },
  { type: 'reply', run: 1, request: 1_000_001, committed: 1 },
];

test('a message round-trips, and decodes only for its sender and receiver', () => {
  for (const message of MESSAGES) {
    const bytes = encodeTwoPhase(1, 4, message);
    expect(decodeTwoPhase(bytes, 1, 4)).toEqual(message);
    expect(decodeTwoPhase(bytes, 2, 4)).toBeUndefined();
    expect(decodeTwoPhase(bytes, 1, 5)).toBeUndefined();
  }
});

test('a message is rejected if any bit is flipped or it is truncated', () => {
  const bytes = encodeTwoPhase(1, 4, MESSAGES[2] as TwoPhaseMessage);
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const damaged = new Uint8Array(bytes);
    damaged[bit >>> 3] = (damaged[bit >>> 3] as number) ^ (1 << (bit & 7));
    expect(decodeTwoPhase(damaged, 1, 4), `bit ${bit}`).toBeUndefined();
  }
  for (let size = 0; size < bytes.length; size++) {
    expect(decodeTwoPhase(bytes.subarray(0, size), 1, 4), `${size} bytes`).toBeUndefined();
    expect(nameTwoPhase(bytes.subarray(0, size)).name).toBe('damaged');
  }
});

test('the messages have their recorded names and bytes', () => {
  const lines = MESSAGES.map((message) => {
    const bytes = encodeTwoPhase(1, 4, message);
    const { name, note } = nameTwoPhase(bytes);
    return `${`${name} ${note}`.trim()}\n${bytes.toHex()}\n`;
  });
  expectGolden('two-phase/messages.txt', lines.join('\n'));
});
