// Tests what the Raft lab's drawing shows of partitions, requests and applied keys.

import { expect, test } from 'vitest';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import type { RaftAction } from '../../../src/systems/raft/actions.ts';
import { appliedKeysOn, noteOf } from '../../../src/systems/raft/draw/logs/layout.ts';
import {
  HEAD_ROWS,
  isUnanswered,
  parcelsOf,
  spotOf,
} from '../../../src/systems/raft/draw/logs/traffic.ts';
import { crash, request, restart, WAIT } from '../../../src/systems/raft/moves.ts';

const five = clusterOfSize(5);
const resultAfter = (...actions: RaftAction[]) => resultOfRun(five, [...five.script, ...actions]);
const after = (...actions: RaftAction[]) => resultAfter(...actions).state;
const PUT = { ...request(1, 'a', '1'), forTicks: 20_000 };

test.each([
  ['the leader', [1], 1],
  ['the leader and B', [1, 2], 2],
  ['D and E', [4, 5], 3],
])('with %s cut off, an entry travels only to the partition', (_, minority, rowsAbove) => {
  const groups = [minority, [1, 2, 3, 4, 5].filter((id) => !minority.includes(id))];
  const lost = parcelsOf(after({ do: 'partition', groups }, PUT)).filter(
    ({ message }) => message.name === 'append' && message.fate === 'dropped',
  );
  const edgeY = (100 * (HEAD_ROWS + rowsAbove)) / (HEAD_ROWS + 5);
  expect(lost).toHaveLength(5 - rowsAbove);
  for (const parcel of lost) {
    expect(spotOf(parcel, 5, parcel.message.sentAtTicks)[1]).toBeLessThan(edgeY);
    expect(spotOf(parcel, 5, Infinity)[1]).toBeCloseTo(edgeY);
    expect(spotOf(parcel, 5)[1], 'with reduced motion').toBeCloseTo(edgeY);
  }
});

test('a request is unanswered once its server has crashed or been deposed', () => {
  const cutOff: RaftAction[] = [{ do: 'isolate', node: 1 }, PUT];
  expect(isUnanswered(after(...cutOff))).toBe(false);
  expect(isUnanswered(after(...cutOff, crash(1)))).toBe(true);
  expect(isUnanswered(after(...cutOff, WAIT, { do: 'heal' }, WAIT))).toBe(true);
});

test('a request that gets a response is unanswered at no event', () => {
  let state = five.initial;
  for (const entry of resultAfter(request(1, 'a', '1'), request(2, 'a', '2')).entries) {
    state = five.project(state, entry);
    expect(isUnanswered(state)).toBe(false);
  }
});

test('a leader refuses a pre-vote as the leader', () => {
  const state = after({ do: 'basic', isOn: false }, { do: 'timeout', node: 5 });
  expect(noteOf(state.nodes[0]!, state.nowTicks)?.text).toBe('no: still the leader');
});

test('a server lists its applied keys, with the one that was used last first', () => {
  const listAfter = (...actions: RaftAction[]) => {
    const state = after(...actions);
    return appliedKeysOn(state, state.nodes[4]!).map((one) =>
      typeof one === 'string' ? one : one.key + one.value,
    );
  };
  const puts = [...'abacd'].map((key, at) => request(1, key, String(at)));
  expect(listAfter()).toEqual(['none']);
  expect(listAfter(...puts.slice(0, 4))).toEqual(['c3', 'a2', 'b1']);
  expect(listAfter(...puts, request(1, 'b'))).toEqual(['b1', 'd4', '2 more']);
  expect(listAfter(crash(2), crash(3), crash(4), puts[0]!)).toEqual(['none']);
  expect(listAfter(...puts, crash(5), restart(5))).toEqual(['awaiting replay']);
});
