// Selects the events that explain a cluster's failure. Unlike those of key-events.ts, the sentences
// state only what happened, so they are true on any engine.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import type { Failure, Finding } from '../../kit/play/trial.ts';
import { letterOf, lettersText } from '../../kit/text/nodes.ts';
import { nodeOf, type RaftState } from './projection/state.ts';
import type { RaftScenario } from './scenario.ts';
import { candidatesOf, partsOf } from './situation.ts';

type Entry = Recorded<WorldEvent>;
type Vote = Extract<WorldEvent, { type: 'raft.vote' }>;

/** The most steps before the broken rule, and between that and the harm. */
const BEFORE_MAX = 7;
const BETWEEN_MAX = 3;

export function contextOf(
  { initial, project }: RaftScenario,
  entries: readonly Entry[],
  { broken, harm = broken }: Failure,
): Finding[] {
  const byTopic = new Map<string | number, Finding>();
  let state = initial;
  for (const entry of entries.slice(0, harm.cursor - 1)) {
    state = project(state, entry);
    const cursor = entry.index + 1;
    const [sentence, topic = cursor] = sentenceOf(entry, state);
    if (sentence && !byTopic.has(topic))
      byTopic.set(topic, { cursor, sentence, focus: partsOf([entry.node]) });
  }
  if (entries[broken.cursor - 1]?.event.type !== 'raft.vote') byTopic.delete('race');
  const found = [...byTopic.values()];
  return [
    ...found.filter(({ cursor }) => cursor < broken.cursor).slice(-BEFORE_MAX),
    ...found.filter(({ cursor }) => cursor > broken.cursor).slice(-BETWEEN_MAX),
  ];
}

/** Of the events that share a topic, only the first is narrated. */
function sentenceOf(
  { node, event }: Entry,
  state: RaftState,
): [sentence?: string | false, topic?: string] {
  const name = letterOf(node);
  const { operations } = state;
  switch (event.type) {
    case 'node.crash':
      return [`${name} crashes.${logText(state, node)}`];
    case 'node.start':
      return [event.boot > 1 && `${name} restarts.`];
    case 'raft.role': {
      const { role, term } = event;
      if (role === 'leader') return [`${name} becomes the leader of term ${term}.`];
      const candidates = candidatesOf(state).map(({ id }) => id);
      if (role !== 'candidate' || candidates.length < 2) return [];
      return [`${lettersText(candidates)} both ask for votes in term ${term}.`, 'race'];
    }
    case 'raft.append': {
      const { role, log } = nodeOf(state, node) ?? {};
      if (role !== 'leader' || log?.entries.at(-1)?.kind === 'noop') return [];
      const append = `${name} appends a client’s write as entry ${event.firstIndex}.`;
      return [append + partitionText(state, node), `write ${operations.length}`];
    }
    case 'raft.vote':
      return [
        event.granted && !event.pre && voteForOlderLog(state, node, event),
        `vote ${event.term}`,
      ];
    case 'client.return': {
      const { call, key, value } = operations.at(-1) ?? {};
      const isAcknowledged = call === 'put' && event.outcome === 'ok';
      return [isAcknowledged && `The client gets its acknowledgment for ${key} = ${value}.`];
    }
    default:
      return [];
  }
}

function logText(state: RaftState, node: number): string {
  const last = nodeOf(state, node)?.log.entries.findLast(({ persisted }) => persisted);
  return last ? ` Its log ends with entry ${last.index} of term ${last.term}.` : '';
}

function partitionText({ nodes, network }: RaftState, leader: number): string {
  const unreachable = nodes
    .map(({ id }) => id)
    .filter((id) => network.severed.some(([from, to]) => from === leader && to === id));
  return unreachable.length > 0 ? ` It is cut off from ${lettersText(unreachable)}.` : '';
}

function voteForOlderLog(state: RaftState, voter: number, { candidate }: Vote): string | false {
  const [own, other] = [voter, candidate].map((id) => nodeOf(state, id)?.log.entries.at(-1));
  if (!own || (other && (other.term - own.term || other.index - own.index) >= 0)) return false;
  const end = other ? `ends with entry ${other.index} of term ${other.term}` : 'is empty';
  return `${letterOf(voter)} has entry ${own.index} of term ${own.term}, but votes for ${letterOf(candidate)}, whose log ${end}.`;
}
