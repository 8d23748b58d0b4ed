// Cuts the power at every event of the manifest figure's actions, and compares what the figure draws
// and says with the files and tables that a restart finds.

import { expect, test } from 'vitest';
import { tablesAfterRestart } from '../../../../../src/chapters/tree/manifest/forecast.ts';
import type { ManifestState } from '../../../../../src/chapters/tree/manifest/projection.ts';
import {
  COMPACT,
  manifest,
  THREE_TABLES,
} from '../../../../../src/chapters/tree/manifest/scenario.ts';
import { lostBetween } from '../../../../../src/chapters/tree/manifest/scene.ts';
import {
  editsOf,
  itemsOf,
  listAfter,
  manifestsOf,
  tablesOf,
  unsyncedOf,
} from '../../../../../src/chapters/tree/manifest/view.ts';
import type {
  ManifestAction,
  ManifestWorld,
  Survival,
} from '../../../../../src/chapters/tree/manifest/world.ts';
import { Fold } from '../../../../../src/kit/engine.ts';
import { tablesText } from '../../../../../src/kit/events/store.ts';
import { checkSteps } from '../../../../../src/kit/play/check-scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../../src/kit/play/history.ts';
import { Narration } from '../../../../../src/kit/play/narration.ts';
import { captionText } from '../../../../../src/kit/text/caption.ts';
import { durableCopies } from '../../../../../src/systems/store/durable-copies.ts';
import { readRows, tableNumber } from '../../../../../src/systems/store/tables.ts';

const FILL: ManifestAction = { do: 'fill' };
const RESTART: ManifestAction = { do: 'restart', survive: 'nothing' };
const historyOf = (actions: readonly ManifestAction[]) => ({ ...scriptOf(manifest), actions });
const sorted = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);

/** Runs the actions, and returns the run with its disk, its states and its sentences. */
function play(actions: readonly ManifestAction[]) {
  let world: ManifestWorld | undefined;
  const create: typeof manifest.create = (context) => (world = manifest.create(context));
  const result = run({ ...manifest, create }, historyOf(actions));
  expect(result.error).toBeUndefined();
  const fold = new Fold(manifest.initial, manifest.project, result.entries);
  const stateAt = (cursor: number) => fold.at(cursor);
  const narration = new Narration(manifest, result, stateAt);
  const textOf = (action: number) =>
    narration
      .stepsOf(result.spans.length + action)
      .map(({ caption }) => captionText(caption))
      .join(' ');
  return { result, disk: world!.machine.disk, stateAt, textOf };
}

function expectRestart(
  cut: readonly ManifestAction[],
  survive: Survival,
  drawn: ManifestState,
  forecast: readonly number[],
): void {
  const { result, disk, stateAt, textOf } = play([...cut, { do: 'restart', survive }]);
  checkSteps(manifest, result);
  const after = stateAt(result.entries.length);
  const [interrupted, restart] = [textOf(-3), textOf(-1)];
  const found = disk.list().flatMap((file) => tableNumber(file) ?? []);
  const isLost = survive === 'nothing';
  const unsynced = unsyncedOf(drawn);

  // The disk holds what was drawn on it. The strip, with its deletions, is lost or kept as a whole.
  const expected = tablesOf(drawn).filter((one) =>
    isLost ? one.isSynced : one.role !== 'deleted',
  );
  expect(sorted(found)).toEqual(expected.map(({ number }) => number));
  for (const { number, keys } of expected.filter(({ keys }) => keys.length > 0))
    expect(readRows(disk, number).map(({ key }) => key)).toEqual(keys);
  expect(disk.list().filter((file) => file.endsWith('.man'))).toHaveLength(
    manifestsOf(drawn).filter((one) => (isLost ? one.isSynced : one.role !== 'deleted')).length,
  );
  expect(lostBetween(drawn, after)).toEqual(
    unsynced.filter(({ part }) => isLost || part === 'deletion'),
  );
  expect(itemsOf(after).filter(({ isSynced }) => !isSynced)).toEqual([]);

  // The forecast, the arrows and the replay agree with the store.
  const isDecided = isLost || !unsynced.some(({ part }) => /^(edit|superblock)/.test(part));
  if (isDecided) expect(after.version).toEqual(forecast);
  expect(sorted(listAfter(editsOf(drawn).filter(({ isSynced }) => isSynced)))).toEqual(
    sorted(forecast),
  );
  expect(sorted(listAfter(editsOf(after)))).toEqual(sorted(after.version));

  // So do the sentences.
  const garbage = found.filter((number) => !after.version.includes(number));
  expect(restart).toContain(`leave ${tablesText(after.version)} in use`);
  expect(restart).toContain('All 6 keys read back correctly.');
  expect(/ignores (.*), which/.exec(restart)?.[1]).toBe(
    garbage.length > 0 ? tablesText(garbage) : undefined,
  );
  expect(restart.includes('did not survive')).toBe(isLost && unsynced.length > 0);
  for (const { name } of unsynced) expect(restart).toContain(name);
  for (const [, table] of interrupted.matchAll(/makes table (\d+) durable/g))
    expect(found).toContain(Number(table));
  for (const [, table] of interrupted.matchAll(/manifest adds table (\d+)/g))
    expect(after.version).toContain(Number(table));
}

function expectEveryCut(actions: readonly ManifestAction[]): void {
  const { result, stateAt } = play([...THREE_TABLES, ...actions]);
  const copies = durableCopies(manifest, result.history, ({ machine }) => machine.disk);
  const { first, end } = result.spans.at(-1)!;
  expect(end - first).toBeGreaterThan(10);
  for (let cursor = first + 1; cursor <= end; cursor++) {
    // The figure offers no cut until the power is back.
    if (stateAt(cursor).phase === 'off') continue;
    const cut = actionsAt(result, cursor, { do: 'cut' });
    for (const survive of ['nothing', 'everything'] as const)
      expectRestart(cut, survive, stateAt(cursor), tablesAfterRestart(copies[cursor]));
  }
}

test(
  'a cut at any event of a compaction recovers what was drawn and forecast',
  { tags: 'extended' },
  () => expectEveryCut([COMPACT]),
);

const cutAfter = (after: number): ManifestAction => ({ do: 'cut', after });

test.for<[string, ManifestAction[]]>([
  ['a flush', [FILL]],
  ['a restart', [COMPACT, cutAfter(10), RESTART]],
  ['a compaction after a lost edit', [COMPACT, cutAfter(10), RESTART, COMPACT]],
  ['a compaction of recovered writes', [FILL, cutAfter(8), RESTART, COMPACT]],
  ['a flush that deletes garbage', [COMPACT, { do: 'cut' }, RESTART, FILL]],
  ['a flush that replaces a superblock', [{ do: 'reopen' }, FILL, { do: 'reopen' }, FILL]],
  ['a compaction during a scan', [{ do: 'scan' }, COMPACT]],
])(
  'a cut at any event of %s recovers what was drawn and forecast',
  { tags: 'extended' },
  ([, actions]) => expectEveryCut(actions),
);
