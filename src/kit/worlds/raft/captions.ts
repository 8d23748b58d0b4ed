// One-sentence captions for cluster events, built from the event and the state after it.

import { letterOf, msText, nameOf } from '../../draw/nodes.ts';
import type {
  EngineEvent,
  RaftEvent,
  Recorded,
  ReplicaEvent,
  SimEvent,
  WorldEvent,
} from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import { DURABLE, VOLATILE } from '../../play/concepts.ts';
import { code, sentence } from '../../play/sentence.ts';
import { capitalize, plural } from '../../ui/format.ts';
import type { ClusterState } from '../projections/cluster.ts';
import { fileCaption } from './file-captions.ts';
import { withLetters } from './violation-text.ts';

type Of<T extends WorldEvent['type']> = Extract<WorldEvent, { type: T }>;

export function clusterCaption(entry: Recorded<WorldEvent>, state: ClusterState): Caption {
  const { event, node, timeTicks } = entry;
  const family = event.type.slice(0, event.type.indexOf('.'));
  if (family === 'net') return ofNetwork(event as SimEvent, state, timeTicks);
  if (family === 'node' || family === 'sim') return ofMachine(event as SimEvent, node);
  if (family === 'raft') return ofRaft(event as RaftEvent, node);
  if (family === 'replica' || family === 'client')
    return ofStore(event as ReplicaEvent, node, state);
  return fileCaption(event as EngineEvent, node);
}

function ofNetwork(event: SimEvent, state: ClusterState, nowTicks: number): Caption {
  switch (event.type) {
    case 'net.send': {
      const { from, to, name, note, arrivesAtTicks } = event;
      const when =
        arrivesAtTicks === undefined ? '' : `, to arrive in ${msText(arrivesAtTicks - nowTicks)}`;
      return sentence`${letterOf(from)} sends ${code(note ? `${name} (${note})` : name)} to ${letterOf(to)}${when}.`;
    }
    case 'net.deliver':
      return sentence`${letterOf(event.to)} receives ${code(nameIn(state, event.message))} from ${letterOf(event.from)}.`;
    case 'net.drop':
      return [
        'The message ',
        { code: nameIn(state, event.message) },
        ` from ${letterOf(event.from)} to ${letterOf(event.to)} is `,
        { concept: 'lost' },
        ` because ${DROPPED[event.reason]}.`,
      ];
    case 'net.duplicate':
      return sentence`${letterOf(event.to)} will receive ${code(nameIn(state, event.message))} a second time.`;
    case 'net.delay':
      return sentence`${code(nameIn(state, event.message))} is delayed until ${msText(event.arrivesAtTicks)}.`;
    case 'net.corrupt':
      return sentence`One bit of ${code(nameIn(state, event.message))} is ${{ concept: 'corrupt', text: 'flipped' }} in transit.`;
    case 'net.links':
      return linksText(event, state);
    default:
      return [event.type];
  }
}

const DROPPED: Readonly<Record<Of<'net.drop'>['reason'], string>> = {
  loss: 'the network dropped it',
  severed: 'the link is cut',
  'node is down': 'the receiver is down',
  'queue is full': 'the link’s queue is full',
  'dropped by hand': 'you dropped it',
};

function nameIn({ network }: ClusterState, id: number): string {
  return network.messages.find((message) => message.id === id)?.name ?? `message ${id}`;
}

function linksText({ severed }: Of<'net.links'>, { nodes }: ClusterState): Caption {
  if (severed.length === 0) return ['The network heals, so every link works again.'];
  const deaf = nodes.filter(({ id }) => severed.some(([from]) => from === id)).length;
  const links = severed.length === 1 ? 'link is' : 'links are';
  return [
    `${severed.length} one-way ${links} cut, so ${plural(deaf, 'server')} can’t reach every peer.`,
  ];
}

