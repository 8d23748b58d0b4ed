// Cluster configurations: the voters and learners, the transitions between them, their encoding,
// and their quorums.
//
//                one voter differs
//     {1 2 3} ─────────────────────────────────────────────> {1 2 3 4}
//        │
//        │ more differ        {4 5 6}&&{1 2 3}    leave
//        └──────────────────> joint: two majorities ───────> {4 5 6}
//
// 1. A configuration takes effect as soon as it is in the log, committed or not (paper, 6). It is
//    therefore reverted if its entry is truncated.
// 2. Every quorum of a configuration overlaps every quorum of the previous one. If one voter
//    differs, simple majorities always overlap (thesis, 4.1). Otherwise, joint consensus requires a
//    majority of both sets (paper, 6).
// 3. ID lists are sorted, so equal configurations have equal encodings.

import { assert } from '../base/assert.ts';
import { FerrisError } from '../base/errors.ts';
import { readVarint, varintSize, writeVarint } from '../base/varint.ts';
import type { NodeId } from '../env/program.ts';
import type { ConfigurationView } from '../trace/events-raft.ts';
import type { Configuration, LogIndex } from './message.ts';

/** A requested membership change. */
export interface ConfigurationChange {
  /** The complete set of new voters. */
  readonly voters: readonly NodeId[];
  /** If omitted, the current learners are kept, except for those that become voters. */
  readonly learners?: readonly NodeId[];
  /**
   * `auto` makes the change in one step if at most one voter differs (thesis, 4.1), and otherwise
   * uses joint consensus. `joint` stays in the joint configuration until `leave` (paper, 6).
   */
  readonly how?: 'auto' | 'joint' | 'leave';
}

/** Reports whether decisions need two majorities. */
export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing.length > 0;
}

/** Reports whether `id` is a voter in either half of the configuration. */
export function isVoter(configuration: Configuration, id: NodeId): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

/** Returns all voters and learners, sorted. */
export function membersOf(configuration: Configuration): NodeId[] {
  const { voters, outgoing, learners } = configuration;
  return sorted([...new Set([...voters, ...outgoing, ...learners])]);
}

/**
 * Returns the configuration that results from applying `change` to `current`. If the change lists
 * no learners, the current learners are kept, except for those that become voters.
 * @throws FERRIS_INVALID_ARGUMENT if the change is invalid
 */
export function applyChange(current: Configuration, change: ConfigurationChange): Configuration {
  if (change.how === 'leave') return leaveJoint(current);
  const voters = sorted(change.voters);
  const learners = sorted(change.learners ?? current.learners.filter((id) => !voters.includes(id)));
  const wanted = { voters, outgoing: [], learners, learnersNext: [], autoLeave: false };
  checkConfiguration(wanted);
  // Thesis, 4.1: when one server is added or removed, old and new majorities overlap.
  if (change.how !== 'joint' && countChangedVoters(current, wanted) <= 1) return wanted;
  return enterJoint(current, wanted, change.how !== 'joint');
}

/** Returns C(old,new) (paper, 6). A demoted voter becomes a learner only in C(new). */
function enterJoint(
  current: Configuration,
  wanted: Configuration,
  autoLeave: boolean,
): Configuration {
  const outgoing = current.voters;
  return {
    voters: wanted.voters,
    outgoing,
    learners: wanted.learners.filter((id) => !outgoing.includes(id)),
    learnersNext: wanted.learners.filter((id) => outgoing.includes(id)),
    autoLeave,
  };
}

/** Returns C(new), which follows once C(old,new) is committed (paper, 6). */
export function leaveJoint(current: Configuration): Configuration {
  if (!isJoint(current))
    throw invalid('there is no joint configuration to leave; ask for the voters wanted');
  return {
    voters: current.voters,
    outgoing: [],
    learners: sorted([...current.learners, ...current.learnersNext]),
    learnersNext: [],
    autoLeave: false,
  };
}

function countChangedVoters(a: Configuration, b: Configuration): number {
  const removed = a.voters.filter((id) => !b.voters.includes(id)).length;
  const added = b.voters.filter((id) => !a.voters.includes(id)).length;
  return removed + added;
}

/** @throws FERRIS_INVALID_ARGUMENT if there is no voter, or an ID is invalid or duplicated */
export function checkConfiguration(configuration: Configuration): void {
  const { voters, learners } = configuration;
  if (voters.length === 0) throw invalid('it has no voter; name at least one');
  const all = [...voters, ...learners];
  const bad = all.find((id) => !Number.isSafeInteger(id) || id < 1 || id > 0xffffffff);
  if (bad !== undefined) throw invalid(`${bad} is no server; ids are whole numbers from 1`);
  const duplicate = all.find((id, i) => all.indexOf(id) !== i);
  if (duplicate !== undefined) throw invalid(`server ${duplicate} is in it twice; name it once`);
}

/** These messages are sent to simulated clients, so rewording one changes the bytes of a run. */
function invalid(problem: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `a configuration is refused: ${problem}`);
}

function sorted(ids: readonly NodeId[]): NodeId[] {
  return [...ids].sort((a, b) => a - b);
}

/** Returns a copy for use in trace events. */
export function viewOf(configuration: Configuration): ConfigurationView {
  return {
    voters: [...configuration.voters],
    outgoing: [...configuration.outgoing],
    learners: [...configuration.learners],
  };
}

// A configuration entry holds the `autoLeave` flag and then the four ID lists. Each list is a count
// followed by that many IDs. All numbers are varints.
//
//     01 | 03 01 02 04 | 03 01 02 03 | 00 | 00      {1 2 4}&&{1 2 3}, autoLeave

