import { describe, expect, test } from 'vitest';
import { PHASES } from '../../../../src/chapters/operation/one-put/events.ts';
import { DISK_BYTES, WAITS } from '../../../../src/chapters/operation/one-put/facts.ts';
import { isLive } from '../../../../src/chapters/operation/one-put/projection.ts';
import { onePut, SEND, SETTLE } from '../../../../src/chapters/operation/one-put/scenario.ts';
import { type Fault, PutWorld } from '../../../../src/chapters/operation/one-put/world.ts';
import { observeSystems } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { useFrames, watch } from '../../kit/play/played.ts';

describe('one put', () => {
  test.each(['crab', 'a', 'other', '00000'])('%s passes through all components in order', (key) => {
    const { state } = resultOfRun(onePut, [{ do: 'send', key }, SETTLE]);
    const began = PHASES.map((phase) => state.began[phase] ?? -1);
    expect(began).toEqual(began.toSorted((a, b) => a - b));
    expect(began[0]).toBe(0);
    expect(state.began.done).toBeLessThan(10_000);
    expect(state.copies.filter(isLive).map(({ status }) => status)).toEqual(
      Array(6).fill('durable'),
    );
    expect(state.copies).toHaveLength(12);
  });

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
    expect(resultOfRun(onePut, [SETTLE]).entries).toEqual(resultOfRun(onePut, []).entries);
    const { entries } = resultOfRun(onePut, [SEND, SETTLE]);
    expect(resultOfRun(onePut, [SEND, SETTLE, SETTLE]).entries).toEqual(entries);
  });

  test.each(['a', 'zebra'])('the recorded forecasts are those that %s would get', (key) => {
    const computing: typeof onePut = { ...onePut, create: (context) => new PutWorld(context) };
    const actions = [{ do: 'send', key }] as const;
    expect(resultOfRun(computing, actions).entries).toEqual(resultOfRun(onePut, actions).entries);
  });

  test('the console sees the figure’s cluster, and none of the forecast’s copies', () => {
    const kinds: string[] = [];
    const actions = [
      { do: 'send', key: 'seen', events: 8 },
      { do: 'crash', node: 1, afterTicks: 0 },
    ] as const;
    observeSystems(
      (kind) => kinds.push(kind),
      () => resultOfRun(onePut, actions),
    );
    expect(kinds.filter((kind) => kind === 'cluster')).toHaveLength(1);
  });
});

describe('a fault during the put', () => {
  useFrames();

  /** Returns the state in each tenth of a second after a fault that strikes as the put is copied. */
  function statesAfter(fault: Fault) {
    const player = new Player(onePut);
    player.restInside(player.stepsOf(0)[1]!, 0.5);
    player.act(fault);
    const states = [];
    while (player.isMoving) {
      watch(player, 100);
      states.push(player.state);
    }
    return states;
  }

  test('each message is visible, although the timeouts are 200 times as long', () => {
    const states = statesAfter({ do: 'crash', node: 1, afterTicks: 100 });
    const cargos = states.flatMap(({ flights }) => flights.map(({ cargo }) => cargo));
    for (const cargo of ['vote?', 'yes', 'request', 'OK', 'read', 'value'])
      expect(cargos.filter((one) => one === cargo).length, cargo).toBeGreaterThanOrEqual(3);
  });

  test('all machines lose power in the same frame', () => {
    expect(statesAfter({ do: 'blackout', isLucky: false, afterTicks: 100 })[0]!.down).toHaveLength(
      7,
    );
  });
});
