// Projects simulation events into a cluster's state: servers, network and client operations.
// RaftCluster, SpaceTime, LogMap, TermTape and ClientHistory draw this state.
//
//     const { initial, project } = raftProjection({ servers: [1, 2, 3], clients: [100] });
//     state = project(state, entry)
//
// 1. States are immutable plain data. Unchanged parts keep their identity, so a drawing can compare
//    them with `===` to skip work.
// 2. The state is bounded: only recent messages, operations, terms and spans are kept.
// 3. The state reflects only what nodes have reported, except that a crash clears memory.

import type {
  RaftEvent,
  Recorded,
  ReplicaEvent,
  SimEvent,
  WorldEvent,
} from '../../../kit/engine.ts';
import { type OperationView, projectClients, type Request } from './clients.ts';
import { type EntryKind, entryAt } from './log.ts';
import { appendOf, type NetworkView, projectNetwork, QUIET_NETWORK } from './network.ts';
import { type NodeView, newNode, withSpan } from './node.ts';
import { projectRaft, withSent } from './raft.ts';
import { campaign, enterTerm, type TermView, vote, win } from './terms.ts';

/** The command in a log entry, identified by index and term. */
export interface CommandView {
  readonly index: number;
  readonly term: number;
  /** The operation, such as `put`. Until it is applied, the message's full text: `put x = 1`. */
  readonly call: string;
  readonly isApplied: boolean;
  /** 0 until it is applied. */
  readonly client: number;
  readonly request: number;
  /** Set if the command had already been applied, so this entry had no effect. */
  readonly duplicate: boolean;
  /** The client's call, if an event has revealed it. */
  readonly operation: Request | undefined;
}

/** A request that a server has just received, and may append to its log in the same step. */
interface Received {
  readonly node: number;
  readonly atTicks: number;
  readonly call: string;
  readonly operation: Request | undefined;
}

export interface ViolationView {
  readonly invariant: string;
  readonly message: string;
  /** Indexes of the events that show it. */
  readonly entries: readonly number[];
}

export interface RaftState {
  readonly nowTicks: number;
  /** All nodes in ID order, including those that have not started yet. */
  readonly nodes: readonly NodeView[];
  readonly clients: readonly number[];
  readonly network: NetworkView;
  readonly terms: readonly TermView[];
  readonly operations: readonly OperationView[];
  readonly commands: readonly CommandView[];
  readonly received: Received | undefined;
  readonly violation: ViolationView | undefined;
}

export interface RaftMembers {
  readonly servers: readonly number[];
  readonly clients?: readonly number[];
}

export const COMMANDS_MAX = 120;

/** Returns the initial state and the projection function. */
export function raftProjection({ servers, clients = [] }: RaftMembers): {
  initial: RaftState;
  project: (state: RaftState, entry: Recorded<WorldEvent>) => RaftState;
} {
  const initial: RaftState = {
    nowTicks: 0,
    nodes: servers.map(newNode),
    clients,
    network: QUIET_NETWORK,
    terms: [],
    operations: [],
    commands: [],
    received: undefined,
    violation: undefined,
  };
  return { initial, project };
}

/** Returns the node with this ID. */
export function nodeOf({ nodes }: RaftState, id: number): NodeView | undefined {
  return nodes.find((node) => node.id === id);
}

/** Returns the running nodes that claim leadership, newest term first. */
export function leadersOf({ nodes }: RaftState): NodeView[] {
  const leaders = nodes.filter(({ role, machine }) => role === 'leader' && isRunning(machine));
  return leaders.sort((a, b) => b.term - a.term);
}

function isRunning(machine: NodeView['machine']): boolean {
  return machine === 'up' || machine === 'paused';
}

