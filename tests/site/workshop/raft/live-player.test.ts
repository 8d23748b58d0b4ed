// Tests the page's side of the live Raft cluster, with the worker's session in the same thread.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LivePlayer } from '../../../../src/kit/play/live-player.svelte.ts';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { loadProgram } from '../../../../src/tools/runner/program.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { connect } from '../../../../src/workshop/raft/live/run/connection.ts';
import { posterOf } from '../../../../src/workshop/raft/live/run/poster.ts';
import { RaftSource } from '../../../../src/workshop/raft/live/run/raft-source.svelte.ts';
import { type Command, Session } from '../../../../src/workshop/raft/live/run/session.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const poster = posterOf((await programOf(raftSolutionOf(11), 'start')) as Program, 3);

beforeEach(() => void vi.stubGlobal('requestAnimationFrame', () => 1));
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function playerOf(code: string): LivePlayer<RaftSource> {
  const load = (text: string) =>
    loadProgram(`data:text/javascript,${encodeURIComponent(text)}`, 'start');
  const source = new RaftSource(
    poster,
    async () => code,
    () => {
      const session = new Session(load);
      const send = async (command: Command) => structuredClone(await session.respond(command));
      return { send, close: () => {} };
    },
  );
  return new LivePlayer(source);
}

const names = ({ source }: LivePlayer): string[] => source.actions.map(({ name }) => name);

test('the run opens at the moment of the poster', async () => {
  const player = playerOf(raftSolutionOf(11));
  await player.settle();
  expect(player.source.phase).toBe('ready');
  expect(player.frame).toEqual({ atTicks: poster.atTicks, view: poster.view });
});

test('an action on the poster starts the run, and an action after a rewind replaces it', async () => {
  const player = playerOf(raftSolutionOf(11));
  await player.act({ do: 'kill' });
  player.source.moveTo(3_000_000);
  await player.settle();
  expect(names(player)).toEqual([`S${poster.view.leader} killed`]);

  const frames = player.samples;
  player.seek(20);
  await player.settle();
  expect(player.frame.atTicks).toBe(frames[20]?.atTicks);
  expect(player.frame.view.servers).toEqual(frames[20]?.view.servers);
  expect(player.samples).toEqual(frames);

  player.seek(15);
  await player.act({ do: 'isolate', node: 1 });
  await player.settle();
  expect(names(player)).toEqual(['S1 isolated']);
  expect(player.samples).toEqual(frames.slice(0, 16));
});

test('a violation is explained, and a rewind reopens the run', { tags: 'extended' }, async () => {
  const player = playerOf(raftSolutionOf(8));
  for (const node of [1, 2, 3]) await player.act({ do: 'crash', node });
  await player.act({ do: 'repair' });
  player.source.moveTo(4_000_000);
  await player.settle();
  expect(player.playing).toBe(false);
  await player.settle();
  expect(player.source.ending?.replay?.property).toMatch(/safety/);

  player.seek(30);
  await player.act({ do: 'kill' });
  player.source.moveTo(4_000_000);
  await player.settle();
  expect(player.source.ending).toBeUndefined();
  expect(player.frame.atTicks).toBe(4_000_000);
});

test('a reset discards the responses of the previous run', async () => {
  const player = playerOf(raftSolutionOf(11));
  void player.act({ do: 'kill' });
  player.open(poster);
  await player.settle();
  expect(names(player)).toEqual([]);
  expect(player.frame.view).toEqual(poster.view);
});

test('a syntax error ends the run with its line', async () => {
  const player = playerOf('\nexport function start( {');
  player.play();
  await player.settle();
  expect(player.source.ending).toMatchObject({ line: 2 });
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
