import { describe, expect, test } from 'vitest';
import { lostCommand } from '../../../../src/chapters/distribution/replication/check.ts';
import {
  A_CRASHES,
  A_STAYS,
  DIVERGED,
  figureEight,
  HEAL,
  keepOne,
  logRepair,
  ON_A_MAJORITY,
  replication,
} from '../../../../src/chapters/distribution/replication/scenario.ts';
import {
  buttonsOf,
  copyOn,
  latestWrite,
  put,
  serverButtons,
} from '../../../../src/chapters/distribution/replication/story.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { cutOffRows } from '../../../../src/systems/raft/draw/logs/layout.ts';
import { contentsOf } from '../../../../src/systems/raft/entries.ts';
import { confirmedBy } from '../../../../src/systems/raft/scene.ts';
import { captionFor } from '../../../support/captions.ts';
import { played } from '../button-histories.ts';
import { FRAME_MS, framesOf } from '../frames.ts';
import { sentencesOf } from './cluster-sentences.ts';

/** Terms of each server's log, and its commit index, after so many stages of figure 8. */
function logsAfter(actions: readonly RaftAction[]) {
  const { state, error } = resultOfRun(figureEight, actions);
  expect(error).toBeUndefined();
  return state.nodes.map(({ log }) => ({
    terms: log.entries.map(({ term }) => term).join(' '),
    commitIndex: log.commitIndex,
  }));
}
const LOST = [...ON_A_MAJORITY, A_CRASHES];
const termsAfter = (stages: number) =>
  logsAfter(LOST.slice(0, stages + 1)).map(({ terms }) => terms);

