// Numbers quoted on the page, computed by running its figures.

import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import { costs } from './check.ts';
import { C, catchUp, LOSE_A_CHUNK, snapshots } from './scenario.ts';
import { stage } from './stages.ts';

type Entries = readonly Recorded<WorldEvent>[];

const chunksIn = (entries: Entries) =>
  entries.flatMap(({ event, timeTicks, index }) =>
    event.type === 'raft.snapshot.send' && event.to === C
      ? [{ ...event, timeTicks, at: index }]
      : [],
  );

const { entries } = resultOfRun(snapshots, snapshots.script);
const chunks = chunksIn(entries);
const afterwards = entries.find(
  ({ event, index }) =>
    event.type === 'net.send' &&
    event.to === C &&
    event.name === 'append' &&
    index > (chunks.at(-1)?.at ?? 0),
);

/** Returns the lost chunk and the chunk that was sent next. */
function lostAndNext(run: Entries) {
  const drop = run.findIndex(
    ({ event }) => event.type === 'net.drop' && event.reason === 'dropped by hand',
  );
  const all = chunksIn(run);
  const lost = all.findLast(({ at }) => at < drop);
  const next = all.find(({ at }) => at > drop);
  const waitMs = ((next?.timeTicks ?? 0) - (lost?.timeTicks ?? 0)) / 1000;
  return { lost: lost?.offsetBytes ?? -1, next: next?.offsetBytes ?? -1, waitMs };
}

/** Writes one key eight times and then heals the network. */
const ONCE: readonly ClusterAction[] = [
  ...catchUp.script,
  stage('Write x eight times', 100_000),
  { do: 'heal', forTicks: 500_000 },
];

export const FACTS = {
  index: chunks[0]?.index ?? 0,
  totalBytes: chunks[0]?.totalBytes ?? 0,
  chunks: chunks.length,
  afterwards: afterwards?.event.type === 'net.send' ? afterwards.event.note : '',
  ...lostAndNext(resultOfRun(snapshots, LOSE_A_CHUNK).entries),
  once: costs(resultOfRun(catchUp, ONCE).entries, ONCE),
};