function project(before: RaftState, entry: Recorded<WorldEvent>): RaftState {
  const { event, node, timeTicks } = entry;
  const state = before.nowTicks === timeTicks ? before : { ...before, nowTicks: timeTicks };
  const family = event.type.slice(0, event.type.indexOf('.'));
  switch (family) {
    case 'net':
      return networkEvent(state, event as SimEvent, entry);
    case 'node':
      return changeNode(state, node, timeTicks, (one) =>
        machineEvent(one, event as SimEvent, timeTicks),
      );
    case 'raft':
      return raftEvent(state, event as RaftEvent, node, timeTicks);
    case 'replica':
    case 'client':
      return replicaEvent(state, event as ReplicaEvent, node, timeTicks);
    case 'sim':
      return event.type === 'sim.violation' ? { ...state, violation: violationOf(event) } : state;
    default:
      return state;
  }
}

function networkEvent(
  state: RaftState,
  event: SimEvent,
  { timeTicks, index }: Recorded<WorldEvent>,
): RaftState {
  const sent = event.type === 'net.send' ? event : undefined;
  const request =
    sent?.name === 'request'
      ? state.operations.findLast(({ client }) => client === sent.from)
      : undefined;
  const network = projectNetwork(state.network, event, timeTicks, index, request);
  if (sent?.name === 'append')
    return changeNode({ ...state, network }, sent.from, timeTicks, (leader) =>
      withSent(leader, sent.to, appendOf(sent.note).last),
    );
  if (event.type !== 'net.deliver') return { ...state, network };
  const message = network.messages.find(({ id }) => id === event.message);
  if (message?.kind !== 'client' || message.isReply) return { ...state, network };
  const call = message.note.replace(/^term \d+, /, '');
  const received = { node: event.to, atTicks: timeTicks, call, operation: message.request };
  return { ...state, network, received };
}

function violationOf({ invariant, message, entries }: ViolationView): ViolationView {
  return { invariant, message, entries };
}

function changeNode(
  state: RaftState,
  id: number,
  nowTicks: number,
  to: (node: NodeView) => NodeView,
): RaftState {
  const at = state.nodes.findIndex((node) => node.id === id);
  const before = state.nodes[at];
  if (!before) return state;
  const after = to(before);
  return after === before
    ? state
    : { ...state, nodes: state.nodes.with(at, withSpan(after, nowTicks)) };
}

function machineEvent(node: NodeView, event: SimEvent, nowTicks: number): NodeView {
  switch (event.type) {
    case 'node.start':
      return { ...node, machine: 'up', boots: event.boot };
    case 'node.crash':
    case 'node.fail':
      return { ...node, machine: 'down', ...FORGOTTEN };
    case 'node.pause':
      return { ...node, machine: 'paused' };
    case 'node.resume':
      return { ...node, machine: 'up' };
    case 'node.slow':
      return { ...node, slowTicks: event.stepTicks };
    case 'node.clock':
      return clockSet(node, event.ratePpm, event.jumpTicks, nowTicks);
    case 'node.disk':
      return { ...node, ...diskOf(event) };
    default:
      return node;
  }
}

function diskOf({ stuck, syncTicks, lies }: Extract<SimEvent, { type: 'node.disk' }>) {
  return { diskStuck: stuck, diskSlowTicks: syncTicks, diskLies: lies === true };
}

/** State reset by a crash. The log and vote are unknown until the server restarts. */
const FORGOTTEN = {
  role: 'follower',
  leader: 0,
  votes: 0,
  votesNeeded: 0,
  timer: undefined,
  peers: [],
} as const;

/** Applies a clock change, rescaling the timer's remaining time to the new rate. */
function clockSet(node: NodeView, ratePpm: number, jumpTicks: number, nowTicks: number): NodeView {
  const { timer } = node;
  const after = { ...node, ratePpm };
  if (!timer) return after;
  const leftTicks = timer.endsAtTicks - nowTicks;
  const pace = (1_000_000 + node.ratePpm) / (1_000_000 + ratePpm);
  const endsAtTicks = nowTicks + Math.max(0, Math.round(leftTicks * pace) - jumpTicks);
  return { ...after, timer: { ...timer, endsAtTicks } };
}

