// Simulated two-phase commit worlds with event recording, and random runs generated from a seed.

import type { NodeId } from '../../../../engine/env/program.ts';
import { Random, TICKS_PER_MS, type WorldEvent } from '../../../../engine/index.ts';
import type { Survival } from '../../../../engine/sim/actions.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import {
  accountsOf,
  participantsOf,
  type TwoPhaseSetup,
  twoPhaseWorld,
} from '../../../../engine/sim/two-phase-world.ts';
import type { WorldOptions } from '../../../../engine/sim/world.ts';
import { Recorder } from '../../../../engine/trace/recorder.ts';
import { problemsOf } from './judge.ts';

const SURVIVALS: readonly Survival[] = ['chance', 'nothing', 'everything', 'torn'];
/** After so long everything has been asked, repeated, decided and acknowledged. */
const REST_MS = 3000;
/** A crash may still wait for a call on its disk, so nodes are started more than once. */
const RESTARTS = 6;

type Setup = TwoPhaseSetup & Pick<WorldOptions, 'seed' | 'network'>;

/** A world with a recorder, and verbs for what the tests do to it. */
export function listened(setup: Setup) {
  const recorder = new Recorder<WorldEvent>();
  const stamp = (node: NodeId, timeTicks: number) => Object.assign(recorder, { node, timeTicks });
  const world = twoPhaseWorld({ ...setup, trace: recorder.trace, stamp });
  const initial = new Map(participantsOf(setup).flatMap((id) => accountsOf(id, setup)));
  const pay = (from: number, to: number, amount: number, client = FIRST_CLIENT) =>
    world.act({ do: 'command', node: client, command: { from, to, amount } });
  const run = (ms: number) => world.run(ms * TICKS_PER_MS);
  /** Ends all faults, waits, and judges. */
  const judge = () => {
    world.act({ do: 'heal' });
    world.act({ do: 'network', options: { lossPpm: 0, duplicatePpm: 0, corruptPpm: 0 } });
    for (let i = 0; i < RESTARTS; i++) {
      for (const node of world.nodes) world.act({ do: 'restart', node });
      run(REST_MS / RESTARTS);
    }
    return problemsOf(world, recorder.entries, initial);
  };
  return { world, recorder, initial, pay, run, judge };
}

/** Transfers over a lossy network, and nodes that crash whenever they like. Returns what is wrong. */
export function randomRun(seed: number): { readonly problems: string[]; readonly commits: number } {
  const random = new Random(seed).fork('what happens');
  const participants = random.between(2, 3);
  const network = {
    lossPpm: 50_000,
    duplicatePpm: 100_000,
    corruptPpm: 10_000,
    reorderPpm: 200_000,
  };
  const { world, recorder, initial, pay, run, judge } = listened({
    seed,
    participants,
    coordinators: random.between(1, 2),
    clients: 3,
    network: {
      ...network,
      latency: [
        [9, 6000, 14_000],
        [1, 20_000, 400_000],
      ],
    },
  });
  const accounts = [...initial.keys()];
  for (let i = 0; i < 40; i++) {
    const from = random.pick(accounts);
    const to = random.pick(accounts.filter((account) => account !== from));
    if (random.chance(1, 2)) pay(from, to, random.between(1, 60), FIRST_CLIENT + random.below(3));
    const node = random.pick(world.nodes);
    const survive = random.pick(SURVIVALS);
    if (random.chance(1, 6)) world.act({ do: 'crash', node, survive, atCall: random.below(4) });
    // A quick one comes back into the middle of what went on.
    if (random.chance(1, 2)) world.act({ do: 'restart', node });
    run(random.between(1, 60));
  }
  const problems = judge();
  const commits = recorder.entries.filter(({ event }) => event.type === 'two-phase.commit').length;
  return { problems, commits };
}
