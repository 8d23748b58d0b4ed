// The recordings that the figures replay are what SQLite does today. This file does not import the
// scenarios, so that it can replace a recording that is too old for them to load.

import { test } from 'vitest';
import { CUES, SETUPS } from '../../../../src/chapters/tree/page-recovery/histories.ts';
import { execute as executeRecovery } from '../../../../src/chapters/tree/page-recovery/session.ts';
import { open, STORIES } from '../../../../src/chapters/tree/pages/histories.ts';
import { execute as executePages } from '../../../../src/chapters/tree/pages/session.ts';
import type { AnyAction } from '../../../../src/kit/play/scenario.ts';
import { Machine } from '../../../../src/systems/sql/sqlite/machine.ts';
import { recordingOf } from '../../../../src/systems/sql/sqlite/replay.ts';
import { expectRecorded } from '../../../support/golden.ts';

const machine = await Machine.start();

function expectCurrent<A extends AnyAction>(
  name: string,
  histories: readonly (readonly A[])[],
  execute: (machine: Machine, actions: readonly A[]) => unknown[][],
): void {
  const recording = new Map(
    histories.flatMap((one) => Object.entries(recordingOf(one, execute(machine, one)))),
  );
  const lists = [...recording].map(
    ([key, events]) =>
      `"${key}": [\n${events.map((event) => ` ${JSON.stringify(event)}`).join(',\n')}\n]`,
  );
  expectRecorded(`content/recorded/sqlite/${name}.json`, `{\n${lists.join(',\n')}\n}\n`);
}

test('tree/pages: the recording is current', () => {
  const histories = Object.entries(STORIES).map(([table, story]) => [
    ...(table.startsWith('full') ? [open('small')] : []),
    open(table as keyof typeof STORIES),
    ...story,
  ]);
  expectCurrent('pages', histories, executePages);
});

test('tree/page-recovery: the recording is current', () => {
  const histories = Object.entries(CUES).flatMap(([figure, cues]) =>
    Object.values(cues).map(({ given, play }) => [
      SETUPS[figure as keyof typeof SETUPS],
      ...given,
      play,
    ]),
  );
  expectCurrent('page-recovery', histories, executeRecovery);
});