function ofMachine(event: SimEvent, node: number): Caption {
  const Who = capitalize(nameOf(node));
  switch (event.type) {
    case 'node.start':
      return event.boot > 1 ? [`${Who} restarts and recovers from its disk.`] : [`${Who} starts.`];
    case 'node.crash':
      return [`${Who} loses power, and its in-memory state is `, { concept: 'lost' }, '.'];
    case 'node.fail':
      return [`${Who} stops: ${event.message}`];
    case 'node.pause':
      return [`${Who} is paused, and its incoming messages are queued.`];
    case 'node.resume':
      return [`${Who} resumes and processes its queued messages.`];
    case 'node.slow':
      return event.stepTicks > 0
        ? [`${Who} is slow: each step takes ${msText(event.stepTicks)}.`]
        : [`${Who} is back to normal speed.`];
    case 'node.clock':
      return [`${Who}’s clock ${clockText(event)}.`];
    case 'node.disk':
      if (event.lies)
        return sentence`${Who}’s disk starts to lie: it reports writes as ${DURABLE} without persisting them.`;
      if (event.stuck) return [`${Who}’s disk hangs, so no fsync completes.`];
      return event.syncTicks > 0
        ? [`${Who}’s disk now takes ${msText(event.syncTicks)} per fsync.`]
        : [`${Who}’s disk is healthy again.`];
    case 'node.disk.replace':
      return [
        `${Who}’s disk is replaced with ${event.files === 0 ? 'an empty one' : 'an older copy'}.`,
      ];
    case 'sim.violation':
      return sentence`${{ concept: 'corrupt', text: 'Violation' }} of ${event.invariant}: ${withLetters(event.message)}.`;
    default:
      return [event.type];
  }
}

function clockText({ ratePpm, jumpTicks, wallStepTicks }: Of<'node.clock'>): string {
  if (wallStepTicks) return `shifts its time of day by ${msText(wallStepTicks)}`;
  if (jumpTicks) return `jumps by ${msText(jumpTicks)}`;
  if (ratePpm === 0) return 'runs at normal speed again';
  return `runs ${Math.abs(ratePpm) / 10_000}% ${ratePpm > 0 ? 'fast' : 'slow'}`;
}

function ofRaft(event: RaftEvent, node: number): Caption {
  const who = letterOf(node);
  switch (event.type) {
    case 'raft.start': {
      const last = event.firstIndex + event.terms.length - 1;
      const log = last === 0 ? 'an empty log' : `a log that ends at index ${last}`;
      return [`${who} starts in term ${event.term} with ${log}.`];
    }
    case 'raft.role':
      return roleText(event, who);
    case 'raft.timer':
      return [`${who} sets its election timeout to ${msText(event.timeoutTicks)}.`];
    case 'raft.vote':
      return voteText(event, who);
    case 'raft.tally':
      return tallyText(event, who, node);
    case 'raft.append':
      return appendText(event, who);
    case 'raft.truncate':
      return [
        `${who} `,
        { concept: 'lost', text: 'discards' },
        ` ${plural(event.removed, 'entry', 'entries')} after index ${event.lastIndex} because of a conflict with the leader’s log.`,
      ];
    case 'raft.persisted':
      return sentence`${who}’s term (${event.term}), vote and log up to index ${event.lastIndex} are now ${DURABLE}.`;
    case 'raft.reject':
      return [
        `${who} rejects the append because it has no entry from term ${event.previousTerm} at index ${event.previousIndex}. It asks the leader to retry from index ${event.conflictIndex}.`,
      ];
    case 'raft.progress':
      return progressText(event, who);
    case 'raft.commit':
      return sentence`${who} learns that all entries up to index ${event.index} are ${{ concept: 'committed' }}.`;
    default:
      return ofMembers(event, who);
  }
}

