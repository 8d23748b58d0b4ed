import { beforeAll, describe, expect, test, vi } from 'vitest';
import { SOLUTION } from '../../../../src/chapters/distribution/ranges/check.ts';
import {
  BUSY_MOVE,
  MOVE,
  MOVED_BY_MODULO,
  READ,
} from '../../../../src/chapters/distribution/ranges/facts.ts';
import { KEYS, rangeOf } from '../../../../src/chapters/distribution/ranges/keys.ts';
import { ownerOf } from '../../../../src/chapters/distribution/ranges/projection.ts';
import { ranges, unchecked } from '../../../../src/chapters/distribution/ranges/scenario.ts';
import type { RangesAction } from '../../../../src/chapters/distribution/ranges/world.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { Player, type PlayerOf } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';

const resultOf = (...actions: RangesAction[]) =>
  resultOfRun(ranges, [...ranges.script, ...actions]);

beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
});

test('rewinds', () => {
  checkRewind(ranges, { ...scriptOf(ranges), actions: [...ranges.script, BUSY_MOVE] });
  checkRewind(unchecked, { ...scriptOf(unchecked), actions: SOLUTION });
});

test.for([
  ['eel', [12], 5],
  ['zz', [13], null],
  ['ant', [11, undefined, 12], 1],
  ['a b', [11, undefined, 12], null],
] as const)('a read of %s finds the server of its range', ([key, nodes, value]) => {
  const { state } = resultOf(MOVE, { do: 'read', key });
  expect(state.requests.map(({ node }) => node)).toEqual(nodes);
  expect(state.read).toMatchObject({ value, isOld: false });
});

test('the suggested move applies to the range of the key that was read', () => {
  const [move] = ranges.buttons(resultOf({ do: 'read', key: 'hen' }).state);
  expect(move?.action).toMatchObject({ do: 'move', key: 'hen', to: 11 });
});

describe('a move under traffic', () => {
  /** Checks what is drawn and said against the servers' stores and the requests that were sent. */
  function expectTruth(player: PlayerOf<typeof ranges>) {
    expect(player.run.error).toBeUndefined();
    for (const action of player.run.spans.keys())
      for (const step of player.stepsOf(action)) {
        const state = player.stateAt(step.end);
        const { key, read, requests, joining, stores } = state;
        const text = captionText(step.caption);
        expect(text.length, text).toBeLessThanOrEqual(140);
        if (joining) {
          const owner = ownerOf(state, joining.key);
          expect(stores[joining.node]?.[joining.key]).toBe(stores[owner]?.[joining.key]);
        }
        if (!read || step.code === 'nothing') continue;
        const asked = player.entries.findLast(
          ({ event, index }) => event.type === 'client.begin' && index < step.end,
        )!;
        expect(requests[0]?.node).toBe(
          player.stateAt(asked.index).cached[rangeOf(key)] || undefined,
        );
        expect(read).toMatchObject({ value: stores[ownerOf(state)]?.[key], isOld: false });
        expect(text).toContain(`S${requests.at(-1)!.node! - 10} returns ${read.value}`);
        expect(/extra request|former owner/.test(text)).toBe(requests[0]?.response === 'moved');
      }
  }

  const LENGTH = resultOf(BUSY_MOVE).entries.length - resultOf().entries.length;

  function interruptEverywhere(action: RangesAction): void {
    for (let events = 1; events <= LENGTH; events++) {
      const player = new Player(ranges);
      player.act(BUSY_MOVE);
      player.seek(player.openedAt + events);
      const wasJoining = player.state.joining !== undefined;
      player.act(action);
      player.seek(player.length);
      expect(player.state.joining !== undefined).toBe(wasJoining && action.do !== 'move');
      if (player.state.joining) player.act(player.buttons[0]!.action);
      player.seek(player.length);
      expect(player.state.joining).toBeUndefined();
      expectTruth(player);
    }
  }

  test('can be interrupted by a read at every moment', { tags: 'extended' }, () => {
    interruptEverywhere({ do: 'read', key: 'bee' });
  });

  test.for<RangesAction>([
    READ,
    { do: 'read', key: 'hen' },
    { do: 'write', key: 'cod' },
    { do: 'write', key: 'eel' },
    { ...BUSY_MOVE, to: 13 },
    { do: 'move', key: 'hen', to: 11, hasTraffic: true },
  ])('can be interrupted by %j at every moment', { tags: 'extended' }, interruptEverywhere);

  test('stays true in random orders of presses', { tags: 'extended' }, () => {
    const random = new Random(1);
    for (let round = 0; round < 25; round++) {
      const actions = Array.from({ length: 12 }, (): RangesAction => {
        const key = random.pick(KEYS.slice(0, 5));
        const move = {
          do: 'move' as const,
          key,
          to: random.between(11, 13),
          hasTraffic: true,
          events: random.between(1, 16),
        };
        return random.pick<RangesAction>([{ do: 'read', key }, { do: 'write', key }, move, move]);
      });
      const player = new Player(ranges);
      player.actInstead([...ranges.script, ...actions]);
      expectTruth(player);
      checkRewind(ranges, player.run.history);
    }
  });

  test('switches by itself if the reader keeps reading', () => {
    const player = new Player(ranges);
    const reads = Array.from({ length: 50 }, () => READ);
    player.actInstead([...ranges.script, { ...BUSY_MOVE, events: 1 }, ...reads]);
    expect(player.stateAt(player.length).owners).toEqual([12, 12, 13]);
    expectTruth(player);
  });

  test('ends with a redirected read of the write that both servers received', () => {
    const { state } = resultOf(BUSY_MOVE);
    expect(state.requests).toEqual([
      { node: 11, response: 'moved' },
      { response: 'value' },
      { node: 12, response: 'value' },
    ]);
    expect([state.stores[11]?.['cod'], state.stores[12]?.['cod']]).toEqual([11, 11]);
    expect(resultOf(BUSY_MOVE, READ).state.requests).toHaveLength(1);
  });
});

test('a client reads a stale value only if servers don’t check range ownership', () => {
  expect(resultOfRun(unchecked, SOLUTION).state.read).toMatchObject({ value: 11, isOld: true });
  expect(resultOfRun(ranges, SOLUTION).state.read).toMatchObject({ value: 12, isOld: false });
});

test('modulo hashing moves most keys when a server is added', () => {
  expect(MOVED_BY_MODULO).toBeGreaterThan(70);
});

test.each([{}, { do: 'move' }, { do: 'move', to: 99 }, { do: 'put' }])('refuses %j', (given) => {
  expect(ranges.parse(given)).toBeUndefined();
});
