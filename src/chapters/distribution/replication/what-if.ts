// Runs engines whose commit rule is edited: to need another number of copies, and to ignore terms.

import { importEdited } from '../../../kit/edited.ts';
import { type clusterWorld, FIRST_CLIENT } from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { crash, ELECT_A } from '../../../systems/raft/moves.ts';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import { editedRaft, SERVERS } from '../../../systems/raft/what-if.ts';
import { RaftWorld } from '../../../systems/raft/world.ts';
import { isOldCommitted } from './logs.ts';
import { A_CRASHES, figureEight, LOGS, ON_A_MAJORITY } from './scenario.ts';

const put = (key: string) =>
  ({
    do: 'put',
    client: FIRST_CLIENT,
    key,
    value: '1',
    stopsAtResponse: true,
    forTicks: ms(2000),
  }) as const;

const serversIn = ({ nodes }: RaftState) =>
  nodes.map(({ id, machine, role, log }) => ({
    id,
    isDown: machine === 'down',
    isLeader: machine === 'up' && role === 'leader',
    hasWrite: log.entries.some(({ kind, persisted }) => kind === 'command' && persisted),
  }));

/**
 * Crashes two servers after a write. Elections still need three votes. This is the worst case: the
 * write reaches no more servers than it must, and those that crash are the first two to receive it.
 */
export async function replicate(copies: number, seed = 1) {
  const run = await editedRaft({
    file: 'engine/raft/leader.ts',
    find: 'leadership.quorum(matchOf)',
    replace: `[leadership.self, ...leadership.peers].map(matchOf).sort((a, b) => b - a)[${copies - 1}]`,
  });
  const groups = [SERVERS.slice(0, copies), SERVERS.slice(copies)];
  const partition: RaftAction =
    copies < SERVERS.length ? { do: 'partition', groups } : { do: 'heal' };
  const write = [...ELECT_A, partition, { ...put('sale'), via: 1 }];
  const failover = [...write, crash(1), crash(2), { do: 'heal', forTicks: ms(2000) } as const];
  const [first, next] = run(seed, [...failover, put('next sale')]).state.operations;
  return {
    copies,
    isAcknowledged: first?.outcome === 'ok',
    before: serversIn(run(seed, write).state),
    after: serversIn(run(seed, failover).state),
    acceptsWrites: next?.outcome === 'ok',
  };
}

export const RUNS = await recorded('what-if/replication', () =>
  Promise.all([1, 2, 3, 4, 5].map((copies) => replicate(copies))),
);

/** Runs Figure 8 until E has replaced A. */
export async function inherit(checksTerm: boolean) {
  const find = 'if (core.log.termAt(index) !== core.term) return;';
  const edit = { file: 'engine/raft/leader.ts', find, replace: checksTerm ? find : '' };
  type Module = { clusterWorld: typeof clusterWorld };
  const { clusterWorld: make } = await importEdited<Module>('engine/sim/cluster-world.ts', edit);
  const scenario: typeof figureEight = {
    ...figureEight,
    create: (context) => new RaftWorld(context, { ...LOGS, make }),
  };
  const before = resultOfRun(scenario, ON_A_MAJORITY).state;
  const after = serversIn(resultOfRun(scenario, [...ON_A_MAJORITY, A_CRASHES]).state);
  return { checksTerm, isCommitted: isOldCommitted(before), before: serversIn(before), after };
}

export const OLD_TERM_RUNS = await recorded('what-if/replication-old-term', () =>
  Promise.all([false, true].map(inherit)),
);
