// The narration of the figures that LogMap.svelte draws. Unlike narrate.ts, it names the reader's
// keys, gives the reason for each refusal, and keeps the key events that playback omits as details.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import type { WorldEventOf } from '../../kit/events/description.ts';
import type { StepDraft } from '../../kit/play/steps.ts';
import { type Caption, type CaptionSource, captionOf } from '../../kit/text/caption.ts';
import { letterOf, lettersText } from '../../kit/text/nodes.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import { shortKey, word } from '../store/lsm/words.ts';
import { withEnding } from './ending.ts';
import { contentsOf, entryParts, mainEntry } from './entries.ts';
import { causeStep, isCause, type KeyEvent, keyEventOf } from './key-events.ts';
import { isBehind, workingLeader } from './moves.ts';
import { outcomeCode, type RaftPassage, stepsAfter, withName } from './narrate.ts';
import type { OperationView, Request } from './projection/clients.ts';
import { entryAt, type LogEntry, lastIndex } from './projection/log.ts';
import type { NodeView } from './projection/node.ts';
import { nodeOf, type RaftState } from './projection/state.ts';
import { confirmedBy } from './scene.ts';
import { sidesOf } from './sides.ts';
import { partsOf, reachOf, situationOf } from './situation.ts';

type Entry = Recorded<WorldEvent>;

const WORD_LENGTH_MAX = 12;
/** The time for which a request, and then each of its copies, is in flight. */
const FLIGHT_MS = 2000;
const BASIC_ON =
  'The servers now run the paper’s basic Raft: every timeout starts an election, and a cut-off leader doesn’t step down by itself.';
const BASIC_OFF =
  'A server now asks for pre-votes before it starts an election, and a leader steps down if it can’t reach a majority.';

export function narrateLogMap(passage: RaftPassage): StepDraft[] {
  const { action, entries } = passage;
  if (action.do === 'basic')
    return [{ caption: action.isOn ? BASIC_ON : BASIC_OFF, code: 'setting', motionMs: 0 }];
  const cause = causeOf(passage);
  const keys = new Map(
    entries.slice((cause?.end ?? passage.first) - passage.first).flatMap((entry) => {
      const key = logEventOf(entry, passage);
      return key ? [[entry, key] as const] : [];
    }),
  );
  const played = stepsAfter(cause?.step, passage, (entry) =>
    isIncidental(entry, passage) ? undefined : keys.get(entry),
  );
  const steps = [...keys].map(([at, key], nth, all): StepDraft => {
    const step = { ...key, at, isDetail: !played.some((one) => one.at === at) };
    if (at !== cause?.step.at) return step;
    // The copies of the reader's write travel in the step that sends them.
    const phrase = `${letterOf(at.node)} appends it, and needs a majority`;
    const end = all[nth + 1]?.[0].index ?? passage.end;
    return { ...step, phrase, motionMs: 2 * FLIGHT_MS, code: step.code ?? at, at: end };
  });
  const told = cause ? [cause.step, ...steps] : steps;
  return withEnding(passage, [...told.map(withName), { name: 'Result', ...resultOf(passage) }]);
}

/** Reports whether an event would distract from the outcome of the action during playback. */
function isIncidental({ event, node }: Entry, { action, after }: RaftPassage): boolean {
  if (event.type === 'raft.vote')
    return action.do !== 'timeout' && event.reason !== 'log is behind';
  if (event.type === 'net.links') return event.severed.length === 0;
  if (event.type === 'raft.reject') return action.do === 'timeout';
  if (event.type !== 'raft.role') return event.type === 'client.return';
  const followed = action.do === 'timeout' ? action.node : workingLeader(after)?.id;
  return event.role.endsWith('candidate') && (followed ?? node) !== node;
}