function roleText({ role, term, leader, reason }: Of<'raft.role'>, who: string): Caption {
  if (role === 'leader')
    return [`${who} wins a majority and becomes `, { concept: 'leader' }, ` in term ${term}.`];
  if (role === 'candidate')
    return sentence`${who} starts an election for term ${term}. It becomes a ${{ concept: 'candidate' }} and votes for itself.`;
  if (role === 'pre-candidate')
    return [`${who} times out and starts a pre-vote to find out whether it could win an election.`];
  const led = leader ? ` of ${letterOf(leader)}` : '';
  const because: Partial<Record<typeof reason, string>> = {
    'higher term': ', because it has seen a higher term',
    'lost quorum': ', because it has lost contact with a majority',
    'disk hangs': ', because its disk can’t persist entries that the others already have',
    'pre-vote refused': ', because it lost the pre-vote',
    removed: ', because it was removed from the cluster',
  };
  return sentence`${who} becomes a ${{ concept: 'follower' }}${led} in term ${term}${because[reason] ?? ''}.`;
}

function tallyText(event: Of<'raft.tally'>, who: string, node: number): Caption {
  const { from, granted, pre, votes, needed } = event;
  const has = `has ${votes} of the ${needed} votes needed`;
  if (!granted) return [`${who} is rejected by ${letterOf(from)} and ${has}.`];
  const what = pre ? 'pre-vote' : 'vote';
  if (from === node) return [`${who} counts its own ${what} and ${has}.`];
  return [`${who} counts ${letterOf(from)}’s ${what} and ${has}.`];
}

function voteText(
  { candidate, term, granted, pre, reason }: Of<'raft.vote'>,
  who: string,
): Caption {
  const whom = letterOf(candidate);
  if (pre)
    return granted
      ? [`${who} grants ${whom} a pre-vote for term ${term}.`]
      : [`${who} denies ${whom} a pre-vote because ${REFUSED[reason] ?? reason}.`];
  return granted
    ? [
        `${who} votes for ${whom} in term ${term}, and can’t vote for another candidate in that term.`,
      ]
    : [`${who} denies ${whom} its vote in term ${term} because ${REFUSED[reason] ?? reason}.`];
}

const REFUSED: Partial<Record<Of<'raft.vote'>['reason'], string>> = {
  'old term': 'that term is stale',
  'voted already': 'it has already voted for another candidate',
  'log is behind': 'its own log is more up to date',
  'heard from leader': 'it has recently heard from a leader',
};

function appendText({ firstIndex, terms, kinds }: Of<'raft.append'>, who: string): Caption {
  const last = firstIndex + terms.length - 1;
  const what =
    kinds.length === 1 && kinds[0] !== 'command'
      ? kinds[0] === 'noop'
        ? 'a no-op'
        : 'a configuration'
      : plural(terms.length, 'entry', 'entries');
  const where = firstIndex === last ? `at index ${last}` : `at indexes ${firstIndex} to ${last}`;
  return sentence`${who} appends ${what} ${where}. The write is ${VOLATILE} until it is synced.`;
}

function progressText(
  { peer, state, matchIndex, nextIndex }: Of<'raft.progress'>,
  who: string,
): Caption {
  const how = { probe: 'probes', replicate: 'replicates to', snapshot: 'sends a snapshot to' }[
    state
  ];
  return [
    `${who} ${how} ${letterOf(peer)}. Their logs match up to index ${matchIndex}, and the next index to send is ${nextIndex}.`,
  ];
}

