// The check for the exercise that tries to lose an acknowledged write.
//
//     put x = 1 ──ok   fault   fault   fault   get x ── 1      passes: the read follows the faults
//     put x = 1 ──ok   get x ── 1   fault   fault   fault      incomplete: no read after the faults

import { FIRST_CLIENT } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { OperationView } from '../../../kit/worlds/projections/cluster-clients.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import type { ClusterResult } from '../../../kit/worlds/raft/scenario.ts';
import { keepOne } from './scenario.ts';

/** The number of crashes or link cuts required between the write and the read. */
const FAULTS_WANTED = 3;

export function keepsOne({ entries, state }: ClusterResult): Verdict {
  const answered = state.operations.filter(({ outcome }) => outcome === 'ok');
  const reads = answered.filter(({ call }) => call === 'get');
  const stale = reads.find((read) => !mayRead(read, state.operations));
  if (stale !== undefined)
    return incorrect(
      `The read returned ${stale.result}, although a newer value had been acknowledged. You have found a bug: please report this link.`,
    );
  const blowTicks = faultTimes(entries);
  const blowsBetween = (fromTicks = 0, toTicks = Number.POSITIVE_INFINITY) =>
    blowTicks.filter((ticks) => ticks >= fromTicks && ticks <= toTicks).length;
  for (const read of reads) {
    const written = answered.find((put) => isWriteOf(put, read));
    const blows = written ? blowsBetween(written.returnedAtTicks, read.invokedAtTicks) : 0;
    if (blows >= FAULTS_WANTED)
      return correct(
        `After ${blows} failures, the read still returns ${read.result}. Every leader needed votes from a majority, and every majority includes a server that has the entry.`,
      );
  }
  const written = answered.findLast(({ call }) => call === 'put');
  if (written === undefined)
    return undecided('Write something first, and wait for the acknowledgment.');
  const blows = blowsBetween(written.returnedAtTicks);
  const message =
    blows < FAULTS_WANTED
      ? `${written.key} = ${written.value} is acknowledged. Failures since then: ${blows} of ${FAULTS_WANTED}. Crash servers and cut links.`
      : 'Now let a majority of the servers communicate, and read the key.';
  return undecided(message);
}

/** Returns the times at which a server crashed or a working link was cut. */
function faultTimes(entries: ClusterResult['entries']): number[] {
  let severed = new Set<string>();
  const ticks: number[] = [];
  for (const { event, timeTicks } of entries) {
    if (event.type === 'node.crash') ticks.push(timeTicks);
    if (event.type !== 'net.links') continue;
    const now = new Set(event.severed.map(String));
    if ([...now].some((link) => !severed.has(link))) ticks.push(timeTicks);
    severed = now;
  }
  return ticks;
}

function isWriteOf(put: OperationView, read: OperationView): boolean {
  return put.call === 'put' && put.key === read.key && put.value === read.result;
}

/**
 * Reports whether the read returned a value, or the initial absence, that had not been overwritten
 * before the read began.
 */
function mayRead(read: OperationView, operations: readonly OperationView[]): boolean {
  const puts = operations.filter(({ call, key }) => call === 'put' && key === read.key);
  const isReplaced = (endTicks: number) =>
    puts.some(
      ({ outcome, invokedAtTicks, returnedAtTicks = 0 }) =>
        outcome === 'ok' && invokedAtTicks >= endTicks && returnedAtTicks <= read.invokedAtTicks,
    );
  if (read.result === null) return !isReplaced(0);
  return puts.some(
    (put) =>
      isWriteOf(put, read) &&
      put.outcome !== 'failed' &&
      put.invokedAtTicks <= (read.returnedAtTicks ?? 0) &&
      (put.outcome !== 'ok' || !isReplaced(put.returnedAtTicks ?? 0)),
  );
}

const put = { do: 'put', client: FIRST_CLIENT, key: 'x', value: '1', forTicks: 400_000 } as const;
const get = { do: 'get', client: FIRST_CLIENT, key: 'x', forTicks: 400_000 } as const;

export const KEEP_SOLUTION: readonly ClusterAction[] = [
  ...keepOne.script,
  put,
  { do: 'crash', node: 3, forTicks: 600_000 },
  { do: 'crash', node: 1, forTicks: 600_000 },
  { do: 'restart', node: 3, forTicks: 400_000 },
  { do: 'crash', node: 2, forTicks: 600_000 },
  { do: 'restart', node: 1, forTicks: 600_000 },
  get,
];