/** Returns the step for the immediate effect of the action, and where the key events start. */
function causeOf(passage: RaftPassage): { step: StepDraft; end: number } | undefined {
  const { action, entries } = passage;
  const at = action.do !== 'timeout' && entries.find(({ event }) => isCause(action, event));
  if (!at) return undefined;
  const loaded = at.event.type === 'node.start' && passage.find('raft.start');
  if (loaded) {
    const caption = `${letterOf(loaded.node)} restarts with the log from its disk. It applies those entries again when a leader reports that they are committed.`;
    return { step: { caption, at: loaded, focus: partsOf([loaded.node]) }, end: loaded.index + 1 };
  }
  const sent = passage.find('net.send', ({ node }) => node === at.node)?.event;
  if (at.event.type !== 'client.invoke' || !sent) {
    const step = { ...causeStep(at, passage.stateAfter(at), passage.describe(at)), at };
    return { step, end: at.index + 1 };
  }
  const arrival = passage.find('net.deliver', ({ event }) => event.message === sent.message);
  const end = (arrival ?? at).index + 1;
  const appended = passage.find('raft.append', ({ index }) => index === end);
  const caption = sentence`The client sends ${requestText(passage.after, at.event)} to ${letterOf(sent.to)}.`;
  const phrase = `The client sends its ${at.event.call} to ${letterOf(sent.to)}`;
  const step = {
    name: 'Send',
    caption,
    phrase,
    at: appended ?? end,
    motionMs: FLIGHT_MS,
    code: at,
  };
  return { step, end };
}

function requestText({ operations }: RaftState, { call, key, value }: Request): Caption {
  const keys = operations.map((operation) => operation.key);
  const name = code(shortKey(key, keys, WORD_LENGTH_MAX));
  return call === 'put'
    ? sentence`${name} = ${word(value ?? '', WORD_LENGTH_MAX)}`
    : sentence`a ${call} of ${name}`;
}

function entryText(state: RaftState, entry: LogEntry): Caption {
  const contents = contentsOf(state, entry);
  if (typeof contents === 'string') return [entry.kind === 'noop' ? 'its no-op' : 'an entry'];
  return requestText(state, { ...contents, call: contents.value === null ? 'delete' : 'put' });
}

function logEventOf(entry: Entry, passage: RaftPassage): KeyEvent | undefined {
  const { event, node } = entry;
  const letter = letterOf(node);
  const step = (weight: number, caption: CaptionSource, focus = partsOf([node])): KeyEvent => ({
    topic: event.type,
    weight,
    caption,
    focus,
  });
  const after = () => {
    const state = passage.stateAfter(entry);
    return { state, server: nodeOf(state, node) as NodeView };
  };
  switch (event.type) {
    case 'raft.role':
      if (event.role === 'leader') return undefined; // its no-op has the step
      return preVoteEvent(event, node) ?? keyEventOf(entry, passage);
    case 'raft.vote': {
      const { granted, reason: name } = event;
      if (granted) return undefined;
      const key = step(name === 'log is behind' ? 7 : 1, refusalText(event, after().state, node));
      const hasOwnCode = name === 'log is behind' || name === 'heard from leader';
      return hasOwnCode ? { ...key, code: { name, at: entry } } : key;
    }
    case 'raft.append': {
      const { state, server } = after();
      const added = entryAt(server.log, event.firstIndex);
      if (server.role !== 'leader' || !added) return undefined;
      const focus = entryParts([node], added.index);
      const caption =
        added.kind === 'noop'
          ? `${letter} has a majority of the votes, so it leads term ${added.term}. It starts the term with an empty entry, a no-op.`
          : sentence`${letter} appends ${entryText(state, added)} to its log as entry ${added.index}, and sends the entry to the other servers.`;
      const name = added.kind === 'noop' ? 'Count' : 'Append';
      return { ...step(6, caption, focus), name, topic: `append ${node} ${added.kind}` };
    }
    case 'raft.commit': {
      const { server } = after();
      if (server.role !== 'leader' || entryAt(server.log, event.index)?.kind === 'noop')
        return undefined;
      const holders = confirmedBy(server, event.index).sort();
      return step(
        5,
        sentence`${letter} knows that entry ${event.index} is on disk on ${lettersText(holders)}. That is a majority, so the entry is ${{ concept: 'committed' }}.`,
        entryParts(holders, event.index),
      );
    }
    case 'raft.reject':
      return step(
        6,
        `The leader expects entry ${event.previousIndex} of term ${event.previousTerm} in ${letter}’s log. ${letter} has no such entry, so it rejects the append, and the leader backs up.`,
      );
    case 'raft.truncate': {
      const { state, server } = after();
      const lost = mainEntry(server.discarded?.entries ?? []);
      if (!lost) return undefined;
      const caption = sentence`The leader has an entry from another term at index ${event.lastIndex + 1}, so ${letter} discards ${entryText(state, lost)}.`;
      return step(8, caption, [`discarded-${node}`]);
    }
    default:
      return keyEventOf(entry, passage);
  }
}

