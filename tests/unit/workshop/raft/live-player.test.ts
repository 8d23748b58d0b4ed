// Tests the page's side of the live Raft cluster, with the worker's session in the same thread.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Program } from '../../../../src/kit/runner/harness.ts';
import { loadProgram } from '../../../../src/kit/runner/program.ts';
import { programOf } from '../../../../src/kit/runner/program-in-node.ts';
import { connect } from '../../../../src/workshop/raft/live/run/connection.ts';
import { posterOf } from '../../../../src/workshop/raft/live/run/poster.ts';
import { RaftPlayer } from '../../../../src/workshop/raft/live/run/raft-player.svelte.ts';
import { type Command, Session } from '../../../../src/workshop/raft/live/run/session.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const poster = posterOf((await programOf(raftSolutionOf(11), 'start')) as Program, 3);

beforeEach(() => void vi.stubGlobal('requestAnimationFrame', () => 1));
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function playerOf(code: string): RaftPlayer {
  const load = (text: string) =>
    loadProgram(`data:text/javascript,${encodeURIComponent(text)}`, 'start');
  return new RaftPlayer(
    poster,
    async () => code,
    () => {
      const session = new Session(load);
      const send = async (command: Command) => structuredClone(await session.respond(command));
      return { send, close: () => {} };
    },
  );
}

const names = ({ marks }: RaftPlayer): string[] => marks.map(({ name }) => name);

test('the run opens at the moment of the poster', async () => {
  const player = playerOf(raftSolutionOf(11));
  await player.settle();
  expect(player.phase).toBe('ready');
  expect(player.frame).toEqual({ atTicks: poster.atTicks, view: poster.view });
});

test('an action on the poster starts the run, and an action after a rewind replaces it', async () => {
  const player = playerOf(raftSolutionOf(11));
  player.act({ do: 'kill' });
  player.seek(3_000);
  await player.settle();
  expect(names(player)).toEqual([`S${poster.view.leader} killed`]);

  const { frames } = player.timeline;
  player.scrub(20);
  await player.settle();
  expect(player.frame.atTicks).toBe(frames[20]?.atTicks);
  expect(player.frame.view.servers).toEqual(frames[20]?.view.servers);
  expect(player.timeline.frames).toEqual(frames);

  player.scrub(15);
  player.act({ do: 'isolate', node: 1 });
  await player.settle();
  expect(names(player)).toEqual(['S1 isolated']);
  expect(player.timeline.frames).toEqual(frames.slice(0, 16));
});

test('a violation is explained, and a rewind reopens the run', async () => {
  const player = playerOf(raftSolutionOf(8));
  for (const node of [1, 2, 3]) player.act({ do: 'crash', node });
  player.act({ do: 'repair' });
  player.seek(4_000);
  await player.settle();
  expect(player.playing).toBe(false);
  await player.settle();
  expect(player.ending?.replay?.property).toMatch(/safety/);

  player.scrub(30);
  player.act({ do: 'kill' });
  player.seek(4_000);
  await player.settle();
  expect(player.ending).toBeUndefined();
  expect(player.frame.atTicks).toBe(4_000_000);
});

test('a reset discards the responses of the previous run', async () => {
  const player = playerOf(raftSolutionOf(11));
  player.act({ do: 'kill' });
  player.reset(poster);
  await player.settle();
  expect(names(player)).toEqual([]);
  expect(player.frame.view).toEqual(poster.view);
});

test('a syntax error ends the run with its line', async () => {
  const player = playerOf('\nexport function start( {');
  player.play();
  await player.settle();
  expect(player.ending).toMatchObject({ line: 2 });
  expect(player.playing).toBe(false);
});

test('the watchdog terminates a worker that does not respond', async () => {
  vi.useFakeTimers();
  const terminate = vi.fn();
  vi.stubGlobal(
    'Worker',
    class {
      terminate = terminate;
      set onmessage(listener: ((event: object) => void) | null) {
        setTimeout(() => listener?.({ data: { kind: 'ready' } }));
      }
      postMessage(): void {}
    },
  );
  const response = connect().send({ do: 'seek', toMs: 1 });
  vi.runAllTimers();
  expect(await response).toMatchObject({ message: expect.stringContaining('did not respond') });
  expect(terminate).toHaveBeenCalledOnce();
});