describe('the figures of the page on replication', () => {
  test('figure 8 of the paper, stage by stage', () => {
    expect(termsAfter(1)).toEqual(['1 1', '1 1', '1', '1', '1']);
    expect(termsAfter(2)).toEqual(['1 1 3', '1 1 3', '1 1', '1', '1 2']);
    expect(termsAfter(3)).toEqual(['1 1 3', '1 2 4', '1 2 4', '1 2 4', '1 2 4']);
  });

  test('in (c) the entry is on a majority, as A knows, but is not committed', () => {
    const [a] = resultOfRun(figureEight, ON_A_MAJORITY).state.nodes;
    expect(confirmedBy(a!, 2)).toEqual([1, 2, 3]);
    for (const { commitIndex } of logsAfter(ON_A_MAJORITY)) expect(commitIndex).toBeLessThan(2);
  });

  test('in (e) it is committed along with one of the leader’s own term', () => {
    const [a, b, c] = logsAfter([...ON_A_MAJORITY, A_STAYS]);
    for (const log of [a, b, c]) {
      expect(log?.terms.startsWith('1 1 3')).toBe(true);
      expect(log?.commitIndex).toBeGreaterThanOrEqual(3);
    }
  });

  test('a write that waits behind another runs until its own response', () => {
    const actions = [...replication.script.slice(0, -1), { ...put('1'), events: 5 }, put('2')];
    const { operations } = resultOfRun(replication, actions).state;
    expect(operations.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
  });

  test('an unknown stage does nothing', () => {
    const actions: RaftAction[] = [{ do: 'stage', stage: 'no such' }];
    expect(resultOfRun(figureEight, actions).error).toBeUndefined();
  });

  test('the two sides of the partition hold different writes until it heals', () => {
    const labels = (actions: readonly RaftAction[]) => {
      const { state } = resultOfRun(logRepair, actions);
      return state.nodes.map(({ log }) =>
        log.entries
          .map((entry) => contentsOf(state, entry))
          .map((one) => (typeof one === 'string' ? one : `${one.key}=${one.value}`))
          .join(' '),
      );
    };
    const [old, fresh] = ['no-op x=old', 'no-op no-op x=new'];
    expect(labels(DIVERGED)).toEqual([old, old, fresh, fresh, fresh]);
    expect(labels([...DIVERGED, HEAL])).toEqual(Array(5).fill(fresh));
  });

  test('the old leader and its follower are drawn as cut off together', () => {
    const { state } = resultOfRun(logRepair, DIVERGED);
    expect(cutOffRows(state)).toMatchObject([{ first: 0, last: 1 }]);
  });

  test('figure 8 loses a command', () => {
    expect(lostCommand(resultOfRun(figureEight, LOST).entries)).toBeDefined();
  });
});

describe('the narration', () => {
  /** Returns the sentences that Step shows for an exercise's last action, which include the details. */
  const stepsAfter = (...actions: RaftAction[]) =>
    played(keepOne, [...keepOne.script, ...actions])
      .steps()
      .filter(({ action }) => action === actions.length)
      .map(({ caption }) => captionText(caption));

  test('of the suggested press stops when a majority has the write', () => {
    expect(sentencesOf(replication, put('1'))).toMatchInlineSnapshot(`
      [
        "The client sends x = 1 to the leader, C, which appends it to its log.",
        "C sends the entry to its followers. Each one confirms it only when it is on disk.",
        "C, A and B have the entry on disk. That is a majority, so the write is committed.",
        "The client gets its acknowledgment without waiting for D and E. With 3 copies on disk, the write survives losing any two disks.",
      ]
    `);
  });

  test('explains why a minority gets no acknowledgment', () => {
    expect(
      sentencesOf<RaftAction>(
        replication,
        ...[5, 4, 2].map((node) => ({ do: 'crash', node }) as const),
        put('1'),
      ).at(-1),
    ).toMatchInlineSnapshot(
      `"x = 1 is on 2 disks and needs 3, so the client gets no acknowledgment yet."`,
    );
  });

  test('attributes an election to the leadership transfer that started it', () => {
    const stuck: RaftAction = { do: 'disk', node: 3, fault: 'stuck', forTicks: 1_000 };
    const run = (ticks: number): RaftAction => ({ do: 'run', ticks });
    // The last action ends before the election does, so no weightier event displaces its start.
    expect(stepsAfter(stuck, put('1'), run(400_000), run(50_000))).toMatchInlineSnapshot(`
      [
        "C transfers leadership to D.",
        "C can’t write to its disk, so it steps down as leader.",
        "D was chosen by the leader as its successor, so D asks for votes in term 2 at once.",
        "D wins a majority and becomes leader in term 2.",
        "D is the leader in term 2 and can reach 4 of the 5 voters, so it can commit writes.",
      ]
    `);
  });

  test('of an exercise names the cause, the key events and the result', () => {
    expect(stepsAfter({ do: 'isolate', node: 3, forTicks: 400_000 })).toMatchInlineSnapshot(`
      [
        "A partition separates C from A, B, D and E.",
        "D’s election timer has expired, so D asks for votes in term 2.",
        "D wins a majority and becomes leader in term 2.",
        "C has lost contact with a majority, so it steps down as leader.",
        "D is the leader in term 2 and can reach 4 of the 5 voters, so it can commit writes.",
      ]
    `);
  });
});

describe('the menu of a server', () => {
  /** Chooses the first action of each server's menu, and then puts a value. */
  function putAfter(...nodes: number[]): string | undefined {
    const actions = replication.script.slice(0, replication.setupCount);
    const state = () => resultOfRun(replication, actions).state;
    for (const node of nodes) actions.push(serverButtons(state(), node)[0]!.action);
    return captionFor(replication, { given: actions, play: [buttonsOf(state())[0]!.action] });
  }

  test('without a fast follower, a write waits for a slow disk', () => {
    expect(putAfter()).toContain('without waiting for D and E');
    expect(putAfter(1)).toContain('waited for a slow disk');
    expect(putAfter(1, 1)).toContain('without waiting for D and E');
  });

  test.for([6, 12, 18, 24])(
    'a write that loses its leader after %i events is answered',
    (events) => {
      const given = [
        ...replication.script.slice(0, replication.setupCount),
        { ...put('1'), events },
      ];
      const { action } = serverButtons(resultOfRun(replication, given).state, 3)[0]!;
      const { state } = resultOfRun(replication, [...given, action]);
      expect(state.operations.map(({ outcome }) => outcome)).toEqual(['ok']);
    },
  );

  test.for([0, 6, 12, 18, 24])('a failover after %i events plays within 15 seconds', (events) => {
    const frames = framesOf(replication, (player) => {
      if (events > 0) player.actInstead([put('1')]);
      player.seek(player.run.spans.at(-1)!.first + events);
      player.act(serverButtons(player.state, 3)[0]!.action);
    });
    expect(frames.length * FRAME_MS).toBeLessThan(15_000);
  });

  test.for([[3], [1, 3], [3, 3]])('the client finds the new leader after a crash: %j', (nodes) => {
    expect(putAfter(...nodes)).toMatch(/had to retry.*acknowledges the write/);
  });
});

describe('a crash during a write', () => {
  const ready = replication.script.slice(0, replication.setupCount);
  const eventsOf = (actions: readonly RaftAction[]) => resultOfRun(replication, actions).entries;
  const write = eventsOf(replication.script).slice(eventsOf(ready).length);
  /** An action ends only between two steps of the simulator, so these are all of its moments. */
  const moments = [...write.keys()]
    .filter((at) => write[at]!.timeTicks !== write[at + 1]?.timeTicks)
    .map((at) => at + 1)
    .slice(0, -1);

  test('an acknowledged write keeps its majority while the leader is replaced', () => {
    const given = [...ready, put('1')];
    const { action } = serverButtons(resultOfRun(replication, given).state, 3)[0]!;
    for (const events of [1, 20, 40, undefined]) {
      const crash = { ...action, events } as RaftAction;
      const { state } = resultOfRun(replication, [...given, crash]);
      expect(latestWrite(state)!.confirmed.length, `after ${events}`).toBeGreaterThanOrEqual(3);
    }
  });

  test.for([1, 2, 3, 4, 5])(
    'of server %i is drawn and told as it happens',
    { tags: 'extended' },
    (node) => {
      for (const events of moments) {
        const given = [...ready, { ...put('1'), events }];
        const { action } = serverButtons(resultOfRun(replication, given).state, node)[0]!;
        const { state } = resultOfRun(replication, [...given, action]);
        const restart: RaftAction = { do: 'restart', node, until: 'started', forTicks: 200_000 };
        const { log } = resultOfRun(replication, [...given, action, restart]).state.nodes[
          node - 1
        ]!;
        expect(copyOn(state.nodes[node - 1]!, latestWrite(state)), `after ${events} events`).toBe(
          log.entries.some(({ kind }) => kind === 'command') ? 'durable' : 'none',
        );

        const { outcome, attempts } = state.operations[0]!;
        const sentences = sentencesOf(replication, given.at(-1)!, action);
        const result = sentences.at(-1)!;
        expect(outcome).toBe('ok');
        expect(/had to retry.*election/.test(result)).toBe(attempts.length > 1);
        expect(/becomes leader/.test(sentences.join())).toBe(attempts.length > 1);
        expect(/sends its request/.test(sentences.join())).toBe(attempts.length > 1);
        expect(result.includes('only once')).toBe(state.commands.some((one) => one.duplicate));
        if (node > 2) expect(result).not.toContain('slow disk');
      }
    },
  );
});
