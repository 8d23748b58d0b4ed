// A step's last frame shows what its sentence describes, and messages can be followed.

import { expect, test } from 'vitest';
import {
  ACCOUNTS,
  balanceOn,
  commitVersion,
} from '../../../../src/chapters/distribution/commit/bank.ts';
import { crashTransfer } from '../../../../src/chapters/distribution/commit/crash-scenario.ts';
import {
  configure,
  membership,
} from '../../../../src/chapters/distribution/membership/scenario.ts';
import { messages } from '../../../../src/chapters/distribution/messages/scenario.ts';
import {
  crash,
  HOLDING,
  realLog,
  restart,
} from '../../../../src/chapters/distribution/real-log/scenario.ts';
import { heldBy, voterIn } from '../../../../src/chapters/distribution/real-log/story.ts';
import {
  failover,
  RUN,
  reload,
} from '../../../../src/chapters/distribution/replica-lag/scenario.ts';
import { ANN } from '../../../../src/chapters/distribution/replica-lag/trial.ts';
import { heal, snapshots } from '../../../../src/chapters/distribution/snapshots/scenario.ts';
import type { AnyPlayer } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction } from '../../../../src/kit/play/scenario.ts';
import type { MessageView } from '../../../../src/systems/raft/projection/network.ts';
import type { RaftState } from '../../../../src/systems/raft/projection/state.ts';
import { FRAME_MS, type Frame, framesOf, stateUnder } from '../frames.ts';

const VISIBLE_MS_MIN = 500;

const act =
  <A extends AnyAction>(action: A) =>
  (player: AnyPlayer) =>
    player.act(action);

/** Returns the state at the end of a step. Steps count from 1, without details. */
const stateAfter = <S>(frames: readonly Frame<S>[], step: number): S =>
  frames.findLast((one) => one.step === step)!.state;

const inFlight = ({ network }: Pick<RaftState, 'network'>, name: string): MessageView[] =>
  network.messages.filter((one) => one.fate === 'flying' && one.name === name);

/** Returns the shortest time for which a message of this type is drawn, from send to arrival. */
function shortestFlightMs(frames: readonly Frame<RaftState>[], name: string): number {
  const seen = frames.flatMap(({ state }) => inFlight(state, name));
  const ids = new Set(seen.map(({ id }) => id));
  expect(ids.size).toBeGreaterThan(0);
  return FRAME_MS * Math.min(...[...ids].map((id) => seen.filter((one) => one.id === id).length));
}

test('distribution/commit: the leader, the commit and the balances are drawn by the end of their steps', {
  tags: 'extended',
}, () => {
  const frames = framesOf(crashTransfer, (player) => player.actInstead([{ do: 'interrupt' }]));
  const { database } = stateAfter(frames, 4);
  expect(balanceOn(database, 11, ACCOUNTS[0].key)).toBe(70);
  expect(commitVersion(stateAfter(frames, 3).database)).toBeDefined();
  expect(frames[0]?.sentence).toMatchInlineSnapshot(
    `"The client sends both new balances to the leader, A."`,
  );
});

test('distribution/replica-lag: the record and the value are drawn by the end of their steps', {
  tags: 'extended',
}, () => {
  expect(stateUnder(framesOf(reload, act(RUN)), 2).logs[1]).toEqual(['Oslo', 'Rome']);
  expect(stateAfter(framesOf(failover, act(RUN)), 3).calls[ANN]?.response).toMatchObject({
    value: 'Rome',
  });
});

test('distribution/messages: C is paused as soon as it is said to be', () => {
  const frames = framesOf(messages, (player) => player.act(player.buttons[0]!.action));
  expect(stateUnder(frames, 1).cluster.nodes[2]?.machine).toBe('paused');
});

test('distribution/real-log: a restarted server doesn’t hold the vote that it lost', () => {
  const frames = framesOf(
    realLog,
    (player) => player.actInstead([...HOLDING, crash]),
    act(restart),
  );
  expect(heldBy(voterIn(stateUnder(frames, 1)))).toBeUndefined();
  expect(voterIn(stateUnder(frames, 2)).saved.vote).toBe(0);
});

test('distribution/snapshots: the chunks and the later entries can be followed', () => {
  const frames = framesOf(snapshots, act(heal));
  expect(shortestFlightMs(frames, 'append')).toBeGreaterThan(VISIBLE_MS_MIN);
  expect(shortestFlightMs(frames, 'snapshot')).toBeGreaterThan(VISIBLE_MS_MIN);
});

test('distribution/membership: both configuration entries can be followed', () => {
  const frames = framesOf(membership, act(configure({ voters: [1, 2, 3, 4, 5] })));
  expect(shortestFlightMs(frames, 'append')).toBeGreaterThan(VISIBLE_MS_MIN);
});
