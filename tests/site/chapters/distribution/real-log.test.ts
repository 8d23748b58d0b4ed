import { describe, expect, test, vi } from 'vitest';
import { describeAnyFile } from '../../../../engine/console/describe-any-file.ts';
import type { EngineEvent } from '../../../../engine/trace/events.ts';
import {
  A,
  ask,
  B,
  C,
  finishSync,
  forgetful,
  HOLDING,
  realLog,
  TWICE,
} from '../../../../src/chapters/distribution/real-log/scenario.ts';
import { planCue } from '../../../../src/kit/cue/cue.ts';
import type { Recorded } from '../../../../src/kit/engine.ts';
import { withLetters } from '../../../../src/kit/events/violation-text.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { bytesOf, NO_FILES, projectFiles } from '../../../../src/systems/disk/projection.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import type { RaftWorld } from '../../../../src/systems/raft/world.ts';
import { captionFor } from '../../../support/captions.ts';
import { sentencesOf } from './cluster-sentences.ts';

vi.stubGlobal('requestAnimationFrame', () => 1);

const lie: RaftAction = { do: 'disk', node: B, fault: 'lie' };
const crash = (survive: 'nothing' | 'everything'): RaftAction => ({
  do: 'crash',
  node: B,
  survive,
  forTicks: 60_000,
});
const restart: RaftAction = { do: 'restart', node: B, forTicks: 400_000 };

describe('the figures of the page on the real log', () => {
  test('B is held in the middle of the sync of its vote', () => {
    const before = resultOfRun(realLog, HOLDING).entries.filter(({ node }) => node === B);
    expect(before.at(-1)?.event).toMatchObject({ type: 'file.sync' });
    expect(before.some(({ event }) => event.type === 'raft.vote' && !event.pre)).toBe(true);
    expect(before.some(({ event }) => event.type === 'raft.persisted')).toBe(false);
  });

  test('the bytes in events match those on the simulated disk', () => {
    const { entries } = resultOfRun(realLog, realLog.script);
    let world: RaftWorld | undefined;
    run(
      {
        ...realLog,
        create: (context) => {
          world = realLog.create(context);
          return world;
        },
      },
      scriptOf(realLog),
    );
    for (const server of [A, B, C]) {
      const disk = world?.simulator.node(server).disk;
      const names = disk?.list().filter((name) => name.endsWith('.rft')) ?? [];
      const own = entries.filter(({ node }) => node === server) as Recorded<EngineEvent>[];
      const told = own
        .reduce(projectFiles, NO_FILES)
        .files.filter(({ named }) => named !== 'lost' && named !== 'deleted');
      expect(told.map(({ name }) => name).sort()).toEqual(names.sort());
      for (const file of told) {
        const real = disk?.open(file.name);
        const bytes = new Uint8Array(real?.size ?? 0);
        real?.read(0, bytes);
        expect(bytesOf(file)).toEqual(bytes);
        const { children = [] } = describeAnyFile(file.name, bytes);
        expect(children.at(-1)?.name).toBe('record');
      }
    }
  });

  test('the term and vote are durable before the vote is sent', () => {
    const events = resultOfRun(realLog, realLog.script)
      .entries.filter(({ node }) => node === B)
      .map(({ event }) => event);
    const granted = events.findIndex((event) => event.type === 'raft.vote' && !event.pre);
    const sent = events.findIndex((event, at) => at > granted && event.type === 'net.send');
    expect(events[sent]).toMatchObject({ name: 'vote-reply' });
    expect(events.slice(granted, sent)).toContainEqual(
      expect.objectContaining({ type: 'raft.persisted', term: 1, vote: A }),
    );
  });

  test('a lying disk is detected when its server restarts, and the run stops', () => {
    const lied = [lie, ...realLog.script];
    const { state, entries } = resultOfRun(realLog, lied);
    expect(state.violation?.invariant).toBe('what was persisted stays');
    const [first = -1, last = -1] = state.violation?.entries ?? [];
    expect(entries[first]).toMatchObject({ node: B });
    expect(entries[last]).toMatchObject({ node: B, event: { type: 'raft.start' } });
    expect(entries.at(-1)?.event.type).toBe('sim.violation');
    const more = resultOfRun(realLog, [...lied, { do: 'run', ticks: 400_000 }]);
    expect(more.entries).toHaveLength(entries.length);
    expect(resultOfRun(realLog, realLog.script).state.violation).toBeUndefined();
  });

  test('a disk that lies at the initial position loses the vote', () => {
    const whole = run(realLog, scriptOf(realLog));
    const cursor = realLog.poster?.(whole.entries) ?? 0;
    const actions = [
      ...actionsAt(whole, cursor, lie, realLog.shorten),
      { do: 'run', ticks: 400_000 },
      crash('nothing'),
      restart,
    ] as const;
    const { violation } = resultOfRun(realLog, actions).state;
    expect(violation?.invariant).toBe('what was persisted stays');
    expect(violation?.entries).toHaveLength(2);
  });

  test('a disk that starts to lie is reported', () => {
    const events = resultOfRun(realLog, [lie]).entries.map(({ event }) => event as EngineEvent);
    expect(events).toContainEqual({ type: 'node.disk', syncTicks: 0, stuck: false, lies: true });
    expect(resultOfRun(realLog, [lie]).state.nodes[1]?.diskLies).toBe(true);
    const well: RaftAction = { do: 'disk', node: B, fault: 'well' };
    expect(resultOfRun(realLog, [lie, well]).state.nodes[1]?.diskLies).toBe(false);
  });

  test('the same actions elect one leader per term on honest disks and two on lying disks', () => {
    const [honest, lying] = resultOfRun(forgetful, TWICE).state.sides;
    expect(honest.violation).toBeUndefined();
    expect(honest.terms.filter(({ leader }) => leader).map(({ term }) => term)).toEqual([1, 2]);
    expect(lying.violation?.invariant).toBe('election safety');
    expect(lying.nodes.filter(({ role }) => role === 'leader')).toMatchObject([
      { id: A, term: 1 },
      { id: C, term: 1 },
    ]);
  });
});

