// Two-phase commit in a box: participants with accounts, coordinators, and clients that want
// money to go from one account to another.
//
//     const world = twoPhaseWorld({ seed: 7, participants: 2 });
//     const command = { from: 101, to: 201, amount: 30 };
//     world.act({ do: 'command', node: FIRST_CLIENT, command });
//     world.run(100 * TICKS_PER_MS);
//     world.act({ do: 'crash', node: 3 });                      the coordinator
//
// Latencies are stretched as in a cluster's world (cluster-world.ts): a message takes 6 to 14 ms,
// a sync 2 to 5 ms. So a transfer takes some 45 ms.

import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { coordinator } from '../teaching/two-phase/coordinator.ts';
import type { AccountId } from '../teaching/two-phase/ledger.ts';
import { nameTwoPhase } from '../teaching/two-phase/message.ts';
import { participant } from '../teaching/two-phase/participant.ts';
import { payer } from '../teaching/two-phase/payer.ts';
import { clientsOf, STRETCHED_DISK, STRETCHED_NETWORK } from './cluster-world.ts';
import type { NodeOptions } from './machine.ts';
import { World, type WorldOptions } from './world.ts';

export interface TwoPhaseSetup {
  /** Numbered from 1. Default 2. */
  readonly participants?: number;
  /** Of each participant: 101, 102 ... are held by the first one. Default 2. */
  readonly accounts?: number;
  /** What is on each account at first. Default 100. */
  readonly balance?: number;
  /** Numbered after the participants. Default 1. */
  readonly coordinators?: number;
  /** Numbered from `FIRST_CLIENT`; they ask the coordinators in turn. Default 1. */
  readonly clients?: number;
}

const WAIT_TICKS = 100 * TICKS_PER_MS;
const COORDINATION = { voteTicks: WAIT_TICKS, repeatTicks: WAIT_TICKS };
const PAYING = { retryTicks: WAIT_TICKS, giveUpTicks: 10 * WAIT_TICKS };

export function participantsOf({ participants = 2 }: TwoPhaseSetup): NodeId[] {
  return numbered(participants, 1);
}

export function coordinatorsOf({ participants = 2, coordinators = 1 }: TwoPhaseSetup): NodeId[] {
  return numbered(coordinators, participants + 1);
}

/** The accounts of a participant, and what is on them at first. */
export function accountsOf(
  participant: NodeId,
  { accounts = 2, balance = 100 }: TwoPhaseSetup,
): [AccountId, number][] {
  return Array.from({ length: accounts }, (_, i) => [participant * 100 + i + 1, balance]);
}

/** Makes the world. @throws FERRIS_INVALID_ARGUMENT */
export function twoPhaseWorld(
  setup: TwoPhaseSetup & Omit<WorldOptions, 'nodes' | 'describe'>,
): World {
  const { participants: _p, accounts: _a, balance: _b, coordinators: _c, ...more } = setup;
  const { clients: _, network, disk, ...rest } = more;
  return new World({
    ...rest,
    nodes: nodesOf(setup),
    network: { ...STRETCHED_NETWORK, ...network },
    disk: { ...STRETCHED_DISK, ...disk },
    describe: nameTwoPhase,
  });
}

function nodesOf(setup: TwoPhaseSetup): NodeOptions[] {
  const coordinators = coordinatorsOf(setup);
  const holder = (id: NodeId) =>
    participant({ balances: accountsOf(id, setup), inquireTicks: WAIT_TICKS });
  const asking = (client: number) =>
    payer({ ...PAYING, coordinator: coordinators[client % coordinators.length] as NodeId });
  return [
    ...participantsOf(setup).map((id) => ({ id, program: holder(id) })),
    ...coordinators.map((id) => ({
      id,
      program: coordinator(COORDINATION),
    })),
    ...clientsOf(setup).map((id, i) => ({ id, program: asking(i) })),
  ];
}

function numbered(count: number, first: NodeId): NodeId[] {
  return Array.from({ length: count }, (_, i) => first + i);
}
