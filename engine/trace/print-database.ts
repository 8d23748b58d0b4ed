// Formats the trace events of the distributed database as text; see print.ts.

import { show } from '../base/bytes.ts';
import type { DatabaseEvent } from './events-database.ts';
import type { SqlEvent } from './events-sql.ts';

type Event = DatabaseEvent | SqlEvent;
type Printers = {
  readonly [T in Event['type']]: (event: Extract<Event, { type: T }>) => string;
};

export const DATABASE_PRINTERS: Printers = {
  'coordinator.apply': (e) =>
    `version ${e.version} ${e.record}: ${e.outcome}${e.writes === undefined ? '' : ` +${e.writes.batch.length}`}`,
  'coordinator.evict': (e) => `node ${e.node} from ${e.ranges} ranges`,
  'coordinator.clock': (e) => `${e.change} by ${e.byMs} ms`,
  'proxy.store': (e) => `batch ${e.batch} on ${e.logServers.join(', ')} +${e.contents.length}`,
  'storage.blocked': (e) => `version ${e.version} is on ${e.logServers.join(', ')}`,
  'storage.start': (e) => `server ${e.server} at version ${e.version}`,
  'storage.apply': (e) => `after ${e.after} to ${e.upTo}, ${e.versions} for it`,
  'storage.read': (e) =>
    `${show(e.start)}..${e.end === undefined ? '' : show(e.end)} as of ${e.version} +${e.entries.length}${e.more ? ', more' : ''}`,
  'storage.trimmed': (e) => `begins again at ${e.version}`,
  'storage.corrupt': (e) => e.reason,
  'storage.rebuild': (e) => e.stage,
  'database.change': (e) => `${e.change}: ${e.outcome}`,
  'database.answer': (e) => `${e.id}${e.answer === undefined ? ': nobody knows' : ''}`,
  'watch.begin': (e) => `${e.id} ${show(e.key)} since version ${e.version}`,
  'watch.end': (e) => `${e.id}`,
  'backup.end': (e) => `${e.id} as of ${e.version} ${e.outcome}: ${e.sum}`,
  'sql.begin': (e) => `${e.id} ${e.text}`,
  'sql.request': (e) => `${e.id} ${e.request.kind}`,
  'sql.response': (e) => `${e.id} ${e.found.length} keys`,
  'sql.result': (e) => `${e.id} ${e.error?.message ?? `${e.rows.length} rows`}`,
  'transaction.begin': (e) => `${e.id} ${e.call}`,
  'transaction.version': (e) => `${e.id} reads as of ${e.version}`,
  'transaction.end': (e) =>
    `${e.id} ${e.outcome}${e.version === 0 ? '' : ` at ${e.version}`}${e.value === '' ? '' : `: ${e.value}`}`,
};
