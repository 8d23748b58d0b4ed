import { describe, expect, test } from 'vitest';
import { layoutBars, liveHistory } from '../../../../src/kit/draw/client-history.ts';
import { layoutMatrix, operationText } from '../../../../src/kit/draw/log-matrix.ts';
import {
  chordsOf,
  groupsOf,
  partitionByLine,
  placeMessage,
  placeNodes,
  RING_HEIGHT,
  RING_WIDTH,
  wallOf,
} from '../../../../src/kit/draw/ring.ts';
import { bandsOf, lanePlace, MessageLayout, ticksOf } from '../../../../src/kit/draw/space-time.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { enterTerm, win } from '../../../../src/kit/worlds/projections/cluster-terms.ts';
import { clusterScenario } from '../../../../src/kit/worlds/raft/scenario.ts';

/** Half the width of a server. */
const SERVER_RADIUS = 33;

const servers = [1, 2, 3, 4, 5];
const places = placeNodes(servers, [100, 101]);
const apart = (a: number[], b: number[]) =>
  a.flatMap((x) => b.flatMap((y) => [[x, y] as const, [y, x] as const]));

describe('ring', () => {
  test('every node is positioned inside the drawing', () => {
    for (const { x, y } of places.values()) {
      expect(x).toBeGreaterThan(20);
      expect(x).toBeLessThan(RING_WIDTH - 20);
      expect(y).toBeGreaterThan(20);
      expect(y).toBeLessThan(RING_HEIGHT - 20);
    }
  });

  test('messages in opposite directions stay on their own side of the chord', () => {
    const there = placeMessage(places, { from: 1, to: 3 }, 0.5)!;
    const back = placeMessage(places, { from: 3, to: 1 }, 0.5)!;
    expect(Math.hypot(there.x - back.x, there.y - back.y)).toBeGreaterThan(10);
    expect(placeMessage(places, { from: 1, to: 99 }, 0.5)).toBeUndefined();
  });

  test('a line across the ring separates the nodes on either side; a line outside it separates none', () => {
    expect(partitionByLine(places, servers, { x: 0, y: 120 }, { x: RING_WIDTH, y: 120 })).toEqual([
      [2, 3, 4, 5].sort(),
      [1],
    ]);
    expect(
      partitionByLine(places, servers, { x: 0, y: 2 }, { x: RING_WIDTH, y: 2 }),
    ).toBeUndefined();
  });

  test('a partition is drawn as two groups and a wall, but a single cut link is not', () => {
    const severed = apart([1, 5], [2, 3, 4]);
    expect(groupsOf(servers, severed)).toEqual([
      [1, 5],
      [2, 3, 4],
    ]);
    expect(wallOf(servers, groupsOf(servers, severed))).toHaveLength(2);
    expect(wallOf(servers, groupsOf(servers, apart([1, 3], [2, 4, 5])))).toBeUndefined();
    expect(groupsOf(servers, [[1, 2]])).toHaveLength(1);
    const cut = chordsOf(places, servers, [[2, 1]]).find(({ key }) => key === '1-2');
    expect(cut).toMatchObject({ cut: 'one', a: places.get(2), b: places.get(1) });
  });
});

test.each([3, 4, 5])(
  'a wall in a ring of %i separates the servers without overlapping any',
  (count) => {
    const all = servers.slice(0, count);
    const ring = placeNodes(all, []);
    for (const alone of all) {
      const others = all.filter((id) => id !== alone);
      const [from, to] = wallOf(all, groupsOf(all, apart([alone], others)))!;
      const length = Math.hypot(to.x - from.x, to.y - from.y);
      for (const { x, y } of ring.values()) {
        const cross = (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
        expect(Math.abs(cross) / length).toBeGreaterThan(SERVER_RADIUS);
      }
      expect(
        partitionByLine(ring, all, from, to)
          ?.map((group) => group.length)
          .sort(),
      ).toEqual([1, count - 1]);
    }
  },
);

const scenario = clusterScenario({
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

test('the matrix shows committed entries, their effects, and the leader', () => {
  const { columns, rows } = layoutMatrix(state, 14);
  expect(columns).toEqual([1, 2, 3, 4, 5, 6]);
  for (const { cells } of rows) {
    expect(cells[0]).toMatchObject({ what: 'entry', reach: 'committed', label: 'no-op' });
    expect(cells[1]).toMatchObject({ label: 'x=1', persisted: true, isApplied: true });
    expect(cells[2]?.what).toBe('none');
  }
  expect(rows.filter(({ progress }) => progress === 'replicate')).toHaveLength(4);
});

test('the matrix shows which servers are cut off from the leader', () => {
  const leader = state.nodes.find(({ role }) => role === 'leader')!.id;
  const away = servers.find((id) => id !== leader)!;
  const network = {
    ...state.network,
    severed: apart(
      [away],
      servers.filter((id) => id !== away),
    ),
  };
  const { rows } = layoutMatrix({ ...state, network }, 14);
  expect(rows.filter(({ progress }) => progress === 'cut off').map(({ node }) => node.id)).toEqual([
    away,
  ]);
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
    point: undefined,
    mark: 'none' as const,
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
