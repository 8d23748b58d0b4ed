// The code behind a move, and behind a read with a stale range map.

import { type Breakpoints, labeled, server } from '../../../kit/play/breakpoint.ts';
import database from '../../../systems/database/common-breakpoints.ts';

export default {
  'client.moved': {
    path: 'engine/distributed/storage/range-replicas.ts',
    symbol: 'RangeReplicas.findServing',
    line: 'return isTooOld',
    values: [
      labeled('version of the read', 'version'),
      labeled(
        'range given up at version',
        'this.#replicas.find((one) => contains(one, span))?.until',
      ),
      'return',
    ],
  },
  'client.learn': {
    path: 'engine/distributed/client/database-client.ts',
    symbol: 'DatabaseClient.locate',
    line: 'this.locations.add(',
    values: ['key', server('location', 'location.replicas.find((one) => one.serves).node')],
  },
  'client.read': {
    path: 'engine/distributed/storage/reads.ts',
    symbol: 'Reads.#get',
    line: 'store.get(',
    values: ['key', labeled('value', 'parseInt(text(value))')],
  },
  'range.write': {
    path: 'engine/distributed/storage/apply-writes.ts',
    symbol: 'applyWrites',
    line: 'into.put(userKey(key), value)',
    note: 'Each server in the map applies the write, including one that is still joining.',
    values: ['key'],
  },
  'range.copy': {
    path: 'engine/distributed/storage/replica-fetcher.ts',
    symbol: 'ReplicaFetcher.#writePage',
    line: 'this.#writtenTo =',
    note: 'The joining server stores a page of the range, and then the writes that came meanwhile.',
    values: [labeled('joined at version', 'replica.joined'), labeled('bytes', 'entries.length')],
  },
  'map.switch': database['database.serve'],
} satisfies Breakpoints;
