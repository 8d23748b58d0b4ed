// Tests the sentence that summarizes the tabs lab.

import { expect, test } from 'vitest';
import { situationOf } from '../../../src/labs/tabs/situation.ts';

test('a tab that has not read the accounts yet does not claim that they are new', () => {
  const tabs = (['leader', 'follower'] as const).map((role, index) => ({
    slot: index + 1,
    raft: { role, term: 2 },
    version: 40,
    copy: 'whole' as const,
    isSeen: true,
    silentMs: 0,
  }));
  const report = { taken: [1, 2], tabs, bank: undefined, usualMs: 0, departures: [] };
  expect(situationOf(report)).toMatchInlineSnapshot(
    `"Tab A is the leader. This tab is reading the accounts."`,
  );
});