function preVoteEvent(
  { role, reason, term }: WorldEventOf<'raft.role'>,
  node: number,
): KeyEvent | undefined {
  const [letter, focus] = [letterOf(node), partsOf([node])];
  if (role === 'pre-candidate') {
    const caption = `${letter} times out. Before it starts a new term, it asks whether the others would vote for it, which is a pre-vote.`;
    return { topic: role, weight: 2, caption, focus };
  }
  const caption = `A majority would vote for ${letter}, so it starts term ${term} and asks for their votes.`;
  return reason === 'majority' ? { topic: role, weight: 3, caption, focus } : undefined;
}

function refusalText(
  { candidate, term, reason }: WorldEventOf<'raft.vote'>,
  state: RaftState,
  voter: number,
): string {
  const [own, other] = [letterOf(voter), letterOf(candidate)];
  const start = `${own} refuses to vote for ${other}`;
  if (reason === 'old term') return `${start}, because term ${term} is already over.`;
  if (reason === 'voted already')
    return `${start}, because it supports another server in term ${term}.`;
  if (reason === 'heard from leader')
    return nodeOf(state, voter)?.role === 'leader'
      ? `${start}, because it is the leader itself.`
      : `${start}, because it heard from a leader less than an election timeout ago.`;
  const { log } = nodeOf(state, voter) as NodeView;
  const asked = state.network.messages.findLast(
    ({ from, to, name, fate }) =>
      from === candidate && to === voter && name.endsWith('vote') && fate === 'delivered',
  );
  const claimed = asked?.note.split('log to ')[1];
  const lastTerm = log.entries.at(-1)?.term;
  if (!claimed || !lastTerm) return `${start}, whose log is behind its own.`;
  return `${start}, whose log is behind: it ends with entry ${claimed}, and ${own}’s ends with entry ${lastIndex(log)} of term ${lastTerm}.`;
}

function resultOf(passage: RaftPassage): StepDraft {
  const { action, after } = passage;
  if (after.violation) return situationOf(after);
  const isCall = (action.do === 'put' || action.do === 'get') && passage.find('client.invoke');
  const operation = after.operations.at(-1);
  if (isCall && operation)
    return {
      caption: responseText(after, operation),
      focus: partsOf([operation.client]),
      code: operation.outcome === 'ok' ? outcomeCode(passage, operation) : 'summary',
    };
  const defeat = action.do === 'timeout' && defeatText(passage, action.node);
  if (defeat) return { caption: defeat, focus: partsOf([action.node]), code: 'summary' };
  return repairOf(passage) ?? standingOf(after);
}

function responseText(state: RaftState, operation: OperationView): CaptionSource {
  const { call, outcome, attempts } = operation;
  const server = nodeOf(state, attempts.at(-1)?.to ?? 0);
  if (!server || outcome === 'unknown') return 'The client gets no response.';
  const letter = letterOf(server.id);
  if (outcome === 'failed')
    return `${letter} is not the leader, so it rejects the ${call}. An application’s client would retry on another server.`;
  if (outcome === 'ok')
    return call === 'get'
      ? readText(state, operation)
      : sentence`${letter} has applied ${requestText(state, operation)} and acknowledged it. A follower applies the write when it learns of the commit.`;
  if (server.machine !== 'up')
    return `${letter} is ${server.machine}, so the client gets no response.`;
  if (server.role !== 'leader' || reachOf(state, server).hasQuorum)
    return 'The client is still waiting for a response.';
  return call === 'get'
    ? `${letter} doesn’t respond. Without a majority, it can’t confirm that it is still the leader, so its value may be stale.`
    : sentence`${letter} can’t reach a majority, so it can’t commit ${requestText(state, operation)}. The write is neither applied nor acknowledged.`;
}

/** Explains a result that differs from the value that the servers have applied by now. */
function readText(state: RaftState, get: OperationView): Caption {
  const start = sentence`The get returns ${get.result === null ? 'no value' : word(get.result, 32)}.`;
  const write = state.operations
    .filter(({ call, key, appliedIndex }) => call === 'put' && key === get.key && appliedIndex > 0)
    .sort((a, b) => a.appliedIndex - b.appliedIndex)
    .at(-1);
  const isEarlier = write?.outcome === 'ok' && (write.returnedAtTicks ?? 0) < get.invokedAtTicks;
  return !write || isEarlier || write.value === get.result
    ? sentence`${start} A read adds nothing to the log.`
    : sentence`${start} It began before ${requestText(state, write)} was acknowledged, so the older value is also correct.`;
}

