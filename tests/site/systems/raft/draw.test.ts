import { describe, expect, test } from 'vitest';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { layoutBars, liveHistory } from '../../../../src/systems/raft/draw/client-history.ts';
import {
  partitionByLine,
  ringLayout,
  transformOf,
  wallOf,
} from '../../../../src/systems/raft/draw/raft-layout.ts';
import {
  bandsOf,
  lanePlace,
  MessageLayout,
  ticksOf,
} from '../../../../src/systems/raft/draw/space-time.ts';
import { operationText } from '../../../../src/systems/raft/labels.ts';
import { enterTerm, win } from '../../../../src/systems/raft/projection/terms.ts';
import { raftScenario } from '../../../../src/systems/raft/scenario.ts';
import { groupsOf } from '../../../../src/systems/raft/sides.ts';

const servers = [1, 2, 3, 4, 5];
const { spots } = ringLayout(servers, [100, 101]);
const apart = (a: number[], b: number[]) =>
  a.flatMap((x) => b.flatMap((y) => [[x, y] as const, [y, x] as const]));

describe('ring', () => {
  test.each([1, 2, 3, 4, 5, 6, 7])('no two nodes overlap on a phone, with %i servers', (count) => {
    const [widthPx, serverWidthPx, serverHeightPx] = [358, 77, 64];
    const idsFrom = (first: number, length: number) =>
      Array.from({ length }, (_, at) => first + at);
    for (const clientCount of [0, 1, 2, 3, 4]) {
      const layout = ringLayout(idsFrom(1, count), idsFrom(100, clientCount));
      const heightPx = { short: 304, crowded: 336, tall: 384 }[layout.ring!];
      const all = Object.values(layout.spots);
      for (const [at, [x, y]] of all.entries()) {
        expect(Math.max(Math.abs(x - 50), Math.abs(y - 50))).toBeLessThanOrEqual(40);
        for (const [otherX, otherY] of all.slice(at + 1)) {
          const isBeside = (Math.abs(x - otherX) * widthPx) / 100 > serverWidthPx;
          const isAbove = (Math.abs(y - otherY) * heightPx) / 100 > serverHeightPx;
          expect(isBeside || isAbove).toBe(true);
        }
      }
    }
  });

  test('messages in opposite directions stay on their own side of the link', () => {
    expect(transformOf([0, 50], [100, 50], 0.5)).toBe(
      'translate(50.00cqw, 50.00cqh) translate(0.0px,6.0px)',
    );
    expect(transformOf([100, 50], [0, 50], 0.5)).toBe(
      'translate(50.00cqw, 50.00cqh) translate(0.0px,-6.0px)',
    );
  });

  test('a line across the ring separates the nodes on either side; a line outside it separates none', () => {
    expect(partitionByLine(spots, servers, [0, 30], [100, 30])).toEqual([[2, 3, 4, 5], [1]]);
    expect(partitionByLine(spots, servers, [0, 2], [100, 2])).toBeUndefined();
  });

  test('a partition is drawn as two groups and a wall, but a single cut link is not', () => {
    const severed = apart([1, 5], [2, 3, 4]);
    expect(groupsOf(servers, severed)).toEqual([
      [1, 5],
      [2, 3, 4],
    ]);
    expect(wallOf(spots, servers, severed)).toHaveLength(2);
    expect(wallOf(spots, servers, apart([1, 3], [2, 4, 5]))).toBeUndefined();
    expect(wallOf(spots, servers, apart([1], [2]))).toBeUndefined();
  });

  test.each([3, 4, 5, 7])('a wall in a ring of %i separates an isolated server', (count) => {
    const all = Array.from({ length: count }, (_, at) => at + 1);
    const ring = ringLayout(all, []).spots;
    for (const alone of all) {
      const others = all.filter((id) => id !== alone);
      const [from, to] = wallOf(ring, all, apart([alone], others))!;
      expect(partitionByLine(ring, all, from, to)).toContainEqual([alone]);
    }
  });
});

const scenario = raftScenario({
  id: 'marks',
  seed: 5,
  script: [
    { do: 'run', ticks: 500_000 },
    { do: 'put', client: 100, key: 'x', value: '1', forTicks: 200_000 },
  ],
  opening: ['Servers.'],
});
const { entries } = run(scenario, scriptOf(scenario));
const state = entries.reduce(scenario.project, scenario.initial);

