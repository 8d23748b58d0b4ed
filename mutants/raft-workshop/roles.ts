// A correct Raft with one closure per role, which makes remote procedure calls with callbacks.
//
// Messages are arrays, log indexes start at 0, and an append carries at most one entry. The leader
// backtracks by conflicting term, finds a retry in its log instead of appending it again, and adds
// a no-op entry only if it inherits entries that it does not know to be committed.

import type { Call, Node, Request, Result, Server } from '../../src/workshop/raft/solutions/api.ts';

const HEARTBEAT_MS = 75;
/** The oldest call is abandoned when more than this many await a response. */
const CALLS_MAX = 500;

type Entry = [term: number, request: Request | null];
type Saved = [term: number, votedFor: number | null, log: Entry[]];

type Vote = ['V', last: number, lastTerm: number];
type Append = ['A', prev: number, prevTerm: number, entry: Entry | null, commit: number];
/** A rejected append names the follower's conflicting term, or -1, and the index to retry from. */
type Response = [ok: boolean, conflictTerm?: number, retryFrom?: number];
type Message = [id: string, term: number, body: Vote | Append | ['R', ...Response]];
type Callback = (...response: Response) => void;

interface Role {
  readonly name: 'follower' | 'candidate' | 'leader';
  onRequest?(request: Request): void;
  onHeartbeat?(): void;
}

/** The state that outlives a role. */
interface Shared {
  readonly node: Node<Message, Saved>;
  readonly rpc: ReturnType<typeof createRpc>;
  readonly store: ReturnType<typeof createStore>;
  readonly log: Entry[];
  term: number;
  votedFor: number | null;
  commit: number;
  role: Role;
}

export function start(node: Node<Message, Saved>): Server<Message> {
  const [term, votedFor, log] = node.saved ?? [0, null, []];
  const [rpc, store] = [createRpc(node), createStore(node)];
  const s: Shared = { node, rpc, store, log, term, votedFor, commit: -1, role: follower() };
  resetElectionTimer(s);
  return {
    onRequest: (request) => (s.role.onRequest ?? node.refuse)(request),
    onTimer(name) {
      if (name === 'election') s.role = candidate(s);
      else s.role.onHeartbeat?.();
    },
    onMessage(from, [id, term, body]) {
      if (term > s.term) {
        [s.term, s.votedFor] = [term, null];
        persist(s);
        stepDown(s);
      }
      const respond: Callback = (...response) => node.send(from, [id, s.term, ['R', ...response]]);
      if (body[0] === 'R') rpc.resolve(id, body[1], body[2], body[3]);
      else if (term < s.term) respond(false);
      else if (body[0] === 'V') handleVote(s, from, body, respond);
      else handleAppend(s, body, respond);
    },
  };
}

function createRpc(node: Node<Message, Saved>) {
  const callbacks = new Map<string, Callback>();
  let count = 0;
  return {
    call(to: number, term: number, body: Vote | Append, callback: Callback): void {
      // The count restarts after a crash, but a restarted server never calls in the same term.
      const id = `${term}.${count++}`;
      callbacks.set(id, callback);
      if (callbacks.size > CALLS_MAX) callbacks.delete(callbacks.keys().next().value as string);
      node.send(to, [id, term, body]);
    },
    resolve(id: string, ...response: Response): void {
      const callback = callbacks.get(id);
      callbacks.delete(id);
      callback?.(...response);
    },
  };
}

function createStore(node: Node<Message, Saved>) {
  const values: Record<string, string> = Object.create(null);
  /** The result of each applied entry. */
  const results: Result[] = [];
  const waiting = new Map<number, Request>();

  function run(call: Call): Result {
    if (call.kind === 'get') return values[call.key] ?? null;
    const writes = call.kind === 'put' || (values[call.key] ?? null) === call.expected;
    if (writes) values[call.key] = call.value;
    return call.kind === 'put' ? undefined : writes;
  }

  return {
    read: (request: Request): void => node.reply(request, run(request.call)),
    replyOnceApplied(index: number, request: Request): void {
      if (index < results.length) node.reply(request, results[index]);
      else waiting.set(index, request);
    },
    applyThrough(log: Entry[], commit: number): void {
      for (const [, request] of log.slice(results.length, commit + 1)) {
        const index = results.length;
        node.applied(index, request ?? undefined);
        results.push(request ? run(request.call) : undefined);
        const waiter = waiting.get(index);
        if (waiter) node.reply(waiter, results[index]);
        waiting.delete(index);
      }
    },
    refuseWaiting(): void {
      for (const request of waiting.values()) node.refuse(request);
      waiting.clear();
    },
  };
}

const termOf = (s: Shared, index: number): number => s.log[index]?.[0] ?? -1;
const isMajority = (s: Shared, count: number): boolean => 2 * count > s.node.peers.length + 1;
const persist = (s: Shared): void => s.node.save([s.term, s.votedFor, s.log]);
const resetElectionTimer = (s: Shared): void => s.node.timer('election', s.node.random(250, 500));

