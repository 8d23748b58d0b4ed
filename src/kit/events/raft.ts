// Descriptions of the events of Raft, of the servers that it replicates, and of their clients.

import { DURABLE, VOLATILE } from '../text/concepts.ts';
import { plural } from '../text/format.ts';
import { letterOf, lettersText, msText, nameOf } from '../text/nodes.ts';
import { code, sentence } from '../text/sentence.ts';
import type { DescriptionsOf, WorldEventOf } from './description.ts';

const FOLLOWER_CAUSES: Partial<Record<WorldEventOf<'raft.role'>['reason'], string>> = {
  'higher term': ', because it has seen a higher term',
  'lost quorum': ', because it has lost contact with a majority',
  'disk hangs': ', because its disk can’t persist entries that the others already have',
  'pre-vote refused': ', because it lost the pre-vote',
  removed: ', because it was removed from the cluster',
};

const VOTE_DENIALS: Partial<Record<WorldEventOf<'raft.vote'>['reason'], string>> = {
  'old term': 'that term is stale',
  'voted already': 'it has already voted for another candidate',
  'log is behind': 'its own log is more up to date',
  'heard from leader': 'it has recently heard from a leader',
};

/** Display text for some `raft.drop` reasons. Any other reason is shown as the engine words it. */
const IGNORED: Readonly<Record<string, string>> = {
  'it answers another election': 'it belongs to a different election',
  'it is of an old term': 'its term is stale',
  'its entry is here': 'the log already contains that entry',
  'its sender is no member': 'the sender is not a member',
  'no election is under way': 'no election is in progress',
  'nobody waits for that read': 'that read is no longer pending',
  'this server leads no more': 'it is no longer the leader',
};

const PROGRESS = { probe: 'probes', replicate: 'replicates to', snapshot: 'sends a snapshot to' };
const SINGLE_ENTRIES = { noop: 'a no-op', configuration: 'a configuration', command: '1 entry' };

const letters = (ids: readonly number[]): string => ids.map(letterOf).join(', ');

export const RAFT_EVENTS: DescriptionsOf<'raft'> = {
  'raft.start'({ term, firstIndex, terms }, { who }) {
    const last = firstIndex + terms.length - 1;
    const log = last === 0 ? 'an empty log' : `a log that ends at index ${last}`;
    return `${who} starts in term ${term} with ${log}.`;
  },
  'raft.role'({ role, term, leader, reason }, { who }) {
    if (role === 'leader')
      return sentence`${who} wins a majority and becomes ${{ concept: 'leader' }} in term ${term}.`;
    if (role === 'candidate')
      return sentence`${who} starts an election for term ${term}. It becomes a ${{ concept: 'candidate' }} and votes for itself.`;
    if (role === 'pre-candidate')
      return `${who} times out and starts a pre-vote to find out whether it could win an election.`;
    const led = leader ? ` of ${letterOf(leader)}` : '';
    return sentence`${who} becomes a ${{ concept: 'follower' }}${led} in term ${term}${FOLLOWER_CAUSES[reason] ?? ''}.`;
  },
  'raft.timer': ({ timeoutTicks }, { who }) =>
    `${who} sets its election timeout to ${msText(timeoutTicks)}.`,
  'raft.vote'({ candidate, term, granted, pre, reason }, { who }) {
    const whom = letterOf(candidate);
    const vote = pre ? 'a pre-vote' : `its vote in term ${term}`;
    if (!granted) return `${who} denies ${whom} ${vote} because ${VOTE_DENIALS[reason] ?? reason}.`;
    return pre
      ? `${who} grants ${whom} a pre-vote for term ${term}.`
      : `${who} votes for ${whom} in term ${term}, and can’t vote for another candidate in that term.`;
  },
  'raft.tally'({ from, granted, pre, votes, needed }, { who, node }) {
    const tally = `has ${votes} of the ${needed} votes needed`;
    if (!granted) return `${who} is rejected by ${letterOf(from)} and ${tally}.`;
    const whose = from === node ? 'its own' : `${letterOf(from)}’s`;
    return `${who} counts ${whose} ${pre ? 'pre-vote' : 'vote'} and ${tally}.`;
  },
  'raft.append'({ firstIndex, kinds }, { who }) {
    const [kind = 'command'] = kinds;
    const appended =
      kinds.length === 1
        ? `${SINGLE_ENTRIES[kind]} at index ${firstIndex}`
        : `${kinds.length} entries at indexes ${firstIndex} to ${firstIndex + kinds.length - 1}`;
    return sentence`${who} appends ${appended}. The write is ${VOLATILE} until it is synced.`;
  },
  'raft.truncate': ({ removed, lastIndex }, { who }) =>
    sentence`${who} ${{ concept: 'lost', text: 'discards' }} ${plural(removed, 'entry', 'entries')} after index ${lastIndex} because of a conflict with the leader’s log.`,
  'raft.persisted': ({ term, lastIndex }, { who }) =>
    sentence`${who}’s term (${term}), vote and log up to index ${lastIndex} are now ${DURABLE}.`,
  'raft.reject': ({ previousTerm, previousIndex, conflictIndex }, { who }) =>
    `${who} rejects the append because it has no entry from term ${previousTerm} at index ${previousIndex}. It asks the leader to retry from index ${conflictIndex}.`,
  'raft.progress': ({ peer, state, matchIndex, nextIndex }, { who }) =>
    `${who} ${PROGRESS[state]} ${letterOf(peer)}. Their logs match up to index ${matchIndex}, and the next index to send is ${nextIndex}.`,
  'raft.amnesia': ({ peer, index }, { who }) =>
    sentence`${letterOf(peer)} has lost entry ${index}, which it had reported as ${DURABLE}, so ${who} tells it to shut down.`,
  'raft.commit': ({ index }, { who }) =>
    sentence`${who} learns that all entries up to index ${index} are ${{ concept: 'committed' }}.`,
  'raft.configuration'({ configuration: { voters, outgoing, learners } }, { who }) {
    const joint = outgoing.length ? ` and a majority of ${letters(outgoing)}` : '';
    const more = learners.length
      ? ` ${letters(learners)} ${learners.length === 1 ? 'is a learner' : 'are learners'}.`
      : '';
    return `${who}’s configuration now requires a majority of ${letters(voters)}${joint}.${more}`;
  },
  'raft.absent'({ servers, voters, refused }) {
    const reason = `${letters(voters)} would have no quorum without ${lettersText(servers)}`;
    return refused
      ? `The leader rejects the change because ${reason}, which did not respond.`
      : `The leader defers the change and waits for a response, because ${reason}.`;
  },
  'raft.transfer': ({ to }, { who }) => `${who} transfers leadership to ${letterOf(to)}.`,
  'raft.compact': ({ firstIndex }, { who }) =>
    `${who} discards the entries before index ${firstIndex}, which its snapshot now covers.`,
  'raft.snapshot.send': ({ to, index, offsetBytes, totalBytes }, { who }) =>
    `${who} sends ${letterOf(to)} a chunk of its snapshot at index ${index}, starting at byte ${offsetBytes} of ${totalBytes}.`,
  'raft.snapshot.install': ({ index }, { who }) =>
    `${who} installs the leader’s snapshot at index ${index}.`,
  'raft.read': ({ lease, index }, { who }) =>
    lease
      ? `${who} holds a lease, so it can serve the read immediately.`
      : `${who} has confirmed the read index, and can serve the read once it has applied entry ${index}.`,
  'raft.drop': ({ message, from, reason }, { who }) =>
    sentence`${who} ignores ${code(message)} from ${letterOf(from)} because ${IGNORED[reason] ?? reason}.`,
};

