// A simulation of two-phase commit, with participants that hold accounts, coordinators, and clients
// that transfer money between the accounts.
//
//     const world = twoPhaseWorld({ seed: 7, participants: 2 });
//     const command = { from: 101, to: 201, amount: 30 };
//     world.act({ do: 'command', node: FIRST_CLIENT, command });
//     world.run(100 * TICKS_PER_MS);
//     world.act({ do: 'crash', node: 3 });                      the coordinator
//
// Latencies are stretched as in cluster-world.ts: a message takes 6 to 14 ms and a sync 2 to 5 ms,
// so a transfer takes about 45 ms.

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
  /** Accounts per participant. Participant 1 holds 101, 102 and so on. Default 2. */
  readonly accounts?: number;
  /** The initial balance of each account. Default 100. */
  readonly balance?: number;
  /** Numbered after the participants. Default 1. */
  readonly coordinators?: number;
  /** Numbered from `FIRST_CLIENT`, and assigned to the coordinators round-robin. Default 1. */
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

/** Returns a participant's accounts with their initial balances. */
export function accountsOf(
  participant: NodeId,
  { accounts = 2, balance = 100 }: TwoPhaseSetup,
): [AccountId, number][] {
  return Array.from({ length: accounts }, (_, i) => [participant * 100 + i + 1, balance]);
}

/** Creates the simulation. @throws FERRIS_INVALID_ARGUMENT */
export function twoPhaseWorld(
  setup: TwoPhaseSetup & Omit<WorldOptions, 'nodes' | 'describe'>,
): World {
  return new World({
    ...setup,
    nodes: nodesOf(setup),
    network: { ...STRETCHED_NETWORK, ...setup.network },
    disk: { ...STRETCHED_DISK, ...setup.disk },
    describe: nameTwoPhase,
  });
}

function nodesOf(setup: TwoPhaseSetup): NodeOptions[] {
  const coordinators = coordinatorsOf(setup);
  const holder = (id: NodeId) =>
    participant({ balances: accountsOf(id, setup), inquireTicks: WAIT_TICKS });
  const clientProgram = (client: number) =>
    payer({ ...PAYING, coordinator: coordinators[client % coordinators.length] as NodeId });
  return [
    ...participantsOf(setup).map((id) => ({ id, program: holder(id) })),
    ...coordinators.map((id) => ({
      id,
      program: coordinator(COORDINATION),
    })),
    ...clientsOf(setup).map((id, i) => ({ id, program: clientProgram(i) })),
  ];
}

function numbered(count: number, first: NodeId): NodeId[] {
  return Array.from({ length: count }, (_, i) => first + i);
}
