// The leader's changes to the roster (identity/roster.ts): which servers it adds and which it drops.
//
// 1. A `roster` record holds the whole table. The leader proposes one at a time, and only after it
//    has applied an entry of its own term, so each table is derived from the one before it.
// 2. The first directory that claims a node ID gets it.
// 3. A server departs only while it is stopped, holds no data and is not a voter: either because
//    an operator has removed it, or because too many such servers have accumulated. If it returns,
//    it claims its ID again.

import type { NodeId } from '../../env/program.ts';
import {
  entriesOf,
  type Identity,
  isNews,
  type Member,
  type Members,
  newestRoster,
} from '../identity/roster.ts';
import type { LogRecord } from '../records.ts';
import { hasFailed, type Observation, removedServers } from './health.ts';

/** What the leader's own gate knows (identity/gate.ts). */
export interface RosterInput {
  readonly identity: Identity;
  readonly claims: Members;
}

/**
 * `status` lists this many stopped servers without data, so that an operator notices them. Without
 * a limit, a container that restarts without its volume would grow every handshake.
 */
const ABSENT_MEMBERS_MAX = 16;

/** Returns the record of the next roster, or undefined if nothing has changed. */
export function rosterChange(
  seen: Observation,
  { identity, claims }: RosterInput,
  voters: readonly NodeId[],
  silentTicks: number,
): LogRecord | undefined {
  // A snapshot that version 0.1.0 has written has no roster, although the log had one.
  const roster = newestRoster(seen.state.roster, identity.roster);
  const { clusterId } = roster ?? identity;
  const before = roster?.members ?? firstMembers(identity.members);
  const members: Record<NodeId, Member> = { ...before };
  for (const node of departures(seen, before, voters, silentTicks)) {
    const member = members[node] as Member;
    if (member.hasVoted) members[node] = { ...member, hasLeft: true };
    else delete members[node];
  }
  for (const [node, claim] of entriesOf(claims))
    if (isNews(members, node, claim))
      members[node] = { ...claim, recorded: seen.state.version, hasVoted: members[node]?.hasVoted };
  for (const [node, member] of entriesOf(members))
    if (voters.includes(node)) members[node] = { ...member, hasVoted: true };
  const isSame = roster !== undefined && JSON.stringify(members) === JSON.stringify(before);
  return isSame ? undefined : { type: 'roster', membership: { clusterId, members } };
}

/**
 * Version 0.1.0 spread disk IDs and incarnations by gossip and stored them without a checksum. The
 * first roster therefore records only that such a server has run, until its own claim arrives.
 */
function firstMembers(known: Members): Members {
  return Object.fromEntries(
    entriesOf(known).map(([node, { disk, incarnation }]) => [
      node,
      { disk: incarnation === 0 ? disk : undefined, incarnation: 0 },
    ]),
  );
}

function departures(
  seen: Observation,
  members: Members,
  voters: readonly NodeId[],
  silentTicks: number,
): NodeId[] {
  const { nowTicks, sinceTicks, state } = seen;
  if (nowTicks - sinceTicks < silentTicks) return [];
  const removedIds = removedServers(state);
  const needed = new Set([...voters, ...state.tail.logServers]);
  const removed = new Set<NodeId>();
  for (const [id, { node }] of state.servers) {
    const holdsData = state.map.countsOn(id, state.version);
    if (holdsData || !hasFailed(seen, id, silentTicks)) needed.add(node);
    if (removedIds.has(id)) removed.add(node);
  }
  const newestFirst = entriesOf(members)
    .map(([node, { storage = node, recorded = 0, hasLeft }]) => ({
      node,
      storage,
      recorded,
      hasLeft,
    }))
    .filter(({ node, storage, hasLeft }) => !hasLeft && !needed.has(node) && !needed.has(storage))
    .sort((a, b) => b.recorded - a.recorded);
  return newestFirst
    .filter(({ storage }, rank) => removed.has(storage) || rank >= ABSENT_MEMBERS_MAX)
    .map(({ node }) => node);
}