describe('space-time', () => {
  const lanes = [...servers, 100];
  const sheet = {
    direction: 'across',
    scale: 0.005,
    gap: 50,
    margin: 20,
    lanes,
    pastTicks: 60_000,
  } as const;

  test('a message that no event has touched keeps its shape', () => {
    const layout = new MessageLayout(sheet);
    const { messages } = state.network;
    const shapes = () => layout.groups(messages, 0, 1e9).flatMap((group) => group.shapes);
    const first = shapes();
    expect(first.map(({ message }) => message)).toEqual(messages);
    const again = shapes();
    expect(again.every((shape, i) => shape === first[i])).toBe(true);
    expect(first.every(({ d, rest }) => `${d}${rest}`.startsWith('M'))).toBe(true);
  });

  test('only visible messages are laid out', () => {
    const late = state.nowTicks - 20_000;
    const groups = new MessageLayout(sheet).groups(state.network.messages, late, state.nowTicks);
    const seen = groups.flatMap(({ shapes }) => shapes);
    expect(seen.length).toBeGreaterThan(0);
    expect(seen.length).toBeLessThan(state.network.messages.length);
  });

  test('each group of messages appears once, and none is large', () => {
    const groups = new MessageLayout(sheet).groups(state.network.messages, 0, 1e9);
    expect(new Set(groups.map(({ key }) => key)).size).toBe(groups.length);
    expect(Math.max(...groups.map(({ shapes }) => shapes.length))).toBeLessThanOrEqual(12);
  });

  test('the bands of a lane follow each other without a gap', () => {
    for (const node of state.nodes) {
      const bands = bandsOf(sheet, node, 0, state.nowTicks);
      bands.forEach(({ at, length }, i) => {
        const next = bands[i + 1]?.at ?? state.nowTicks * sheet.scale;
        expect(at + length).toBeCloseTo(next, 6);
      });
      expect(bands.every(({ lane }) => lane === lanePlace(sheet, node.id))).toBe(true);
    }
  });

  test('a ruler has round times', () => {
    expect(ticksOf(sheet, 0, 60_000)).toEqual([0, 20_000, 40_000, 60_000]);
  });
});

test('a client’s bar extends from its request to its response', () => {
  const picture = liveHistory(state.operations, state.clients, state.nowTicks, 1_000_000);
  const [box] = layoutBars(picture);
  const [{ invokedAtTicks = 0, returnedAtTicks = 0 } = {}] = state.operations;
  expect(box?.left).toBeCloseTo(invokedAtTicks / 1e6, 6);
  expect(box?.width).toBeCloseTo((returnedAtTicks - invokedAtTicks) / 1e6, 6);
  expect(box?.bar).toMatchObject({ label: 'x=1', outcome: 'ok', lane: 0 });
});

describe('labels of a client’s lane', () => {
  const bar = (id: number, fromTicks: number) => ({
    id,
    lane: 0,
    label: 'x=1',
    outcome: 'ok' as const,
    fromTicks,
    toTicks: fromTicks + 10,
  });
  const bars = [bar(1, 100), bar(2, 140), bar(3, 150), bar(4, 600), bar(5, 980)];
  const picture = { lanes: ['k'], bars, fromTicks: 0, toTicks: 1000 };
  const placesAt = (widthPx: number) => layoutBars(picture, widthPx).map(({ label }) => label);

  test('are placed side by side when there is room', () => {
    expect(placesAt(2000)).toEqual(['low', 'low', 'high', 'low', 'low']);
  });

  test('on a phone the second is raised, and a third is left out', () => {
    expect(placesAt(300)).toEqual(['low', 'high', 'none', 'low', 'low']);
  });
});

test('a membership change names servers by letter', () => {
  const [put] = state.operations;
  if (!put) throw new Error('an operation');
  expect(operationText({ ...put, call: 'configure', key: '', value: '1,2,5' })).toBe(
    'voters A B E',
  );
});

test('a term with two leaders keeps both', () => {
  const led = win(win(enterTerm([], 1, 0), 1, 3, 5), 1, 1, 9);
  expect(led[0]).toMatchObject({ leader: 1, rivals: [3] });
  expect(win(led, 1, 1, 12)[0]?.rivals).toEqual([3]);
});