/** Encodes the data of a configuration entry. */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const numbers = [configuration.autoLeave ? 1 : 0];
  for (const list of listsOf(configuration)) numbers.push(list.length, ...list);
  const bytes = new Uint8Array(numbers.reduce((size, value) => size + varintSize(value), 0));
  numbers.reduce((at, value) => writeVarint(bytes, at, value), 0);
  return bytes;
}

/** Decodes the output of `encodeConfiguration`. @throws FERRIS_CORRUPTION */
export function decodeConfiguration(bytes: Uint8Array): Configuration {
  let at = 0;
  const next = () => {
    const value = readVarint(bytes, at);
    at += varintSize(value);
    return value;
  };
  const list = () => {
    const ids: NodeId[] = [];
    for (let count = next(); count > 0; count--) ids.push(next());
    return ids;
  };
  const autoLeave = next() === 1;
  return {
    voters: list(),
    outgoing: list(),
    learners: list(),
    learnersNext: list(),
    autoLeave,
  };
}

function listsOf(c: Configuration): readonly (readonly NodeId[])[] {
  return [c.voters, c.outgoing, c.learners, c.learnersNext];
}

/** A configuration and the index of its entry, which is 0 for the bootstrap configuration. */
interface IndexedConfiguration {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** The configurations in the log, oldest first. The newest is in effect. Never empty. */
export class Configurations {
  #history: IndexedConfiguration[];

  /** @param index of the snapshot that holds `configuration`, or 0 at bootstrap */
  constructor(index: LogIndex, configuration: Configuration) {
    this.#history = [{ index, configuration }];
  }

  get current(): Configuration {
    return this.#history[this.#history.length - 1]!.configuration;
  }

  /** The index of the current configuration's entry. */
  get index(): LogIndex {
    return this.#history[this.#history.length - 1]!.index;
  }

  add(index: LogIndex, configuration: Configuration): void {
    this.#history.push({ index, configuration });
  }

  /** Resets the history after a snapshot has replaced the log. */
  restart(index: LogIndex, configuration: Configuration): void {
    this.#history = [{ index, configuration }];
  }

  /** Drops the configurations after `index`. Returns true if the current one changed. */
  truncate(index: LogIndex): boolean {
    const before = this.#history.length;
    while (this.#history.length > 1 && this.index > index) this.#history.pop();
    return this.#history.length < before;
  }

  /** Returns the configuration in effect at `index`. */
  at(index: LogIndex): Configuration {
    return this.#history[this.#positionAt(index)]!.configuration;
  }

  /** Reports whether `id` is a voter in the configuration at `index` or in any later one. */
  hasVoterSince(index: LogIndex, id: NodeId): boolean {
    for (let i = this.#positionAt(index); i < this.#history.length; i++)
      if (isVoter(this.#history[i]!.configuration, id)) return true;
    return false;
  }

  #positionAt(index: LogIndex): number {
    let i = this.#history.length - 1;
    while (i > 0 && this.#history[i]!.index > index) i--;
    return i;
  }

  /** Drops the configurations that were superseded at or before `index`. */
  compact(index: LogIndex): void {
    while (this.#history.length > 1 && this.#history[1]!.index <= index) this.#history.shift();
  }
}

// ----------------------------------------------------------------------------------------- quorums

// Quorum arithmetic for simple and joint configurations (paper, 5.3 and 6).
//
//     match  7 5 9        sorted descending: 9 7 5        two of three have 7
//
// The same computation, the highest value that a majority has reached, yields the commit index, the
// latest confirmed heartbeat round (for reads), and the last contact with a quorum (CheckQuorum).

/** Returns the size of a majority of `count` voters. */
export function majority(count: number): number {
  return Math.floor(count / 2) + 1;
}

// Reused by every call, to avoid allocation.
const scratch: number[] = [];

/** Returns the highest value that a majority of `members` has reached, or Infinity if empty. */
export function majorityReached<T>(members: readonly T[], reached: (member: T) => number): number {
  const count = members.length;
  if (count === 0) return Number.POSITIVE_INFINITY;
  for (let i = 0; i < count; i++) insert(i, reached(members[i]!));
  return scratch[majority(count) - 1]!;
}

/** Inserts `value` among the first `count` elements of `scratch`, in descending order. */
function insert(count: number, value: number): void {
  let at = count;
  for (; at > 0 && scratch[at - 1]! < value; at--) scratch[at] = scratch[at - 1]!;
  scratch[at] = value;
}

/** Returns the highest value that majorities of both sets have reached (Raft paper, section 6). */
export function quorumReached<T>(
  voters: readonly T[],
  outgoing: readonly T[],
  reached: (member: T) => number,
): number {
  assert(voters.length > 0, 'a configuration must have a voter');
  return Math.min(majorityReached(voters, reached), majorityReached(outgoing, reached));
}

export type VoteResult = 'won' | 'lost' | 'open';

/** Tallies an election (paper, 5.2). A joint configuration needs both majorities (paper, 6). */
export function voteResult(
  configuration: Configuration,
  votes: ReadonlyMap<NodeId, boolean>,
): VoteResult {
  const a = resultOf(configuration.voters, votes);
  const b = configuration.outgoing.length === 0 ? 'won' : resultOf(configuration.outgoing, votes);
  if (a === 'lost' || b === 'lost') return 'lost';
  return a === 'won' && b === 'won' ? 'won' : 'open';
}

function resultOf(voters: readonly NodeId[], votes: ReadonlyMap<NodeId, boolean>): VoteResult {
  const needed = majority(voters.length);
  const granted = voters.filter((id) => votes.get(id) === true).length;
  const refused = voters.filter((id) => votes.get(id) === false).length;
  if (granted >= needed) return 'won';
  return voters.length - refused < needed ? 'lost' : 'open';
}