function commitThrough(s: Shared, index: number): void {
  s.commit = Math.max(s.commit, index);
  s.store.applyThrough(s.log, s.commit);
}

function stepDown(s: Shared): void {
  if (s.role.name === 'leader') resetElectionTimer(s);
  s.store.refuseWaiting();
  s.role = follower();
}

function handleVote(s: Shared, from: number, [, last, lastTerm]: Vote, respond: Callback): void {
  const ownLast = s.log.length - 1;
  const lead = lastTerm - termOf(s, ownLast) || last - ownLast;
  const grants = lead >= 0 && (s.votedFor ?? from) === from;
  if (grants) {
    s.votedFor = from;
    persist(s);
    resetElectionTimer(s);
  }
  respond(grants);
}

function handleAppend(s: Shared, append: Append, respond: Callback): void {
  const [, prev, prevTerm, entry, commit] = append;
  stepDown(s);
  resetElectionTimer(s);
  const ownTerm = termOf(s, prev);
  if (ownTerm !== prevTerm) {
    const first = s.log.findIndex(([term]) => term === ownTerm);
    respond(false, ownTerm, first < 0 ? s.log.length : first);
    return;
  }
  if (entry && termOf(s, prev + 1) !== entry[0]) {
    s.log.splice(prev + 1, s.log.length, entry);
    persist(s);
  }
  commitThrough(s, Math.min(commit, entry ? prev + 1 : prev));
  respond(true);
}

function follower(): Role {
  return { name: 'follower' };
}

function candidate(s: Shared): Role {
  const self: Role = { name: 'candidate' };
  [s.term, s.votedFor] = [s.term + 1, s.node.id];
  persist(s);
  resetElectionTimer(s);
  let votes = 1;
  const last = s.log.length - 1;
  for (const peer of s.node.peers)
    s.rpc.call(peer, s.term, ['V', last, termOf(s, last)], (granted) => {
      if (s.role !== self || !granted) return;
      if (isMajority(s, ++votes)) s.role = leader(s);
    });
  return self;
}

function leader(s: Shared): Role {
  const { node, log, store } = s;
  const self: Role = { name: 'leader', onRequest, onHeartbeat };
  const inherited = log.length - 1;
  const links = node.peers.map((peer) => createLink(s, self, peer, advance));
  /** Reads that a majority has confirmed, and that wait for the inherited entries to commit. */
  const reads: Request[] = [];

  function append(request: Request | null): number {
    log.push([s.term, request]);
    persist(s);
    for (const link of links) link.send();
    return log.length - 1;
  }

  function advance(): void {
    for (let index = log.length - 1; index > Math.max(s.commit, inherited); index--) {
      const replicas = 1 + links.filter(({ match }) => match >= index).length;
      if (isMajority(s, replicas)) commitThrough(s, index);
    }
    if (s.commit >= inherited) for (const request of reads.splice(0)) store.read(request);
  }

  function read(request: Request): void {
    let confirmations = 1;
    const confirm = (): void => {
      if (!isMajority(s, confirmations) && isMajority(s, ++confirmations)) reads.push(request);
    };
    for (const link of links) link.send(confirm);
  }

  function write(request: Request): void {
    const { client, seq } = request;
    const found = log.findLastIndex(([, old]) => old?.client === client && old.seq === seq);
    store.replyOnceApplied(found < 0 ? append(request) : found, request);
  }

  function onRequest(request: Request): void {
    if (request.call.kind === 'get') read(request);
    else write(request);
  }

  function onHeartbeat(): void {
    node.timer('heartbeat', HEARTBEAT_MS);
    for (const link of links) link.send();
  }

  node.leads(s.term);
  node.cancel('election');
  if (s.commit < inherited) {
    log.push([s.term, null]);
    persist(s);
  }
  onHeartbeat();
  return self;
}

/** Replicates the log to one follower for as long as `owner` is the current role. */
function createLink(s: Shared, owner: Role, peer: number, onResponse: () => void) {
  let next = s.log.length;
  const link = { match: -1, send };

  /** `onConfirm` runs if the follower responds in this term. */
  function send(onConfirm?: () => void): void {
    const prev = next - 1;
    const entry = s.log[next] ?? null;
    const body: Append = ['A', prev, termOf(s, prev), entry, s.commit];
    s.rpc.call(peer, s.term, body, (ok, conflictTerm = -1, retryFrom = 0) => {
      if (s.role !== owner) return;
      onConfirm?.();
      if (ok) accepted(entry ? prev + 1 : prev);
      else if (prev === next - 1 && prev > link.match) rejected(conflictTerm, retryFrom);
      onResponse();
    });
  }

  function accepted(index: number): void {
    if (index <= link.match) return;
    link.match = index;
    next = index + 1;
    if (next < s.log.length) send();
  }

  function rejected(conflictTerm: number, retryFrom: number): void {
    const own = s.log.findLastIndex(([term]) => term === conflictTerm);
    next = own < 0 ? retryFrom : own + 1;
    send();
  }

  return link;
}
