import { describe, expect, test } from 'vitest';
import {
  type MessagesAction,
  parseMessages,
} from '../../../../src/chapters/distribution/messages/actions.ts';
import { TIMEOUT_TICKS } from '../../../../src/chapters/distribution/messages/detector.ts';
import { JUMP, ONE_WAY } from '../../../../src/chapters/distribution/messages/facts.ts';
import {
  decodeHeartbeat,
  encodeHeartbeat,
} from '../../../../src/chapters/distribution/messages/heartbeat.ts';
import { onResume } from '../../../../src/chapters/distribution/messages/predictions.ts';
import {
  CRASH,
  messages,
  PAUSE,
  SLOW,
} from '../../../../src/chapters/distribution/messages/scenario.ts';
import { suspectsOf } from '../../../../src/chapters/distribution/messages/story.ts';
import { falseSuspicions } from '../../../../src/chapters/distribution/messages/sweeps.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { measureAt } from '../../../../src/kit/sweep/sweep.ts';
import { letterOf } from '../../../../src/kit/text/nodes.ts';
import { sentencesOf } from './cluster-sentences.ts';

/** Lists a run's suspicions in order, in the form "C suspects A". */
function suspicionsIn(actions: readonly MessagesAction[]): string[] {
  const { entries } = run(messages, { ...scriptOf(messages), actions });
  return entries.flatMap(({ event, node }) =>
    event.type === 'peer.suspect' ? [`${letterOf(node)} suspects ${letterOf(event.peer)}`] : [],
  );
}

const MS = 1000;
const history = (actions: readonly MessagesAction[]) => ({ ...scriptOf(messages), actions });
const quiet: MessagesAction = { do: 'run', ticks: 300 * MS };

describe('the bytes of a heartbeat', () => {
  const bytes = encodeHeartbeat({ sender: 3, number: 70_000 });

  test('round-trip', () => {
    expect(decodeHeartbeat(bytes)).toEqual({ sender: 3, number: 70_000 });
  });

  test('are rejected if any bit is flipped', () => {
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const other = bytes.slice();
      other[bit >> 3] = (other[bit >> 3] as number) ^ (1 << (bit & 7));
      expect(decodeHeartbeat(other)).toBeUndefined();
    }
    expect(decodeHeartbeat(bytes.subarray(1))).toBeUndefined();
  });
});