test('a violation names servers by letter', () => {
  expect(withLetters('server 1 and 3 became leader of term 1')).toBe(
    'servers A and C became leader of term 1',
  );
  expect(withLetters('restarted with term 0 and a vote for 0')).toBe(
    'restarted with term 0 and a vote for no server',
  );
});

describe('the narration', () => {
  test('of the suggested press follows the vote to the disk, and then to A', () => {
    expect(sentencesOf(realLog, ask)).toMatchInlineSnapshot(`
      [
        "When A’s request arrives, B votes for A. While that vote is volatile, B holds back its response.",
        "B syncs the vote, which is durable only once it is on the disk.",
        "Only now does B send the vote to A.",
        "B sends its vote only after storing it, so no crash can make B vote twice in term 1.",
      ]
    `);
  });

  test('of a crash at any moment tells what the restart then finds', () => {
    const whole = run(realLog, scriptOf(realLog));
    const { entries } = whole;
    const opening = realLog.poster?.(entries) ?? 0;
    const fates = new Set<string>();
    for (const { index, timeTicks } of entries.slice(opening, opening + 50)) {
      if (timeTicks === entries[index + 1]?.timeTicks) continue;
      const actions = actionsAt(whole, index + 1, crash('nothing'), realLog.shorten);
      const told = captionFor(realLog, { given: actions.slice(0, -1), play: actions.slice(-1) });
      const down = resultOfRun(realLog, actions).state.nodes[B - 1]!;
      const after = resultOfRun(realLog, [...actions, { ...restart, until: 'started' }]);
      const { vote, term, saved } = after.state.nodes[B - 1]!;
      const hasSent = after.entries.some(
        ({ node, event }) => node === B && event.type === 'net.send' && event.name === 'vote-reply',
      );
      expect(down.saved).toEqual({ vote, term, lastIndex: saved.lastIndex });
      expect(hasSent).toBe(vote === A);
      const fate = vote ? 'is on its disk' : down.vote ? 'vote is lost' : 'holds no vote';
      expect(told).toContain(fate);
      fates.add(fate);
    }
    expect(fates.size).toBe(3);
  });

  test('stops the step in which B sends its vote while the vote is in flight', () => {
    const cue = { of: realLog, given: HOLDING, play: finishSync, steps: 2, outcome: 'B' };
    const { entries } = resultOfRun(realLog, [...HOLDING, finishSync]);
    const { network } = entries
      .slice(0, planCue(cue).plan.cursor)
      .reduce(realLog.project, realLog.initial);
    expect(network.messages.findLast(({ from }) => from === B)).toMatchObject({
      name: 'vote-reply',
      fate: 'flying',
    });
  });

  test('tells that a stored vote survives a crash', () => {
    expect(sentencesOf(realLog, ask, crash('nothing')).at(-1)).toMatchInlineSnapshot(
      `"B’s vote for A is on its disk, so B can’t vote for another candidate in term 1."`,
    );
  });
});
