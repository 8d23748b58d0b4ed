// A correct Raft in the style of etcd. One timer drives logical ticks. `tick`, `step` and `propose`
// only change a state record and fill its outbox, and `flush` then saves, sends and applies.
//
// It uses pre-vote, a no-op entry in every term, pipelined appends that are batched by size,
// heartbeats that are separate from appends, and ReadIndex with sequence numbers.

import type { Call, Node, Request, Result, Server } from '../../src/workshop/raft/solutions/api.ts';

const TICK_MS = 20;
const HEARTBEAT_TICKS = 3;
const ELECTION_TICKS = 10;
const BATCH_CHARACTERS_MAX = 3000;
/** The number of unacknowledged entries at which the leader stops pipelining to a follower. */
const IN_FLIGHT_MAX = 16;

type Entry = { term: number; request?: Request };
type HardState = { term: number; vote: number; log: Entry[] };

type Body =
  | { type: 'preVote' | 'vote'; lastIndex: number; lastTerm: number }
  | { type: 'preVoteGranted' | 'voteGranted' | 'staleTerm' }
  | { type: 'append'; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number }
  | { type: 'appendAccepted'; index: number }
  | { type: 'appendRejected'; prevIndex: number; lastIndex: number }
  | { type: 'heartbeat'; commit: number; readSeq: number }
  | { type: 'heartbeatResponse'; readSeq: number };
type Message = Body & { term: number };
type MessageOf<Type> = Message & { type: Type };

/** The leader's view of a follower. While probing, it sends one append per response. */
type Progress = { match: number; next: number; isProbing: boolean; readSeq: number };

interface Raft extends HardState {
  readonly node: Node<Message, HardState>;
  readonly quorum: number;
  role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  /** The leader of this term, or 0 if it is unknown. */
  leader: number;
  commit: number;
  elapsedTicks: number;
  timeoutTicks: number;
  votes: number[];
  progress: Map<number, Progress>;
  readSeq: number;
  reads: { request: Request; seq: number }[];
  isDirty: boolean;
  outbox: [to: number, message: Message][];
}

interface Service {
  applied: number;
  readonly values: Map<string, string>;
  readonly sessions: Map<number, { seq: number; result: Result }>;
  /** The requests that this server proposed, by log index. */
  readonly proposals: Map<number, Request>;
}

export function start(node: Node<Message, HardState>): Server<Message> {
  const r: Raft = {
    node,
    quorum: Math.floor((node.peers.length + 1) / 2) + 1,
    term: node.saved?.term ?? 0,
    vote: node.saved?.vote ?? 0,
    log: node.saved?.log ?? [],
    role: 'follower',
    leader: 0,
    commit: 0,
    elapsedTicks: 0,
    timeoutTicks: 0,
    votes: [],
    progress: new Map(),
    readSeq: 0,
    reads: [],
    isDirty: false,
    outbox: [],
  };
  const service: Service = {
    applied: 0,
    values: new Map(),
    sessions: new Map(),
    proposals: new Map(),
  };
  become(r, 'follower');
  node.timer('tick', TICK_MS);
  return {
    onRequest(request) {
      if (r.role !== 'leader') node.refuse(request);
      else if (request.call.kind === 'get') requestRead(r, request);
      else service.proposals.set(propose(r, request), request);
      flush(r, service);
    },
    onMessage(from, message) {
      step(r, from, message);
      flush(r, service);
    },
    onTimer() {
      node.timer('tick', TICK_MS);
      tick(r);
      flush(r, service);
    },
  };
}

function flush(r: Raft, service: Service): void {
  if (r.isDirty) r.node.save({ term: r.term, vote: r.vote, log: r.log });
  r.isDirty = false;
  for (const [to, message] of r.outbox.splice(0)) r.node.send(to, message);
  for (const entry of r.log.slice(service.applied, r.commit)) apply(r, service, entry);
  for (const request of takeConfirmedReads(r))
    r.node.reply(request, execute(service.values, request.call));
}

function send(r: Raft, to: number, body: Body, term = r.term): void {
  r.outbox.push([to, { ...body, term }]);
}

function termAt(r: Raft, index: number): number {
  return r.log[index - 1]?.term ?? 0;
}

function become(r: Raft, role: Raft['role']): void {
  r.role = role;
  r.leader = role === 'leader' ? r.node.id : 0;
  r.votes = [r.node.id];
  r.elapsedTicks = 0;
  r.timeoutTicks = r.node.random(ELECTION_TICKS, 2 * ELECTION_TICKS);
  for (const { request } of r.reads.splice(0)) r.node.refuse(request);
}

