// Glossary terms for replication, consensus and distributed storage.

import type { Term } from '../term.ts';

const MESSAGES = 'distribution/messages';
const ELECTION = 'distribution/election';
const REPLICATION = 'distribution/replication';
const SNAPSHOTS = 'distribution/snapshots';
const MEMBERSHIP = 'distribution/membership';
const LINEARIZABILITY = 'distribution/linearizability';
const RANGES = 'distribution/ranges';
const COMMIT = 'distribution/commit';
const MOVING = 'distribution/moving';

export const distribution: readonly Term[] = [
  {
    word: 'heartbeat',
    text: 'A small message that says “I am alive”, sent again and again. In Raft the leader sends it, so that no other server stands for election.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'net.send' },
  },
  {
    word: 'timeout',
    text: 'How long a server or a client waits before it takes silence for a failure. If it is short, slow servers are taken for dead; if it is long, dead ones are noticed late.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'peer.suspect' },
    markedIn: [],
  },
  {
    word: 'failure detector',
    also: ['suspicion'],
    text: 'The part of a server that decides whom to take for failed. It can’t be sure, because a slow server and a dead one look the same from outside.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'peer.suspect' },
  },
  {
    word: 'phi accrual',
    text: 'A failure detector that doesn’t say yes or no, but how surprising a silence is, judging by earlier heartbeats. Cassandra and Akka use one.',
    page: MESSAGES,
  },
  {
    word: 'fencing token',
    text: 'A number that goes up each time a lock is granted, and that every write carries. What is written to refuses a lower one, so a lock holder that was paused can’t do any harm.',
    page: MESSAGES,
  },
  {
    word: 'happened before',
    text: 'One event happened before another if it can have caused it: on the same server earlier, or through messages. If neither happened before the other, they are concurrent.',
    page: MESSAGES,
  },
  {
    word: 'concurrent',
    text: 'At the same time, as far as anyone can tell. Two calls are concurrent if neither had ended when the other began.',
    page: LINEARIZABILITY,
    markedIn: [],
  },
  {
    word: 'consensus',
    text: 'Several servers agree on one value, or on the next entry of a log, although some of them may fail. Raft and Paxos are protocols for it.',
    page: ELECTION,
  },
  {
    word: 'Raft',
    text: 'A protocol by which servers keep the same log: they elect a leader, and the leader says what comes next. A majority of them is enough to go on.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.role' },
    markedIn: ['memory', 'durability', 'tree', 'transactions'],
  },
  {
    word: 'leader',
    also: ['follower', 'candidate'],
    text: 'The one server of a Raft group that takes writes and sends them to the others, its followers. A follower that hears nothing from it becomes a candidate, and asks for votes. Elsewhere: primary.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.tally', nth: 2 },
    markedIn: [],
  },
  {
    word: 'election timeout',
    also: ['patience'],
    text: 'How long a follower waits for its leader before it stands for election. Each server draws its own anew each time, so that they don’t all stand at once.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.timer' },
  },
  {
    word: 'term',
    also: ['epoch'],
    text: 'A number that goes up with each election. Every message carries it, and a server that sees a higher one knows that its own leader may be out of date.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.vote' },
    markedIn: [],
  },
  {
    word: 'quorum',
    also: ['majority'],
    text: 'As many servers as have to agree, in Raft more than half. Any two majorities have a server in common, so they can’t decide differently.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.tally', nth: 2 },
  },
  {
    word: 'pre-vote',
    text: 'A server first asks whether it would get votes, and begins a new term only then. So one that was cut off doesn’t disturb a healthy leader when it comes back.',
    page: ELECTION,
    see: { figure: 'pre-vote', event: 'net.links', nth: 3 },
  },
  {
    word: 'check-quorum',
    text: 'A leader that hasn’t heard from a majority for an election timeout steps down. Otherwise it would keep its clients waiting while the others have a new leader.',
    page: ELECTION,
  },
  {
    word: 'committed',
    sense: 'in a replicated log',
    also: ['appended', 'replicated', 'applied'],
    text: 'An entry is appended to the leader’s log, replicated to others, and committed when a majority has it on disk. Then it can’t be lost, and each server applies it to its data.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'raft.commit', nth: 6 },
    markedIn: [],
  },
  {
    word: 'replicated state machine',
    text: 'Every server applies the same entries in the same order, so all of them have the same data. It works as long as applying an entry always has the same result.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'replica.apply' },
  },
  {
    word: 'log matching',
    text: 'Two logs that have an entry with the same index and term are equal up to there. Raft makes sure of it, because each append names the entry before it.',
    page: REPLICATION,
  },
  {
    word: 'persistent state',
    text: 'What a Raft server must have on disk before it answers: its term, its vote and its log. It can learn everything else again.',
    page: 'distribution/real-log',
  },
  {
    word: 'no-op',
    text: 'An empty entry that a new Raft leader appends at once. When it is committed, the leader knows that everything before it is committed, too.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'raft.append' },
  },
  {
    word: 'snapshot',
    sense: 'of a replicated log',
    also: ['log compaction'],
    text: 'A file with the whole state as of one entry, after which the log before that entry can be dropped. A server that has fallen too far behind gets the file instead of the entries. In a single database, a snapshot is a view as of one moment.',
    page: SNAPSHOTS,
    see: { figure: 'snapshots', event: 'replica.snapshot' },
    markedIn: ['distribution'],
  },
  {
    word: 'session',
    text: 'What servers remember of a client: its last request and the answer. So a request that is sent again is answered again, and not applied twice.',
    page: SNAPSHOTS,
    markedIn: [],
  },
  {
    word: 'configuration',
    text: 'The servers of a Raft group that have a vote. It is an entry in their log, and counts as soon as a server has it.',
    page: MEMBERSHIP,
    see: { figure: 'membership', event: 'raft.configuration' },
    markedIn: [],
  },
  {
    word: 'joint consensus',
    also: ['joint configuration', 'joint'],
    text: 'While the members of a Raft group change, decisions need a majority of the old members and one of the new. So the two can’t decide separately.',
    page: MEMBERSHIP,
    see: { figure: 'membership', event: 'raft.configuration' },
  },
  {
    word: 'learner',
    also: ['non-voting member'],
    text: 'A server that gets every entry of the log and has no vote. New members start like that, until they have caught up.',
    page: MEMBERSHIP,
  },
  {
    word: 'linearizable',
    also: ['linearizability'],
    text: 'Each call seems to take effect at one moment between its beginning and its answer. Clients can’t tell such a cluster from a single copy of the data.',
    page: LINEARIZABILITY,
    see: { figure: 'linearizability', event: 'check.verdict' },
  },
  {
    word: 'stale read',
    also: ['stale'],
    text: 'An answer with an old value, although a newer one had been acknowledged before the question was asked. Leaders that were replaced without noticing give such answers.',
    page: LINEARIZABILITY,
    see: { figure: 'leases', event: 'client.return', nth: 8 },
  },
  {
    word: 'ReadIndex',
    text: 'A leader answers a read only after a majority has confirmed that it still leads. That takes one round of small messages and no entry in the log.',
    page: LINEARIZABILITY,
    see: { figure: 'leases', event: 'raft.read' },
  },
  {
    word: 'lease',
    text: 'A right that ends by itself after a set time. With one, a leader answers reads without asking the others, which is correct only as long as clocks run at about the same pace.',
    page: LINEARIZABILITY,
    see: { figure: 'leases', event: 'raft.read' },
  },
  {
    word: 'client history',
    also: ['history', 'checker'],
    text: 'What clients have asked, what they were told, and when. A checker needs nothing else to say whether a database has answered correctly.',
    page: LINEARIZABILITY,
    see: { figure: 'linearizability', event: 'history.pick' },
  },
  {
    word: 'shard',
    also: ['range', 'partition', 'tablet', 'region'],
    text: 'A part of the data that is kept on servers of its own. Here shards are ranges of keys; other databases choose the shard by a hash of the key.',
    page: RANGES,
    see: { figure: 'ranges', event: 'map.begin' },
    markedIn: [],
  },
  {
    word: 'range map',
    also: ['map', 'routing table'],
    text: 'Says which servers have which range of keys. A client may use an old copy of it, because each server checks whether the range is still its own.',
    page: RANGES,
    see: { figure: 'ranges', event: 'map.change' },
    markedIn: [],
  },
  {
    word: 'two-phase commit',
    also: ['2PC'],
    text: 'A coordinator first asks every participant whether it can commit, and then tells all of them the decision. If the coordinator is gone in between, they have to wait with their locks.',
    page: COMMIT,
    see: { figure: 'two-phase', event: 'two-phase.vote' },
  },
  {
    word: 'coordinator',
    text: 'In two-phase commit, the server that asks the participants and decides. In FerrisDB, the coordinators are the servers that keep the log and the map of ranges.',
    page: COMMIT,
    see: { figure: 'two-phase', event: 'two-phase.decide' },
    markedIn: [],
  },
  {
    word: 'participant',
    text: 'A server that holds a part of the data that a transaction changes, in two-phase commit. Once it has voted yes, it may no longer abort by itself.',
    page: COMMIT,
    see: { figure: 'two-phase', event: 'two-phase.prepare' },
    markedIn: [],
  },
  {
    word: 'in doubt',
    text: 'The state of a participant that has voted yes and hasn’t heard the decision. It can neither commit nor abort, and keeps its locks.',
    page: COMMIT,
  },
  {
    word: 'intent',
    text: 'A value that counts only if a record elsewhere says that its transaction has committed. CockroachDB uses intents, and FerrisDB has none.',
    page: COMMIT,
    markedIn: [],
  },
  {
    word: 'storage server',
    text: 'A server that keeps ranges of data and answers reads. It decides nothing: it follows the log of the coordinators, and applies what concerns its ranges.',
    page: COMMIT,
    see: { figure: 'transfer', event: 'storage.apply' },
    markedIn: [],
  },
  {
    word: 'hot spot',
    also: ['hot key'],
    text: 'A range or a key that gets far more requests than others. A split helps if the requests are spread over several keys, and not if they all want the same one.',
    page: MOVING,
  },
  {
    word: 'heat map',
    text: 'A picture of load: keys in one direction, time in the other, and darker where there are more requests. A diagonal means keys that only grow.',
    page: MOVING,
    see: { figure: 'moving', event: 'load.second', nth: 2 },
  },
  {
    word: 'controller',
    text: 'A program that splits, moves and joins ranges by itself, by how large and how busy they are. Other databases call it a balancer or a placement driver.',
    page: MOVING,
    markedIn: [],
  },
  {
    word: 'replica eviction',
    text: 'Removing a failed storage server from the range map when no spare server can replace it. The coordinators can then discard the writes that they were keeping for that server.',
    page: MOVING,
    markedIn: [],
  },
];
