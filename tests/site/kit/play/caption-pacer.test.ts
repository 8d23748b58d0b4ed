// Tests the pacing of a live run's caption.

import { expect, test } from 'vitest';
import { CaptionPacer } from '../../../../src/kit/play/caption-pacer.ts';
import { readingMs } from '../../../../src/kit/play/pace.ts';

const NO_ACTIONS: readonly unknown[] = [];

function showing(caption: string): CaptionPacer {
  const pacer = new CaptionPacer();
  pacer.pace(caption, 0, true, NO_ACTIONS);
  return pacer;
}

test('a caption stays for its reading time, and is followed by the current one', () => {
  const pacer = showing('first');
  expect(pacer.pace('skipped', readingMs(['first']) - 1, true, NO_ACTIONS)).toBe('first');
  expect(pacer.pace('current', readingMs(['first']), true, NO_ACTIONS)).toBe('current');
});

test('a pause shows the current caption', () => {
  expect(showing('first').pace('current', 1, false, NO_ACTIONS)).toBe('current');
});

test('the effect of an action appears at once, even if it follows with a delay', () => {
  const [pacer, actions] = [showing('first'), ['kill']];
  expect(pacer.pace('first', 1, true, actions)).toBe('first');
  expect(pacer.pace('effect', 2, true, actions)).toBe('effect');
  expect(pacer.pace('later', 3, true, actions)).toBe('effect');
});
