// Decides which events of a cluster deserve a step of their own, and how much each one matters.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import type { StepDraft } from '../../kit/play/steps.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { listText } from '../../kit/text/format.ts';
import { letterOf, lettersText } from '../../kit/text/nodes.ts';
import { sentence } from '../../kit/text/sentence.ts';
import type { RaftAction } from './actions.ts';
import { entryAt } from './projection/log.ts';
import { nodeOf, type RaftState } from './projection/state.ts';
import { groupsOf } from './sides.ts';
import { partsOf, reachOf } from './situation.ts';

type Entry = Recorded<WorldEvent>;
type RoleEvent = Extract<WorldEvent, { type: 'raft.role' }>;

export interface KeyEvent extends StepDraft {
  /** Of the events of one action that share a topic, only the last is narrated. */
  readonly topic: string;
  readonly weight: number;
}

/** The states of one cluster around its events. */
export interface Timeline {
  stateBefore(entry: Recorded<unknown>): RaftState;
  stateAfter(entry: Recorded<unknown>): RaftState;
  describe(entry: Entry): Caption;
}

/** The events whose own caption serves as the step, with their weights. */
const WEIGHTS: Partial<Record<WorldEvent['type'], number>> = {
  'raft.amnesia': 8,
  'raft.truncate': 7,
  'raft.snapshot.install': 7,
  'raft.absent': 6,
  'node.crash': 5,
  'raft.transfer': 5,
  'raft.compact': 4,
  'node.pause': 3,
  'client.return': 3,
};

/** The names of steps on the slider, by their event or by the role that a server takes. */
const NAMES: Partial<Record<WorldEvent['type'] | RoleEvent['role'], string>> = {
  'client.invoke': 'Send',
  'client.send': 'Retry',
  'client.return': 'Reply',
  'net.links': 'Network',
  'net.drop': 'Drop',
  'node.crash': 'Crash',
  'node.start': 'Restart',
  'raft.start': 'Restart',
  'raft.vote': 'Vote',
  'raft.append': 'Append',
  'raft.reject': 'Check',
  'raft.truncate': 'Repair',
  'raft.commit': 'Commit',
  'raft.read': 'Confirm',
  'pre-candidate': 'Pre-vote',
  candidate: 'Timeout',
  leader: 'Count',
  follower: 'New term',
};

export function stepNameOf({ event }: Entry): string | undefined {
  return NAMES[event.type === 'raft.role' ? event.role : event.type];
}

/** Reports whether an event is the immediate effect of an action that is one fault or call. */
export function isCause({ do: verb }: RaftAction, event: WorldEvent): boolean {
  if (['run', 'tell', 'stage', 'network'].includes(verb)) return false;
  if (['put', 'get', 'command'].includes(verb)) return event.type === 'client.invoke';
  if (event.type === 'net.drop') return event.reason === 'dropped by hand';
  return /^(node\.(?!fail)|net\.(links|delay|duplicate|corrupt))/.test(event.type);
}

/** Returns the step for the immediate effect of an action, such as a crash or a partition. */
export function causeStep(entry: Entry, state: RaftState, caption: Caption): StepDraft {
  const { event, node } = entry;
  if (event.type === 'net.links') return partitionStep(state) ?? { caption, focus: allOf(state) };
  return { caption, focus: partsOf(['to' in event ? event.to : node]) };
}