function ofMembers(event: RaftEvent, who: string): Caption {
  switch (event.type) {
    case 'raft.configuration': {
      const { voters, outgoing, learners } = event.configuration;
      const letters = (ids: readonly number[]) => ids.map(letterOf).join(', ');
      const joint = outgoing.length ? ` and a majority of ${letters(outgoing)}` : '';
      const more = learners.length
        ? ` ${letters(learners)} ${learners.length === 1 ? 'is a learner' : 'are learners'}.`
        : '';
      return [
        `${who}’s configuration now requires a majority of ${letters(voters)}${joint}.${more}`,
      ];
    }
    case 'raft.transfer':
      return [`${who} transfers leadership to ${letterOf(event.to)}.`];
    case 'raft.absent': {
      const missing = event.servers.map(letterOf).join(' and ');
      const what = `${event.voters.map(letterOf).join(', ')} would have no quorum without ${missing}`;
      return [
        event.refused
          ? `The leader rejects the change because ${what}, which did not respond.`
          : `The leader defers the change and waits for a response, because ${what}.`,
      ];
    }
    case 'raft.amnesia':
      return sentence`${letterOf(event.peer)} has lost entry ${event.index}, which it had reported as ${DURABLE}, so ${who} tells it to shut down.`;
    case 'raft.compact':
      return [
        `${who} discards the entries before index ${event.firstIndex}, which its snapshot now covers.`,
      ];
    case 'raft.snapshot.send':
      return [
        `${who} sends ${letterOf(event.to)} a chunk of its snapshot at index ${event.index}, starting at byte ${event.offsetBytes} of ${event.totalBytes}.`,
      ];
    case 'raft.snapshot.install':
      return [`${who} installs the leader’s snapshot at index ${event.index}.`];
    case 'raft.read':
      return [
        event.lease
          ? `${who} holds a lease, so it can serve the read immediately.`
          : `${who} has confirmed the read index, and can serve the read once it has applied entry ${event.index}.`,
      ];
    case 'raft.drop':
      return sentence`${who} ignores ${code(event.message)} from ${letterOf(event.from)} because ${IGNORED[event.reason] ?? event.reason}.`;
    default:
      return [event.type];
  }
}

/** Display text for `raft.drop` reasons, which can't be reworded because traces are hashed. */
const IGNORED: Readonly<Record<string, string>> = {
  'it answers another election': 'it belongs to a different election',
  'it is of an old term': 'its term is stale',
  'its entry is here': 'the log already contains that entry',
  'its sender is no member': 'the sender is not a member',
  'no election is under way': 'no election is in progress',
  'nobody waits for that read': 'that read is no longer pending',
  'this server leads no more': 'it is no longer the leader',
};

function ofStore(event: ReplicaEvent, node: number, state: ClusterState): Caption {
  const who = letterOf(node);
  switch (event.type) {
    case 'replica.apply':
      return event.duplicate
        ? [
            `${who} skips entry ${event.index} because it has already applied request ${event.request} from ${nameOf(event.client)}.`,
          ]
        : sentence`${who} applies entry ${event.index}, ${code(event.call)}${event.client ? ` from ${nameOf(event.client)}.` : '.'}`;
    case 'replica.full':
      return [`${who}’s disk is full, so it suspends itself and will retry later.`];
    case 'replica.snapshot':
      return [`${who} has written a ${event.sizeBytes}-byte snapshot at index ${event.index}.`];
    case 'replica.restore':
      return [`${who} restores its state machine as of index ${event.index}.`];
    case 'client.invoke':
      return [`Client ${who} calls `, { code: callText(event) }, '.'];
    case 'client.send':
      return [
        `Client ${who} sends its request to ${letterOf(event.to)}${event.attempt > 1 ? ` (attempt ${event.attempt})` : ''}.`,
      ];
    case 'client.return':
      return returnText(event, who, state, node);
    default:
      return [`${who} drops a message that it can’t decode.`];
  }
}

function callText({ call, key, value, expected }: Of<'client.invoke'>): string {
  if (expected !== null) return `${call} ${key}: ${expected} → ${value}`;
  return value === null ? `${call} ${key}` : `${call} ${key} = ${value}`;
}

function returnText(
  { request, outcome, value }: Of<'client.return'>,
  who: string,
  { operations }: ClusterState,
  client: number,
): Caption {
  const asked = operations.findLast((one) => one.client === client && one.request === request);
  const what = { code: asked ? `${asked.call} ${asked.key}` : `request ${request}` };
  if (outcome === 'unknown')
    return [
      `Client ${who} gives up on `,
      what,
      '. The outcome is unknown, and it may still take effect.',
    ];
  if (outcome === 'failed')
    return [`Client ${who} learns that `, what, ' failed and had no effect.'];
  if (asked?.value === null)
    return [`Client ${who}’s `, what, ' returns ', { code: value ?? 'nothing' }, '.'];
  return [`Client ${who} receives an acknowledgment for `, what, '.'];
}
