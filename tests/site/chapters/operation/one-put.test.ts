import { describe, expect, test } from 'vitest';
import { DISK_BYTES, WAITS } from '../../../../src/chapters/operation/one-put/facts.ts';
import { PHASES } from '../../../../src/chapters/operation/one-put/phases.ts';
import { filesOf } from '../../../../src/chapters/operation/one-put/projection.ts';
import { onePut, SETTLE } from '../../../../src/chapters/operation/one-put/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';

describe('one put', () => {
  test.each(['crab', 'a', 'other', '00000000'])(
    '%s passes through all components in order',
    (key) => {
      const { entries, state } = resultOfRun(onePut, [{ do: 'send', key }, SETTLE]);
      const began = PHASES.map((phase) => state.began[phase] ?? -1);
      expect(began).toEqual(began.toSorted((a, b) => a - b));
      expect(began[0]).toBe(0);
      expect(state.began.done).toBeLessThan(10_000);
      // The contents of the disks must match the events.
      const counted = entries.findLast(({ event }) => event.type === 'put.count')?.event;
      expect(counted).toEqual({ type: 'put.count', files: 6 });
      expect(filesOf(state).filter(({ status }) => status === 'durable')).toHaveLength(6);
      expect(filesOf(state)).toHaveLength(12);
    },
  );

  test('four messages and the follower’s sync account for the whole latency', () => {
    const { 'Leader’s sync': overlapped, ...path } = WAITS;
    const durations = Object.values(path).map(([start, end]) => end - start);
    const { done } = resultOfRun(onePut, onePut.script).state.began;
    expect(durations.reduce((sum, one) => sum + one) * 1000).toBeCloseTo(done!);
    expect(Math.min(...durations)).toBeGreaterThan(0);
    expect(overlapped[1]).toBeLessThan(path['Follower to leader'][1]);
  });

  test('tables take most of the bytes, and the Raft logs less than a tenth', () => {
    const total = Object.values(DISK_BYTES).reduce((sum, one) => sum + one);
    expect(DISK_BYTES.table / total).toBeGreaterThan(0.5);
    expect(DISK_BYTES.raftLog / total).toBeLessThan(0.1);
  });

  test('background work without a pending put does nothing', () => {
    expect(resultOfRun(onePut, [SETTLE]).entries).toEqual([]);
    const { entries } = resultOfRun(onePut, onePut.script);
    expect(resultOfRun(onePut, [...onePut.script, SETTLE]).entries).toEqual(entries);
  });
});
