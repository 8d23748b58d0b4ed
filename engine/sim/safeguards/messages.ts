// The switches that work on a program's messages. Each returns a replacement for its `step`.

import { concatBytes, EMPTY_BYTES } from '../../base/bytes.ts';
import { DATABASE_CODEC } from '../../distributed/codec.ts';
import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import { snapshotOf, stateFrom } from '../../distributed/coordinator/snapshot.ts';
import type { CoordinatorState } from '../../distributed/coordinator/state.ts';
import { type CommitRecord, decodeRecord, encodeRecord } from '../../distributed/records.ts';
import type { NodeId, NodeInput, Outgoing, RunningProgram } from '../../env/program.ts';
import type { Raft } from '../../raft/raft.ts';

export type Step = RunningProgram['step'];

type Message = Parameters<typeof DATABASE_CODEC.encode>[2];

/** A commit and the ID of the request that carries it. */
interface Proposal {
  readonly request: number;
  readonly commit: CommitRecord;
}

/** A client omits the keys that it read from its commits, so the leader has nothing to check. */
export function withoutConflictDetection(client: RunningProgram, self: NodeId): Step {
  return rewriteCommits(client, self, (commit) => ({ ...commit, reads: EMPTY_BYTES }));
}

/** A client gives every copy of a commit a new sequence number, so a retry looks like a new commit. */
export function withoutDeduplication(client: RunningProgram, self: NodeId): Step {
  let last = 0;
  return rewriteCommits(client, self, (commit) => {
    last = Math.max(last + 1, commit.request);
    return { ...commit, request: last };
  });
}

/** A coordinator that believes that it is the leader issues read versions without asking its peers. */
export function withoutLeadershipCheck(server: CoordinatorView, self: NodeId): Step {
  return (nowTicks, input) => {
    const message = received(input, self);
    const { raft, machine, handler } = server;
    const isLeading = raft?.role === 'leader' && handler?.hasAppliedTerm(raft);
    if (input.type !== 'message' || message?.type !== 'begin' || !isLeading || !machine)
      return server.step(nowTicks, input);
    const { send, wakeAtTicks } = server.step(nowTicks, { type: 'wake' });
    const { version, timeMs } = machine.state;
    const begun = { type: 'begun', request: message.request, version, timeMs } as const;
    return { send: [...send, outgoing(self, input.from, begun)], wakeAtTicks };
  };
}

/**
 * The leader confirms a commit as soon as its own log has it, and replicates it afterward. Requests
 * for a read version wait for that replication, so that a client can miss a confirmed commit only
 * if the commit has been lost.
 */
export function withoutMajority(server: CoordinatorView, self: NodeId): Step {
  /** Each client's unanswered commit. */
  const proposals = new Map<NodeId, Proposal>();
  /** The IDs of the requests that this decorator answers in place of the server. */
  const intercepted = new Set<number>();
  const heldReads: NodeInput[] = [];
  let confirmedVersion = 0;

  const isAhead = (): boolean =>
    server.raft?.role === 'leader' && (server.machine?.appliedIndex ?? 0) < confirmedVersion;

  const confirm = (): Outgoing[] => {
    const { raft, machine } = server;
    if (raft?.role !== 'leader') {
      proposals.clear();
      confirmedVersion = 0;
    }
    if (proposals.size === 0 || !raft || !machine) return [];
    const { sessions } = withLocalEntries(machine.state, raft);
    return [...proposals].flatMap(([client, { request, commit }]) => {
      const { decision, request: decided } = sessions.get(commit.session) ?? {};
      if (decision === undefined || decided !== commit.request) return [];
      proposals.delete(client);
      confirmedVersion = Math.max(confirmedVersion, decision.version);
      return [outgoing(self, client, { type: 'decided', request, decision })];
    });
  };

  const isRedundant = ({ to, bytes }: Outgoing): boolean => {
    const message = DATABASE_CODEC.decode(bytes, self, to);
    return message?.type === 'decided' && intercepted.has(message.request);
  };

  return (nowTicks, input) => {
    const message = received(input, self);
    const proposal = proposalIn(message);
    if (input.type === 'message' && proposal) {
      proposals.set(input.from, proposal);
      intercepted.add(proposal.request);
    }
    const isHeld = message?.type === 'begin' && isAhead();
    if (isHeld) heldReads.push(input);
    const effects = [server.step(nowTicks, isHeld ? { type: 'wake' } : input)];
    const confirmations = confirm();
    if (!isAhead())
      for (const read of heldReads.splice(0)) effects.push(server.step(nowTicks, read));
    const own = effects.flatMap(({ send }) => send).filter((one) => !isRedundant(one));
    return { send: [...own, ...confirmations], wakeAtTicks: effects.at(-1)?.wakeAtTicks };
  };
}

/** Returns a copy of the state with all locally durable entries applied, committed or not. */
function withLocalEntries(applied: CoordinatorState, raft: Raft): CoordinatorState {
  const parts = { [Symbol.iterator]: () => snapshotOf(applied, 0) };
  const { state } = stateFrom(concatBytes(...parts));
  const { log, persistedIndex } = raft.status();
  for (let index = applied.version + 1; index <= persistedIndex; index++) {
    const entry = log.entryAt(index);
    if (entry?.kind !== 'command') continue;
    const { record, timeMs } = decodeRecord(entry.data);
    state.apply(record, index, timeMs);
  }
  return state;
}

function rewriteCommits(
  client: RunningProgram,
  self: NodeId,
  rewrite: (commit: CommitRecord) => CommitRecord,
): Step {
  return (nowTicks, input) => {
    const effects = client.step(nowTicks, input);
    const send = effects.send.map((sent) => {
      const proposal = proposalIn(DATABASE_CODEC.decode(sent.bytes, self, sent.to));
      if (proposal === undefined) return sent;
      const record = encodeRecord(rewrite(proposal.commit));
      return outgoing(self, sent.to, { type: 'propose', request: proposal.request, record });
    });
    return { ...effects, send };
  };
}

function received(input: NodeInput, self: NodeId): Message | undefined {
  return input.type === 'message'
    ? DATABASE_CODEC.decode(input.bytes, input.from, self)
    : undefined;
}

function proposalIn(message: Message | undefined): Proposal | undefined {
  if (message === undefined || !('record' in message)) return undefined;
  const { record } = decodeRecord(message.record);
  return record.type === 'commit' ? { request: message.request, commit: record } : undefined;
}

function outgoing(from: NodeId, to: NodeId, message: Message): Outgoing {
  return { to, bytes: DATABASE_CODEC.encode(from, to, message) };
}
