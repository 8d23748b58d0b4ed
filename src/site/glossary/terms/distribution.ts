// Glossary terms for replication, consensus and distributed storage.

import type { Term } from '../term.ts';

const LAG = 'distribution/replica-lag';
const MESSAGES = 'distribution/messages';
const ELECTION = 'distribution/election';
const REPLICATION = 'distribution/replication';
const SNAPSHOTS = 'distribution/snapshots';
const MEMBERSHIP = 'distribution/membership';
const LINEARIZABILITY = 'distribution/linearizability';
const RANGES = 'distribution/ranges';
const COMMIT = 'distribution/commit';
const SCALING = 'distribution/scaling-writes';
const MOVING = 'distribution/moving';
const PRIMARY_BACKUP = 'workshop/raft/primary-backup';

export const distribution: readonly Term[] = [
  {
    word: 'replication lag',
    also: ['replica lag', 'replication delay'],
    text: 'The delay between a write on the leader and the moment that a follower applies it. Until then, a read from that follower returns the old value.',
    page: LAG,
  },
  {
    word: 'read replica',
    also: ['hot standby', 'read-only replica'],
    text: 'A follower that serves reads, to take load off the leader. Its data can be stale because of replication lag.',
    page: LAG,
  },
  {
    word: 'log position',
    also: ['LSN', 'log sequence number'],
    text: 'The number of a record in a log, which also measures how far a replica has caught up. PostgreSQL uses a byte offset, called a log sequence number (LSN).',
    page: LAG,
    markedIn: ['distribution'],
  },
  {
    word: 'asynchronous replication',
    text: 'Replication in which the leader acknowledges a write without waiting for any follower. Writes are fast, but a failover can lose the most recent ones.',
    page: LAG,
  },
  {
    word: 'synchronous replication',
    text: 'Replication in which the leader acknowledges a write only after one or more followers have stored it. The write survives the loss of the leader, at the cost of a round trip.',
    page: LAG,
  },
  {
    word: 'read-your-writes',
    also: ['read-after-write consistency', 'read your own writes'],
    text: 'The guarantee that a client’s reads reflect all of its own acknowledged writes. A client gets it by reading from the leader, or from a follower that has reached the log position of its last write.',
    page: LAG,
  },
  {
    word: 'majority',
    text: 'More than half of the servers in a group, such as two of three. Any two majorities have a server in common, so every majority includes a server that has a write that an earlier majority stored.',
    page: LAG,
    markedIn: [],
  },
  {
    word: 'CAP theorem',
    also: ['CAP', 'Brewer’s theorem'],
    text: 'The result that a replicated system can’t guarantee both consistency (linearizability) and availability when the network can be partitioned. A server that is cut off must either respond with data that may be stale, or not respond.',
    page: LAG,
  },
  {
    word: 'heartbeat',
    text: 'A small message sent periodically to show that a server is alive. In Raft, the leader sends heartbeats to keep its followers from starting an election.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'net.send' },
  },
  {
    word: 'timeout',
    text: 'How long a server or client waits for a message before it assumes a failure. A short timeout mistakes slow servers for failed ones, and a long timeout delays the detection of real failures.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'peer.suspect' },
    markedIn: [],
  },
  {
    word: 'failure detector',
    also: ['suspicion'],
    text: 'The component that decides whether another server has failed. It can never be certain, because a slow server is indistinguishable from a crashed one.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'peer.suspect' },
  },
  {
    word: 'phi accrual',
    text: 'A failure detector that reports a level of suspicion instead of a yes or no, based on the intervals between past heartbeats. Cassandra and Akka use one.',
    page: MESSAGES,
  },
  {
    word: 'fencing token',
    text: 'A number that increases each time a lock is granted and that accompanies every write. The storage service rejects writes with an outdated token, so a paused former lock holder can’t corrupt the data.',
    page: MESSAGES,
  },
  {
    word: 'happened before',
    text: 'Event A happened before event B if A could have caused B, either by preceding it on the same server or through a chain of messages. If neither happened before the other, the events are concurrent.',
    page: MESSAGES,
  },
  {
    word: 'concurrent',
    text: 'Overlapping in time. Two operations are concurrent if neither finished before the other started.',
    page: LINEARIZABILITY,
    markedIn: [],
  },
  {
    word: 'consensus',
    text: 'The problem of getting several servers to agree on a value, such as the next log entry, even if some of them fail. Raft and Paxos are consensus protocols.',
    page: ELECTION,
  },
  {
    word: 'Raft',
    text: 'A consensus protocol that keeps a log identical on several servers. The servers elect a leader, which orders the entries, and the group stays available as long as a majority is up.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.role' },
    markedIn: ['memory', 'durability', 'tree', 'transactions'],
  },
  {
    word: 'leader',
    also: ['follower', 'candidate'],
    text: 'The server that accepts writes and replicates them to the other servers, its followers. In Raft, a follower that stops hearing from the leader becomes a candidate and requests votes. Other systems call the leader the primary.',
    page: LAG,
    see: { figure: 'election', event: 'raft.tally', nth: 2 },
    markedIn: [],
  },
  {
    word: 'election timeout',
    text: 'How long a follower waits to hear from the leader before it starts an election. The timeout is randomized, so that servers rarely become candidates at the same time.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.timer' },
  },
  {
    word: 'term',
    also: ['epoch'],
    text: 'A number that increases with each election. Every Raft message carries the sender’s term, so a server that sees a higher term knows that its own is out of date.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.vote' },
    markedIn: [],
  },
  {
    word: 'quorum',
    text: 'The number of servers that must agree on a decision, which in Raft is a majority. Any two majorities overlap in at least one server, so they can’t make conflicting decisions.',
    page: ELECTION,
    see: { figure: 'election', event: 'raft.tally', nth: 2 },
  },
  {
    word: 'pre-vote',
    text: 'A Raft extension in which a server checks that it could win an election before it increments its term. It keeps a server that rejoins after a partition from disrupting a healthy leader.',
    page: ELECTION,
    see: { figure: 'pre-vote', event: 'net.links', nth: 3 },
  },
  {
    word: 'check-quorum',
    text: 'A Raft extension in which a leader steps down if it hasn’t heard from a majority for an election timeout. Without it, an isolated leader would keep its clients waiting after the other servers have elected a new one.',
    page: ELECTION,
  },
  {
    word: 'committed',
    sense: 'in a replicated log',
    also: ['appended', 'replicated', 'applied'],
    text: 'An entry is appended to the leader’s log, replicated to the followers, and committed once a majority has stored it durably. A committed entry can’t be lost, and every server eventually applies it.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'raft.commit', nth: 6 },
    markedIn: [],
  },
  {
    word: 'replicated state machine',
    also: ['state machine replication', 'state machine'],
    text: 'A design in which every server applies the same log entries in the same order and therefore reaches the same state. Applying an entry must be deterministic.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'replica.apply' },
  },
  {
    word: 'log matching',
    text: 'The Raft property that two logs with an entry of the same index and term are identical up to that entry. Raft enforces it by including the index and term of the preceding entry in every append request.',
    page: REPLICATION,
  },
  {
    word: 'persistent state',
    text: 'The state that a Raft server must make durable before it responds: its term, its vote and its log. Everything else can be rebuilt after a restart.',
    page: 'distribution/real-log',
  },
  {
    word: 'no-op',
    text: 'An empty entry that a new Raft leader appends as soon as it is elected. Committing the no-op also commits all earlier entries.',
    page: REPLICATION,
    see: { figure: 'replication', event: 'raft.append' },
  },
  {
    word: 'snapshot',
    sense: 'of a replicated log',
    also: ['log compaction'],
    text: 'A file that contains the entire state as of one log entry, so that the log up to that entry can be discarded. A follower that has fallen too far behind receives the snapshot instead of the entries. In a single database, a snapshot is a consistent view of the data.',
    page: SNAPSHOTS,
    see: { figure: 'snapshots', event: 'replica.snapshot' },
    markedIn: ['distribution'],
  },
  {
    word: 'session',
    text: 'The state that servers keep for each client: its last request and the response. A retried request receives the saved response instead of being applied twice.',
    page: SNAPSHOTS,
    markedIn: [],
  },
  {
    word: 'configuration',
    text: 'The set of voting members of a Raft group. It is stored as a log entry, and takes effect on each server as soon as that server appends it.',
    page: MEMBERSHIP,
    see: { figure: 'membership', event: 'raft.configuration' },
    markedIn: [],
  },
  {
    word: 'joint consensus',
    also: ['joint configuration', 'joint'],
    text: 'A transitional phase of a Raft membership change, in which every decision needs a majority of both the old and the new members. It keeps the two sets from making decisions independently.',
    page: MEMBERSHIP,
    see: { figure: 'membership', event: 'raft.configuration' },
  },
  {
    word: 'learner',
    also: ['non-voting member'],
    text: 'A server that receives the log but doesn’t vote. A new member joins as a learner and is promoted once it has caught up.',
    page: MEMBERSHIP,
  },
  {
    word: 'linearizable',
    also: ['linearizability'],
    text: 'A system is linearizable if each operation appears to take effect at a single instant between its request and its response. To clients, a linearizable cluster behaves like a single copy of the data.',
    page: LINEARIZABILITY,
    see: { figure: 'linearizability', event: 'check.verdict' },
  },
  {
    word: 'stale read',
    also: ['stale'],
    text: 'A read that returns an old value even though a newer write was acknowledged before the read began. A lagging follower can serve stale reads, and so can a leader that doesn’t know that it has been replaced.',
    page: LAG,
    see: { figure: 'leases', event: 'client.return', nth: 8 },
  },
  {
    word: 'ReadIndex',
    text: 'A protocol in which the leader serves a read only after a majority confirms that it is still the leader. It costs one round of heartbeats and adds no log entry.',
    page: LINEARIZABILITY,
    see: { figure: 'leases', event: 'raft.read' },
  },
  {
    word: 'lease',
    text: 'A right that expires after a fixed time. A leader that holds a lease can serve reads without contacting its followers, which is safe only if their clocks run at nearly the same rate.',
    page: LINEARIZABILITY,
    see: { figure: 'leases', event: 'raft.read' },
  },
  {
    word: 'client history',
    also: ['history', 'checker'],
    text: 'A record of the requests that clients sent and the responses that they received, with their times. A checker can verify a database’s consistency from this history alone.',
    page: LINEARIZABILITY,
    see: { figure: 'linearizability', event: 'history.pick' },
  },
  {
    word: 'shard',
    also: ['sharding', 'partitioning', 'range', 'partition', 'tablet', 'region'],
    text: 'A subset of the data that is assigned to its own servers; dividing data this way is called sharding. FerrisDB shards by key range, whereas some databases shard by a hash of the key.',
    page: RANGES,
    see: { figure: 'ranges', event: 'map.begin' },
    markedIn: [],
  },
  {
    word: 'range map',
    also: ['map', 'routing table'],
    text: 'The table that records which servers hold each key range. Clients can safely cache it, because a server rejects requests for a range that it no longer holds.',
    page: RANGES,
    see: { figure: 'ranges', event: 'map.change' },
    markedIn: [],
  },
  {
    word: 'two-phase commit',
    also: ['2PC'],
    text: 'A protocol in which a coordinator first asks every participant to prepare, and then tells them all whether to commit or abort. If the coordinator fails between the phases, the participants must wait and keep their locks.',
    page: COMMIT,
    see: { figure: 'two-phase', event: 'two-phase.vote' },
  },
  {
    word: 'coordinator',
    text: 'In two-phase commit, the server that collects the votes and decides the outcome. In FerrisDB, the coordinators are the servers that replicate the log, detect conflicts and maintain the range map; FoundationDB uses the word for a narrower role.',
    page: RANGES,
    see: { figure: 'two-phase', event: 'two-phase.decide' },
    markedIn: [],
  },
  {
    word: 'participant',
    text: 'In two-phase commit, a server that holds some of the data that a transaction changes. After it has voted yes, it can no longer abort on its own.',
    page: COMMIT,
    see: { figure: 'two-phase', event: 'two-phase.prepare' },
    markedIn: [],
  },
  {
    word: 'in doubt',
    text: 'The state of a participant that has voted yes but hasn’t learned the outcome. It can neither commit nor abort, so it keeps its locks.',
    page: COMMIT,
  },
  {
    word: 'intent',
    also: ['write intent'],
    text: 'A provisional write that takes effect only if a separate record shows that its transaction committed. CockroachDB uses intents; FerrisDB doesn’t.',
    page: COMMIT,
    markedIn: [],
  },
  {
    word: 'storage server',
    text: 'A server that stores key ranges and serves reads. It takes no part in commit decisions: it follows the coordinators’ log and applies the writes to its own ranges.',
    page: RANGES,
    see: { figure: 'crash-transfer', event: 'transfer.deliver' },
    markedIn: [],
  },
  {
    word: 'hotspot',
    anchor: 'hot-spot',
    also: ['hot spot', 'hot key'],
    text: 'A key or range that receives far more requests than the others. Splitting the range helps if the requests are spread over several keys, but not if they all go to one key.',
    page: MOVING,
  },
  {
    word: 'heat map',
    text: 'A chart of load with keys on one axis, time on the other, and color for the request rate. A diagonal line indicates sequential keys.',
    page: MOVING,
    see: { figure: 'balance', event: 'load.second', nth: 2 },
  },
  {
    word: 'controller',
    text: 'The component that automatically splits, moves and merges ranges according to their size and load. Other databases call it a balancer or a placement driver.',
    page: MOVING,
    markedIn: [],
  },
  {
    word: 'replica eviction',
    text: 'Removing a failed storage server from the range map when no spare server can replace it. The coordinators can then discard the writes that they were keeping for that server.',
    page: MOVING,
    markedIn: [],
  },
  {
    word: 'in flight',
    text: 'A message is in flight if it has been sent but not yet delivered. A request is in flight until its response arrives or it times out.',
    page: MESSAGES,
    see: { figure: 'messages', event: 'net.send' },
    markedIn: [],
  },
  {
    word: 'network partition',
    text: 'A network failure that keeps some servers from reaching others while they all continue to run. A server can’t tell a partition from a crash of its peers.',
    page: LAG,
  },
  {
    word: 'split brain',
    also: ['split-brain'],
    text: 'A failure in which two servers both act as the leader and accept conflicting writes, typically during a network partition. Raft prevents it by requiring a majority for every election and every commit.',
    page: ELECTION,
  },
  {
    word: 'replica',
    text: 'One of several copies of the same data, each on a different server. By default, FerrisDB keeps three replicas of every range.',
    page: LAG,
    markedIn: [],
  },
  {
    word: 'primary-backup replication',
    also: ['primary', 'backup', 'standby'],
    text: 'A design in which one server, the primary, orders all writes and sends them to its backups. Unlike Raft, it needs an outside authority to decide when a backup takes over.',
    page: PRIMARY_BACKUP,
  },
  {
    word: 'failover',
    also: ['promotion'],
    text: 'Promoting a follower to replace a leader that has failed. It is safe only if the follower has every acknowledged write and the old leader can no longer accept new ones.',
    page: LAG,
  },
  {
    word: 'commit index',
    text: 'The index of the last log entry that a Raft server knows to be committed. The leader computes it from its followers’ acknowledgments, and every server applies entries up to it.',
    page: REPLICATION,
  },
  {
    word: 'election restriction',
    text: 'The Raft rule that a server votes only for a candidate whose log is at least as up to date as its own. It ensures that every new leader has all committed entries.',
    page: REPLICATION,
  },
  {
    word: 'commit path',
    text: 'The servers that a commit passes through between the client and the storage servers. A longer path takes work from the leader, but adds latency.',
    page: SCALING,
  },
  {
    word: 'commit proxy',
    also: ['commit proxies'],
    text: 'A server that collects commits from clients and submits them as one batch. In FerrisDB, it relays the coordinators’ decisions and never makes one.',
    page: SCALING,
  },
  {
    word: 'log server',
    text: 'A server that keeps recent writes durable until the storage servers have them. In FerrisDB, log servers hold the values, so that the Raft log needs only the keys.',
    page: SCALING,
  },
  {
    word: 'resolver',
    text: 'A FoundationDB process that checks transactions for conflicts in one part of the key space. FerrisDB has no resolvers, because every coordinator checks every key.',
    page: SCALING,
  },
  {
    word: 'safety and liveness',
    also: ['safety', 'liveness'],
    text: 'A safety property says that something bad never happens, and a liveness property says that something good eventually does. Raft is safe regardless of timing, but live only while a majority can communicate promptly.',
    page: 'workshop/raft/elections',
  },
];