/** Explains why a server that the reader has timed out has not become the leader. */
function defeatText(passage: RaftPassage, id: number): string | undefined {
  const { before, after } = passage;
  const candidate = nodeOf(before, id);
  if (!candidate || nodeOf(after, id)?.role === 'leader') return undefined;
  const letter = letterOf(id);
  if (!reachOf(after, candidate).hasQuorum)
    return `${letter}’s requests can’t reach a majority, so it can’t be elected.`;
  const refusals = passage
    .all('raft.vote')
    .filter(({ event }) => event.candidate === id && !event.granted);
  const refusing = (reason?: string): number[] =>
    [
      ...new Set(
        refusals
          .filter(({ event }) => event.reason === (reason ?? event.reason))
          .map(({ node }) => node),
      ),
    ].sort();
  if (refusing('heard from leader').length > 0)
    return `The pre-vote rejects ${letter}, because the others have just heard from a leader. In basic Raft, ${letter} would have started an election.`;
  if (refusing('log is behind').length > 0)
    return `${letter} loses, because its log is behind that of ${lettersText(refusing('log is behind'))}. As leader, ${letter} could erase committed entries that it lacks.`;
  const term = refusals[0]?.event.term;
  if (term === undefined) return undefined;
  const isOld = refusals.every(({ node }) => isBehind(candidate, nodeOf(before, node) as NodeView));
  return `${letter} loses, because it is too late for the term ${term} vote of ${lettersText(refusing())}.${isOld ? ' In a later term, its old log would defeat it.' : ''}`;
}

function repairOf(passage: RaftPassage): StepDraft | undefined {
  const { action, before, after } = passage;
  const leader = workingLeader(before);
  if (action.until !== 'settled' || !leader) return undefined;
  const losers = passage.all('raft.truncate').map(({ node }) => node);
  const lost = mainEntry(nodeOf(after, losers[0] ?? 0)?.discarded?.entries ?? []);
  if (lost?.kind !== 'command') {
    const ids = before.nodes
      .filter(
        (node, at) => isBehind(node, leader) && !isBehind(after.nodes[at] as NodeView, leader),
      )
      .map(({ id }) => id);
    const caption = `The leader has sent the missing entries to ${lettersText(ids)}, so the logs match again.`;
    return ids.length > 0 ? { caption, focus: partsOf(ids), code: 'summary' } : undefined;
  }
  return {
    caption: sentence`The log is repaired. Discarding ${entryText(after, lost)} broke no promise, because that entry was never committed or acknowledged.`,
    focus: losers.map((id) => `discarded-${id}`),
    code: 'summary',
  };
}

/** Returns a running server that the working leader can reach, and that lacks a committed entry. */
export function laggardOf(state: RaftState): NodeView | undefined {
  const leader = workingLeader(state);
  if (!leader) return undefined;
  const side = sidesOf(state).find((ids) => ids.includes(leader.id)) ?? [];
  const lagging = leader.peers.filter(({ matchIndex }) => matchIndex < leader.log.commitIndex);
  return state.nodes.find(
    (node) =>
      node.machine === 'up' &&
      side.includes(node.id) &&
      lagging.some(({ peer }) => peer === node.id) &&
      isBehind(node, leader),
  );
}

/** Describes the cluster in one sentence. */
function standingOf(state: RaftState): StepDraft {
  const laggard = laggardOf(state);
  if (!laggard || laggard.role === 'leader') return situationOf(state);
  return {
    caption: `${letterOf(laggard.id)}’s log is behind the leader’s, until the leader sends it the missing entries.`,
    focus: partsOf([laggard.id]),
    code: 'summary',
  };
}

/** Describes the cluster at any event, including the middle of a pre-vote or of a write. */
export function stateText(state: RaftState): Caption {
  const leader = workingLeader(state);
  const asking = state.nodes.find(
    (node) => node.role === 'pre-candidate' && reachOf(state, node).hasQuorum,
  );
  if (state.violation) return captionOf(situationOf(state).caption);
  if (leader && leader.log.commitIndex < lastIndex(leader.log))
    return [
      `${letterOf(leader.id)} leads term ${leader.term}, and is waiting for a majority to confirm entry ${lastIndex(leader.log)}.`,
    ];
  if (asking) return [`${letterOf(asking.id)} has timed out, and is collecting pre-votes.`];
  return captionOf(standingOf(state).caption);
}
