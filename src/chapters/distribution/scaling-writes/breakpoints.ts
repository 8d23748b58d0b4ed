// The code that distinguishes each commit path (series.ts), as it runs during a load test.

import { type Breakpoints, labeled, server } from '../../../kit/play/breakpoint.ts';

const PROPOSE = {
  path: 'engine/distributed/proxy/commit-proxy.ts',
  symbol: 'CommitProxy.#propose',
  line: 'encodeRecord(',
};

const TO_LEADER = labeled('bytes to the leader', 'record.length');

export default {
  baseline: {
    path: 'engine/distributed/coordinator/state.ts',
    symbol: 'CoordinatorState.#commitAll',
    line: 'this.tail.add({ version, writes, ',
    note: 'After replicating a commit, the leader queues its writes here for the storage servers.',
    values: [
      labeled('commits in this entry', 'commits.length'),
      labeled('bytes of writes', 'writes.batch.length'),
      labeled('storage servers', 'servers.length'),
    ],
  },
  direct: {
    path: 'engine/replication/server.ts',
    symbol: 'Server.#perform',
    line: 'storage.persist(',
    when: "raft.role === 'leader' && request.entries.length > 1",
    values: ['raft.role', labeled('commits in this write', 'request.entries.length')],
  },
  followers: {
    path: 'engine/distributed/storage/log-feed.ts',
    symbol: 'LogFeed.#chooseFeeder',
    line: 'this.#sentTo = ',
    when: 'feeder !== leader.node && !isAvoided',
    note: 'A storage server requests the writes from its feeder, which is a follower.',
    values: [server('feeder'), server('leader.node'), 'isAvoided'],
  },
  proxies: {
    ...PROPOSE,
    when: 'commits.length > 1',
    note: 'A commit proxy packs its clients’ commits into one record for the leader.',
    values: ['commits.length', TO_LEADER],
  },
  'log servers': {
    ...PROPOSE,
    when: 'stored && commits.length > 1',
    note: 'The record omits the values, and says where the log servers have stored them.',
    values: ['commits.length', labeled('bytes on the log servers', 'stored.sizeBytes'), TO_LEADER],
  },
  growth: 'The code does not change. This is the same load test on a cluster of another size.',
} satisfies Breakpoints;