describe('the figure of three servers', () => {
  test('rewinds after any action', { tags: 'extended' }, () => {
    checkRewind(messages, history([quiet, SLOW]));
    checkRewind(messages, history([quiet, JUMP]));
    checkRewind(messages, history([quiet, ONE_WAY]));
    checkRewind(
      messages,
      history([
        quiet,
        { do: 'crash', node: 2, forTicks: 300 * MS },
        { do: 'timeout', timeoutTicks: 200 * MS, forTicks: 100 * MS },
        { do: 'restart', node: 2, forTicks: 300 * MS },
        { do: 'corrupt', message: 61, bit: 40, forTicks: 100 * MS },
        { do: 'delay', message: 66, ticks: 100 * MS, forTicks: 200 * MS },
      ]),
    );
  });

  test('no server is suspected without faults', () => {
    expect(suspicionsIn([{ do: 'run', ticks: 5000 * MS }])).toEqual([]);
  });

  test('a crash is noticed by both others, within the timeout of the last heartbeat', () => {
    const { state } = resultOfRun(messages, [quiet, { do: 'crash', node: 3, forTicks: 300 * MS }]);
    expect(state.suspicions.map(({ by, of, isFalse }) => [by, of, isFalse])).toEqual(
      expect.arrayContaining([
        [1, 3, false],
        [2, 3, false],
      ]),
    );
    for (const { silentTicks } of state.suspicions) expect(silentTicks).toBe(TIMEOUT_TICKS);
  });

  test('a paused server suspects the others when it resumes, then clears the suspicion', () => {
    const { state, entries } = resultOfRun(messages, messages.script);
    const { cursor } = onResume.see as { cursor: number };
    const shown = entries.slice(0, cursor).reduce(messages.project, messages.initial);
    expect(onResume.answer).toBe('both');
    expect(suspectsOf(shown, 3), 'the prediction shows both suspicions').toEqual([1, 2]);
    expect(suspectsOf(state, 3)).toEqual([]);
  });

  test('the slow server suspects the others', () => {
    expect(suspicionsIn([quiet, SLOW])[0]).toMatch(/^C suspects/);
  });

  test('a server whose clock jumps suspects all the others', () => {
    expect(suspicionsIn([quiet, JUMP])).toEqual(['A suspects B', 'A suspects C']);
  });

  test('a clock jump lengthens the silence that is drawn', () => {
    const { entries } = run(messages, history([quiet, JUMP]));
    const { index, timeTicks } = entries.findLast(({ event }) => event.type === 'peer.suspect')!;
    const shown = entries.slice(0, index + 1).reduce(messages.project, messages.initial);
    const { heardTicks } = shown.opinions.find(({ by, of }) => by === 1 && of === 3)!;
    expect(entries[index]?.event).toMatchObject({ peer: 3, silentTicks: timeTicks - heardTicks! });
  });

  test('servers disagree when a link is cut in one direction', () => {
    expect(suspicionsIn([quiet, ONE_WAY])).toEqual(['A suspects C']);
  });

  test('a heartbeat with a flipped bit is ignored', () => {
    const { entries } = run(messages, history([{ do: 'run', ticks: 240 * MS }]));
    const sent = entries.findLastIndex(({ event }) => event.type === 'net.send');
    const event = entries[sent]?.event;
    if (event?.type !== 'net.send') throw new Error('nothing was sent');
    const corrupt = { do: 'corrupt', message: event.message, bit: 3, forTicks: 40 * MS } as const;
    const cut = { do: 'run', ticks: 240 * MS, events: sent + 1 - 3 } as const;
    const found = run(messages, history([cut, corrupt])).entries;
    expect(found.some((entry) => entry.event.type === 'heartbeat.refused')).toBe(true);
  });

  test('a link accepts only actions that the buttons offer', () => {
    expect(parseMessages({ do: 'timeout', timeoutTicks: 5 })).toEqual({
      do: 'timeout',
      timeoutTicks: 5,
    });
    for (const bad of [
      { do: 'timeout', timeoutTicks: 1e9 },
      { do: 'timeout', timeoutTicks: 5, forTicks: -1 },
      { do: 'trial', crashes: 1000 },
      { do: 'command', node: 1, command: {} },
      { do: 'disk', node: 1, fault: 'full' },
      null,
      'run',
    ])
      expect(parseMessages(bad)).toBeUndefined();
  });
});

describe('the sweeps', () => {
  const lossless = (timeoutMs: number) =>
    measureAt(falseSuspicions, { timeoutTicks: timeoutMs * MS, lossPpm: 0 });

  test('a longer timeout delays crash detection by the same amount', () => {
    const [short, long] = [lossless(120), lossless(300)];
    expect((long['usual'] ?? 0) - (short['usual'] ?? 0)).toBe(180 * MS);
    expect(short['longest']).toBeLessThanOrEqual(120 * MS + 30 * MS);
  });

  test('message loss causes false suspicions, and a longer timeout removes them', () => {
    const at = (timeoutMs: number) =>
      measureAt(falseSuspicions, { timeoutTicks: timeoutMs * MS, lossPpm: 100_000 })['false'] ?? 0;
    expect(at(60)).toBeGreaterThan(at(120));
    expect(at(120)).toBeGreaterThan(at(300));
    expect(lossless(120)['false']).toBe(0);
  });
});

describe('the narration', () => {
  test('of a crash during a pause says that the peers see no change', () => {
    expect(sentencesOf(messages, PAUSE, CRASH)[0]).toMatchInlineSnapshot(
      `"C crashes, but its peers see no change, because it was already silent."`,
    );
  });

  test('of the suggested press ends on the false suspicion', () => {
    expect(
      sentencesOf(messages, { do: 'pause', node: 3, forTicks: 300 * MS }),
    ).toMatchInlineSnapshot(`
      [
        "C is paused, so its heartbeats stop and its peers hear only silence.",
        "B has processed no heartbeat from C for 120 ms, so its timeout expires and it suspects a crash.",
        "A and B suspect that C has crashed, but it is only paused. Missing heartbeats don’t reveal their cause.",
      ]
    `);
  });
});
