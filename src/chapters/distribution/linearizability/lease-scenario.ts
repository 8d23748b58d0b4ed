// Scenario: the leader of three servers is partitioned while its clock runs slow. One client
// switches to the other servers, and one keeps using the old leader.
//
//     k     put x=1        put x=2, to the new leader
//     m            get x                          get x, from the old one: 1 or 2?
//
// For comparison, a second cluster confirms leadership with a majority before serving a read.

import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import { buttonOf, type RaftAction, raftLabel } from '../../../systems/raft/actions.ts';
import { narratePair } from '../../../systems/raft/narrate-pair.ts';
import { type PairScenario, pairScenario } from '../../../systems/raft/pair.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import { leadersOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { type RaftScenario, raftScenario } from '../../../systems/raft/scenario.ts';

const K = 100;
const M = 101;
/** The first leader with this seed. */
export const LEADER = 3;
/** The slowest clock that the simulator supports: a tenth of the normal rate. */
export const SLOW_PPM = -900_000;
const SEED = 26;

const setup = { servers: 3, clients: 2, clientTimeoutTicks: ms(120) } as const;

/** Elects a leader, writes a value, and lets both clients find the leader. */
export const BEGUN: readonly RaftAction[] = [
  { do: 'run', ticks: ms(500) },
  { do: 'put', client: K, key: 'x', value: '1', forTicks: ms(100) },
  { do: 'get', client: M, key: 'x', forTicks: ms(100) },
];

const slowClock = (node: number): RaftAction => ({ do: 'clock', node, ratePpm: SLOW_PPM });
const isolate = (node: number): RaftAction => ({ do: 'isolate', node, forTicks: ms(450) });
const HEAL: RaftAction = { do: 'heal', forTicks: ms(450) };
const WRITE: RaftAction = { do: 'put', client: K, key: 'x', value: '2', forTicks: ms(350) };
export const READ: RaftAction = { do: 'get', client: M, key: 'x', forTicks: ms(500) };

/** The leader is partitioned, and its successor commits a write. */
export const RIGHT_CLOCKS = [...BEGUN, isolate(LEADER), WRITE];
export const SLOW_CLOCK = [...BEGUN, slowClock(LEADER), isolate(LEADER), WRITE];

export const READ_METHODS = ['Leases', 'ReadIndex'] as const;

export const leases: PairScenario = {
  ...pairScenario({
    id: 'leases',
    setupCount: 3,
    seed: SEED,
    script: [...SLOW_CLOCK, READ],
    opening: 'These two clusters differ only in how they serve reads.',
    prompt:
      'x is now 2, but C is partitioned and still considers itself the leader. Press “m gets x” to read from C.',
    sides: [
      { name: READ_METHODS[0], ...setup, raft: { leaseReads: true } },
      { name: READ_METHODS[1], ...setup },
    ],
  }),
  label,
  narrate(passage) {
    const steps = narratePair(passage, READ_METHODS);
    return withPhrases(
      passage,
      steps.map((step) => ({ ...step, phrase: phraseBefore(step.at) })),
    );
  },
  buttons({ sides: [{ network, operations }] }) {
    const isCut = network.severed.length > 0;
    const hasRead = operations.at(-1)?.call === 'get';
    const isWritten = operations.some(({ value }) => value === '2');
    return [
      { action: READ },
      { action: WRITE, unavailable: isWritten ? 'x is already 2.' : undefined, isSuggested: isCut },
      { ...buttonOf(isCut ? HEAL : isolate(LEADER)), isSuggested: hasRead },
    ];
  },
  /** Opens just before the last read. */
  poster: (entries) =>
    entries.findLastIndex(({ event }) => event.side === 0 && event.type === 'client.invoke'),
};

/** Describes the time that leads to a step of a read. */
function phraseBefore(at: unknown): string | undefined {
  const { event } = (at ?? {}) as Partial<Recorded<WorldEvent>>;
  if (event?.type !== 'raft.read') return undefined;
  return event.lease ? 'The read travels to the leader' : 'ReadIndex asks a majority first';
}

export const breakLease: RaftScenario = {
  ...raftScenario({
    id: 'break-a-lease',
    setupCount: 3,
    seed: SEED + 1,
    ...setup,
    raft: { leaseReads: true },
    script: BEGUN,
    opening: 'Three servers that use lease reads are about to start.',
    prompt: (state) =>
      `${letterOf(leadersOf(state)[0]?.id ?? 0)} is the leader and serves reads under its lease. So far, no read has been stale.`,
  }),
  label,
  buttons: exerciseButtons,
};

/** The faults apply to the oldest leader, which is the one that may serve a stale read. */
function exerciseButtons(state: RaftState): ActionButton<RaftAction>[] {
  const { id = 1 } = leadersOf(state).at(-1) ?? {};
  const value = String(state.operations.filter(({ call }) => call === 'put').length + 1);
  return [
    { action: { do: 'put', client: K, key: 'x', value, forTicks: ms(450) } },
    { action: READ },
    buttonOf(state.network.severed.length > 0 ? HEAL : isolate(id)),
    { ...buttonOf(slowClock(id)), label: `Slow ${letterOf(id)}’s clock` },
  ];
}

/** Labels an action with its client, because the client matters in this figure. */
function label(action: RaftAction): string {
  if (action.do === 'put') return `${letterOf(action.client)} puts ${action.key} = ${action.value}`;
  if (action.do === 'get') return `${letterOf(action.client)} gets ${action.key}`;
  return raftLabel(action);
}