function raftEvent(state: RaftState, event: RaftEvent, id: number, nowTicks: number): RaftState {
  const kindOf = (index: number, term: number) => kindIn(state, index, term);
  const after = changeNode(state, id, nowTicks, (node) =>
    projectRaft(node, event, nowTicks, kindOf),
  );
  const terms = projectTerms(state, event, id, nowTicks);
  const withTerms = terms === state.terms ? after : { ...after, terms };
  return event.type === 'raft.append'
    ? withRequestLabels(withTerms, event, id, nowTicks)
    : withTerms;
}

function projectTerms(
  state: RaftState,
  event: RaftEvent,
  id: number,
  nowTicks: number,
): readonly TermView[] {
  const { terms } = state;
  if (event.type === 'raft.start') return enterTerm(terms, event.term, nowTicks);
  if (event.type === 'raft.tally' && event.granted && !event.pre)
    return vote(terms, nodeOf(state, id)?.term ?? 0, event.from, id);
  if (event.type !== 'raft.role') return terms;
  const entered = enterTerm(terms, event.term, nowTicks);
  if (event.role === 'candidate') return campaign(entered, event.term, id);
  return event.role === 'leader' ? win(entered, event.term, id, nowTicks) : entered;
}

/** Looks up an entry's kind in any server's log. */
function kindIn({ nodes }: RaftState, index: number, term: number): EntryKind {
  for (const { log } of nodes) {
    const entry = entryAt(log, index);
    if (entry?.term === term) return entry.kind;
  }
  return 'command';
}

function replicaEvent(
  before: RaftState,
  event: ReplicaEvent,
  node: number,
  nowTicks: number,
): RaftState {
  const operations = projectClients(before.operations, event, node, nowTicks);
  const state = operations === before.operations ? before : { ...before, operations };
  if (event.type === 'replica.restore')
    return changeNode(state, node, nowTicks, (one) => applied(one, event.index, event.stateHash));
  if (event.type === 'replica.full')
    return changeNode(state, node, nowTicks, (one) => ({ ...one, ...FORGOTTEN }));
  if (event.type !== 'replica.apply') return state;
  const commands = withCommand(state.commands, commandOf(event, state));
  return changeNode({ ...state, commands }, node, nowTicks, (one) =>
    applied(one, event.index, event.stateHash),
  );
}

function applied(node: NodeView, index: number, stateHash: number): NodeView {
  return { ...node, stateHash, log: { ...node.log, appliedIndex: index } };
}

/** Labels new entries with the request, which a leader appends in the step that received it. */
function withRequestLabels(
  state: RaftState,
  { firstIndex, terms, kinds }: Extract<RaftEvent, { type: 'raft.append' }>,
  id: number,
  nowTicks: number,
): RaftState {
  const { received } = state;
  if (received?.node !== id || received.atTicks !== nowTicks) return state;
  if (kinds.length !== 1 || kinds[0] !== 'command') return state;
  const { call, operation } = received;
  const unapplied = { isApplied: false, client: 0, request: 0, duplicate: false };
  const command = { index: firstIndex, term: terms[0] ?? 0, call, operation, ...unapplied };
  return { ...state, received: undefined, commands: withCommand(state.commands, command) };
}

function commandOf(
  event: Extract<ReplicaEvent, { type: 'replica.apply' }>,
  { operations }: RaftState,
): CommandView {
  const { index, term, call, client, request, duplicate } = event;
  const operation = operations.findLast((one) => one.client === client && one.request === request);
  return { index, term, call, isApplied: true, client, request, duplicate, operation };
}

/** Records a command. The details known on applying it replace those known on receipt. */
function withCommand(
  commands: readonly CommandView[],
  command: CommandView,
): readonly CommandView[] {
  const { index, term } = command;
  const known = commands.find((one) => one.index === index && one.term === term);
  if (known?.isApplied) return commands;
  const others = known ? commands.filter((one) => one !== known) : commands;
  return [...others.slice(-(COMMANDS_MAX - 1)), command];
}
