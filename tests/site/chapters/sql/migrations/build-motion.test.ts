// The totals that travel in the index build figure, compared with the events of the build.

import { expect, test } from 'vitest';
import { indexOf } from '../../../../../src/chapters/sql/migrations/build-lists.ts';
import { during } from '../../../../../src/chapters/sql/migrations/build-motion.ts';
import { indexBuild, MIDWAY } from '../../../../../src/chapters/sql/migrations/build-scenario.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';

const { entries } = resultOfRun(indexBuild, [...MIDWAY, { do: 'race', id: 5 }]);
const stateAt = (cursor: number) =>
  entries.slice(0, cursor).reduce(indexBuild.project, indexBuild.initial);

function scenesOf({ event, index }: (typeof entries)[number]) {
  const [before, after] = [stateAt(index), stateAt(index + 1)];
  return Array.from({ length: 50 }, (_, at) => during(after, event, { before, progress: at / 50 }));
}

test('a commit checks the totals that its batch read, and the retry carries the current ones', () => {
  const carried = entries.slice(-4).map((entry) => {
    const totals = scenesOf(entry).flatMap(({ flight }) => flight?.total ?? []);
    return [entry.event.type, ...new Set(totals)];
  });
  expect(carried).toEqual([
    ['writer.commit', '$96'],
    ['batch.abort', '$57', '$95', '$98'],
    ['batch.read', '$57', '$96'],
    ['batch.commit', '$57', '$96'],
  ]);
});

test('a batch stays open until its last read has been checked', () => {
  for (const { now, flight } of scenesOf(entries.at(-3)!))
    expect(now.batchIs).toBe(flight ? 'open' : 'aborted');
});

test('each event ends on the index that the engine has stored', () => {
  for (const entry of entries)
    expect(scenesOf(entry).at(-1)?.index).toEqual(indexOf(stateAt(entry.index + 1)));
});