export function keyEventOf(entry: Entry, timeline: Timeline): KeyEvent | undefined {
  const { event, node } = entry;
  const letter = letterOf(node);
  const step = (topic: string, weight: number, caption?: Caption | string): KeyEvent => ({
    topic,
    weight,
    caption: caption ?? timeline.describe(entry),
    focus: partsOf([node]),
  });
  switch (event.type) {
    case 'raft.role':
      return roleEvent(event, node, timeline.stateBefore(entry), step);
    case 'raft.append': {
      const state = timeline.stateAfter(entry);
      const server = nodeOf(state, node);
      if (server?.role !== 'leader' || reachOf(state, server).hasQuorum) return undefined;
      return step(
        'stranded',
        7,
        `${letter} appends entry ${event.firstIndex} to its log, but can’t send it to a majority.`,
      );
    }
    case 'raft.commit': {
      const { role, log } = nodeOf(timeline.stateAfter(entry), node) ?? {};
      if (role !== 'leader' || !log || entryAt(log, event.index)?.kind === 'noop') return undefined;
      return step(
        'commit',
        4,
        sentence`A majority has stored entry ${event.index}, so ${letter} marks it as ${{ concept: 'committed' }}.`,
      );
    }
    case 'raft.configuration':
      return nodeOf(timeline.stateAfter(entry), node)?.role === 'leader'
        ? step(`configuration ${event.index}`, 5)
        : undefined;
    case 'raft.read':
      return step(
        'read',
        6,
        event.lease
          ? `${letter}’s clock shows that its lease is valid, so it serves the read without asking the others.`
          : `A majority has confirmed that ${letter} is still the leader, so it can serve the read.`,
      );
    case 'client.send':
      return event.attempt > 1
        ? step(
            'retry',
            1,
            `Client ${letter} has no result yet, so it sends its request to ${letterOf(event.to)}.`,
          )
        : undefined;
    case 'node.start':
      return event.boot > 1 ? step('restart', 4) : undefined;
    case 'node.fail':
      return step('failure', 8, `${letter} stops because of an error.`);
    case 'net.links': {
      const after = timeline.stateAfter(entry);
      if (groupsIn(after).join(' ') === groupsIn(timeline.stateBefore(entry)).join(' '))
        return undefined;
      const healed = { caption: 'The partition heals.', focus: allOf(after) };
      return { topic: 'partition', weight: 5, ...(partitionStep(after) ?? healed) };
    }
    default: {
      const weight = WEIGHTS[event.type];
      return weight === undefined ? undefined : step(event.type, weight);
    }
  }
}

function roleEvent(
  event: RoleEvent,
  node: number,
  before: RaftState,
  step: (topic: string, weight: number, caption?: string) => KeyEvent,
): KeyEvent | undefined {
  const letter = letterOf(node);
  const previous = before.terms.at(-1);
  if (event.role === 'leader') return step(`leader ${event.term} ${node}`, 6);
  if (nodeOf(before, node)?.role === 'leader')
    return step(`deposed ${node}`, 5, stepDownText(letter, event));
  if (event.role !== 'candidate') return undefined;
  if (event.reason === 'transfer')
    return step(
      'candidate',
      3,
      `${letter} was chosen by the leader as its successor, so ${letter} asks for votes in term ${event.term} at once.`,
    );
  if (previous?.term === event.term && !previous.leader && previous.candidates.length > 0)
    return step(
      'rival',
      2,
      `${letter} has also timed out, so it asks for votes in term ${event.term} as a rival candidate.`,
    );
  const rivals = previous?.candidates.filter((id) => canWin(before, id)) ?? [];
  const isSplit = !previous?.leader && rivals.length > 1 && canWin(before, node);
  if (previous?.term === event.term - 1 && isSplit) {
    const caption = `The vote in term ${previous.term} was split among ${lettersText(rivals.toSorted())}, so ${letter} times out and starts term ${event.term}.`;
    return { ...step('split', 5, caption), code: 'split vote' };
  }
  return step(
    'candidate',
    3,
    `${letter}’s election timer has expired, so ${letter} asks for votes in term ${event.term}.`,
  );
}

/** A server that cannot reach a majority loses its election whether or not it has a rival. */
function canWin(state: RaftState, id: number): boolean {
  const node = nodeOf(state, id);
  return !!node && reachOf(state, node).hasQuorum;
}

function stepDownText(letter: string, { reason, term }: RoleEvent) {
  const causes: Partial<Record<typeof reason, string>> = {
    'lost quorum': 'has lost contact with a majority',
    'disk hangs': 'can’t write to its disk',
    removed: 'is no longer a voter',
  };
  return `${letter} ${causes[reason] ?? `learns of term ${term}`}, so it steps down as leader.`;
}

function partitionStep(state: RaftState): StepDraft | undefined {
  const groups = groupsIn(state).sort((a, b) => a.length - b.length);
  const [smallest = [], other, third] = groups;
  if (!other) return undefined;
  const caption = third
    ? `The network splits into ${groups.length} parts: ${listText(groups.map((ids) => ids.map(letterOf).join('')))}.`
    : `A partition separates ${lettersText(smallest)} from ${lettersText(other)}.`;
  return { caption, focus: partsOf(smallest) };
}

function groupsIn({ nodes, network }: RaftState): number[][] {
  return groupsOf(
    nodes.map(({ id }) => id),
    network.severed,
  );
}

function allOf({ nodes }: RaftState): string[] {
  return partsOf(nodes.map(({ id }) => id));
}