export const REPLICA_EVENTS: DescriptionsOf<'replica' | 'client'> = {
  'replica.drop': (_, { who }) => `${who} drops a message that it can’t decode.`,
  'replica.apply': ({ index, duplicate, request, client, call }, { who }) =>
    duplicate
      ? `${who} skips entry ${index} because it has already applied request ${request} from ${nameOf(client)}.`
      : sentence`${who} applies entry ${index}, ${code(call)}${client ? ` from ${nameOf(client)}` : ''}.`,
  'replica.full': (_, { who }) =>
    `${who}’s disk is full, so it suspends itself and will retry later.`,
  'replica.snapshot': ({ sizeBytes, index }, { who }) =>
    `${who} has written a ${sizeBytes}-byte snapshot at index ${index}.`,
  'replica.restore': ({ index }, { who }) =>
    `${who} restores its state machine as of index ${index}.`,

  'client.invoke': (event, { who }) =>
    event.call === 'configure'
      ? `Client ${who} requests a configuration with the voters ${lettersText((event.value ?? '').split(',').map(Number))}.`
      : sentence`Client ${who} calls ${code(callText(event))}.`,
  'client.send': ({ to, attempt }, { who }) =>
    `Client ${who} sends its request to ${letterOf(to)}${attempt > 1 ? ` (attempt ${attempt})` : ''}.`,
  'client.return'({ request, outcome, value }, { who, node, findEarlier }) {
    const invoked = findEarlier(
      'client.invoke',
      (event, client) => client === node && event.request === request,
    );
    const call = code(invoked ? `${invoked.call} ${invoked.key}` : `request ${request}`);
    if (outcome === 'unknown')
      return sentence`Client ${who} gives up on ${call}. The outcome is unknown, and it may still take effect.`;
    if (outcome === 'failed')
      return sentence`Client ${who} learns that ${call} failed and had no effect.`;
    if (invoked?.call === 'configure')
      return `Client ${who} is notified that the membership change is complete.`;
    return invoked?.value === null
      ? sentence`Client ${who}’s ${call} returns ${code(value ?? 'nothing')}.`
      : sentence`Client ${who} receives an acknowledgment for ${call}.`;
  },
};

function callText({ call, key, value, expected }: WorldEventOf<'client.invoke'>): string {
  if (expected !== null) return `${call} ${key}: ${expected} → ${value}`;
  return value === null ? `${call} ${key}` : `${call} ${key} = ${value}`;
}