function setTermAndVote(r: Raft, term: number, vote: number): void {
  r.term = term;
  r.vote = vote;
  r.isDirty = true;
}

function tick(r: Raft): void {
  r.elapsedTicks++;
  if (r.role === 'leader') {
    if (r.elapsedTicks >= HEARTBEAT_TICKS) broadcastHeartbeat(r);
  } else if (r.elapsedTicks >= r.timeoutTicks) campaign(r, 'preVote');
}

function step(r: Raft, from: number, m: Message): void {
  // Pre-vote messages carry a term that has not begun.
  const isPreVote = m.type === 'preVote' || m.type === 'preVoteGranted';
  if (m.term > r.term && !isPreVote) {
    setTermAndVote(r, m.term, 0);
    become(r, 'follower');
  }
  if (m.term < r.term) {
    if (['append', 'heartbeat', 'preVote'].includes(m.type)) send(r, from, { type: 'staleTerm' });
    return;
  }
  if (m.type === 'preVote' || m.type === 'vote') considerVote(r, from, m);
  else if (m.type === 'append' || m.type === 'heartbeat') stepFollower(r, from, m);
  else if (r.role === 'leader') stepLeader(r, from, m);
  else stepCandidate(r, from, m);
}

// Elections

function campaign(r: Raft, type: 'preVote' | 'vote'): void {
  const term = r.term + 1;
  become(r, type === 'vote' ? 'candidate' : 'preCandidate');
  if (type === 'vote') setTermAndVote(r, term, r.node.id);
  const body = { type, lastIndex: r.log.length, lastTerm: termAt(r, r.log.length) };
  for (const peer of r.node.peers) send(r, peer, body, term);
}

function considerVote(r: Raft, from: number, m: MessageOf<'preVote' | 'vote'>): void {
  const lastTerm = termAt(r, r.log.length);
  const isUpToDate = m.lastTerm === lastTerm ? m.lastIndex >= r.log.length : m.lastTerm > lastTerm;
  if (!isUpToDate) return;
  if (m.type === 'preVote') {
    const hasLeader = r.leader !== 0 && r.elapsedTicks < ELECTION_TICKS;
    if (m.term === r.term) send(r, from, { type: 'staleTerm' });
    else if (!hasLeader) send(r, from, { type: 'preVoteGranted' }, m.term);
  } else if (r.vote === 0 || r.vote === from) {
    setTermAndVote(r, r.term, from);
    r.elapsedTicks = 0;
    send(r, from, { type: 'voteGranted' });
  }
}

function stepCandidate(r: Raft, from: number, m: Message): void {
  const isPreVote = r.role === 'preCandidate' && m.type === 'preVoteGranted' && m.term > r.term;
  const isVote = r.role === 'candidate' && m.type === 'voteGranted';
  if (!isPreVote && !isVote) return;
  if (!r.votes.includes(from)) r.votes.push(from);
  if (r.votes.length < r.quorum) return;
  if (isPreVote) campaign(r, 'vote');
  else becomeLeader(r);
}

function becomeLeader(r: Raft): void {
  become(r, 'leader');
  r.node.leads(r.term);
  for (const peer of r.node.peers)
    r.progress.set(peer, { match: 0, next: r.log.length + 1, isProbing: true, readSeq: 0 });
  appendEntry(r, { term: r.term });
  for (const [peer, progress] of r.progress) sendAppend(r, peer, progress);
}

// Replication

function stepFollower(r: Raft, from: number, m: MessageOf<'append' | 'heartbeat'>): void {
  if (r.role !== 'follower') become(r, 'follower');
  r.leader = from;
  r.elapsedTicks = 0;
  if (m.type === 'heartbeat') {
    r.commit = Math.max(r.commit, m.commit);
    send(r, from, { type: 'heartbeatResponse', readSeq: m.readSeq });
  } else if (termAt(r, m.prevIndex) === m.prevTerm) acceptAppend(r, from, m);
  else send(r, from, { type: 'appendRejected', prevIndex: m.prevIndex, lastIndex: r.log.length });
}

function acceptAppend(r: Raft, from: number, m: MessageOf<'append'>): void {
  let index = m.prevIndex;
  for (const entry of m.entries) {
    index++;
    if (termAt(r, index) === entry.term) continue;
    r.log.splice(index - 1);
    appendEntry(r, entry);
  }
  r.commit = Math.max(r.commit, Math.min(m.commit, index));
  send(r, from, { type: 'appendAccepted', index });
}

function appendEntry(r: Raft, entry: Entry): void {
  r.log.push(entry);
  r.isDirty = true;
}

/** Returns the index of the new entry. */
function propose(r: Raft, request: Request): number {
  appendEntry(r, { term: r.term, request });
  for (const [peer, progress] of r.progress) pipeline(r, peer, progress);
  return r.log.length;
}

function stepLeader(r: Raft, from: number, m: Message): void {
  const progress = r.progress.get(from) as Progress;
  if (m.type === 'heartbeatResponse') {
    progress.readSeq = Math.max(progress.readSeq, m.readSeq);
    if (progress.match < r.log.length) sendAppend(r, from, progress);
  } else if (m.type === 'appendAccepted' && m.index > progress.match) {
    progress.match = m.index;
    if (progress.isProbing || progress.next <= m.index) progress.next = m.index + 1;
    progress.isProbing = false;
    advanceCommit(r);
    pipeline(r, from, progress);
  } else if (m.type === 'appendRejected') {
    const isStale = progress.isProbing && m.prevIndex !== progress.next - 1;
    if (isStale || m.prevIndex <= progress.match) return;
    progress.isProbing = true;
    progress.next = Math.max(progress.match + 1, Math.min(m.prevIndex, m.lastIndex + 1));
    sendAppend(r, from, progress);
  }
}

function pipeline(r: Raft, to: number, progress: Progress): void {
  const end = Math.min(r.log.length, progress.match + IN_FLIGHT_MAX);
  while (!progress.isProbing && progress.next <= end) sendAppend(r, to, progress);
}

function sendAppend(r: Raft, to: number, progress: Progress): void {
  const prevIndex = progress.next - 1;
  const entries: Entry[] = [];
  let characters = 0;
  for (const entry of r.log.slice(prevIndex)) {
    characters += JSON.stringify(entry).length;
    if (entries.length > 0 && characters > BATCH_CHARACTERS_MAX) break;
    entries.push(entry);
  }
  const prevTerm = termAt(r, prevIndex);
  send(r, to, { type: 'append', prevIndex, prevTerm, entries, commit: r.commit });
  if (!progress.isProbing) progress.next += entries.length;
}

function broadcastHeartbeat(r: Raft): void {
  r.elapsedTicks = 0;
  for (const [peer, { match }] of r.progress)
    send(r, peer, { type: 'heartbeat', commit: Math.min(match, r.commit), readSeq: r.readSeq });
}

/** Returns the highest value of a field that `count` servers have reached, including the leader. */
function reachedBy(r: Raft, count: number, field: 'match' | 'readSeq', own: number): number {
  const values = [own, ...[...r.progress.values()].map((progress) => progress[field])];
  return values.sort((a, b) => b - a)[count - 1] as number;
}

function advanceCommit(r: Raft): void {
  const index = reachedBy(r, r.quorum, 'match', r.log.length);
  if (index > r.commit && termAt(r, index) === r.term) r.commit = index;
}

// Reads

function requestRead(r: Raft, request: Request): void {
  r.reads.push({ request, seq: ++r.readSeq });
  broadcastHeartbeat(r);
}

function takeConfirmedReads(r: Raft): Request[] {
  if (r.reads.length === 0) return [];
  if (termAt(r, r.commit) !== r.term) return [];
  const confirmed = reachedBy(r, r.quorum, 'readSeq', r.readSeq);
  const count = r.reads.filter(({ seq }) => seq <= confirmed).length;
  return r.reads.splice(0, count).map(({ request }) => request);
}

// The key-value service

function apply(r: Raft, service: Service, { request }: Entry): void {
  const index = ++service.applied;
  r.node.applied(index, request);
  const result = request && executeOnce(service, request);
  const proposed = service.proposals.get(index);
  if (proposed === undefined) return;
  service.proposals.delete(index);
  const isSame = proposed.client === request?.client && proposed.seq === request.seq;
  if (isSame) r.node.reply(proposed, result);
  else r.node.refuse(proposed);
}

function executeOnce({ values, sessions }: Service, { client, seq, call }: Request): Result {
  const session = sessions.get(client);
  if (session && seq <= session.seq) return session.result;
  const result = execute(values, call);
  sessions.set(client, { seq, result });
  return result;
}

function execute(values: Map<string, string>, call: Call): Result {
  const value = values.get(call.key) ?? null;
  if (call.kind === 'get') return value;
  if (call.kind === 'compareAndSet' && value !== call.expected) return false;
  values.set(call.key, call.value);
  return call.kind === 'put' ? undefined : true;
}
