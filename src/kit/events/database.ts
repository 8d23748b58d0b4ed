// Descriptions of the events of the distributed database, and of its SQL clients.

import { plural } from '../text/format.ts';
import { letterOf } from '../text/nodes.ts';
import { code, keyCode, sentence } from '../text/sentence.ts';
import type { Descriptions, DescriptionsOf, EventContext, WorldEventOf } from './description.ts';

const RECORDS: Readonly<Record<string, string>> = {
  commit: 'a transaction commits',
  open: 'a client opens a session',
  floor: 'old versions can no longer be read',
  trim: 'the start of the log can be discarded',
  enlist: 'a storage server registers',
  found: 'the initial map has one range for all keys',
  join: 'a server begins to copy a range',
  serve: 'a new replica is complete and serves reads',
  leave: 'a server drops a replica',
  split: 'a range is split',
  merge: 'two ranges are merged',
  lost: 'a server has lost its disk',
  drain: 'a server starts or stops draining',
  path: 'the commit path changes',
  batch: 'the commits in a proxy’s batch are decided',
  time: 'cluster time advances, so that values can expire',
  'no-op': 'a no-op, as at the start of a term',
};

const OUTCOMES: Readonly<Record<string, string>> = {
  conflict: ' because a key that it read has changed',
  'too old': ' because its read version is too old',
  'session expired': ' because its session has expired',
  'no effect': ', which no longer has any effect',
  stale: ', and no client is waiting for it',
};

const REBUILD_STAGES: Readonly<Record<WorldEventOf<'storage.rebuild'>['stage'], string>> = {
  blocked: 'cannot replace its damaged store yet, because some ranges have no intact replica',
  started: 'starts to copy its ranges from its peers into a new store',
  finished: 'has rebuilt its store and deletes the damaged one',
};

/** Returns `client k`, or the figure's own name for the client. */
function clientOf({ node, who }: EventContext, noun = 'client'): string {
  return who === letterOf(node) ? `${noun} ${who}` : who;
}

export const DATABASE_EVENTS: DescriptionsOf<
  'coordinator' | 'proxy' | 'storage' | 'database' | 'watch' | 'backup'
> &
  Descriptions<WorldEventOf<`transaction.${'begin' | 'version' | 'end'}`>> = {
  'coordinator.apply'({ version, record, outcome }, { who, findEarlier }) {
    if (findEarlier('coordinator.apply', (earlier) => earlier.version === version))
      return `${who} also applies version ${version}, and reaches the same outcome.`;
    const isAborted = record === 'commit' && outcome !== 'done';
    const effect = isAborted
      ? sentence`a transaction is ${{ concept: 'aborted' }}`
      : (RECORDS[record] ?? record);
    return sentence`A majority has stored version ${version}: ${effect}${OUTCOMES[outcome] ?? ''}.`;
  },
  'coordinator.evict': ({ node }, { who }) =>
    `${who} evicts the failed storage server ${letterOf(node)}, so that the log can be trimmed.`,
  'coordinator.clock': ({ change, byMs }, { who }) =>
    change === 'behind'
      ? `The wall clock of ${who} is ${byMs} ms behind cluster time.`
      : `The wall clock of ${who} has jumped forward by ${byMs} ms.`,
  'proxy.store': (_, { who }) =>
    `${who} sends the values of a batch of commits to its log servers.`,

  'storage.start': ({ version }, { who }) =>
    `${who} starts at version ${version}, and will get later writes from the log.`,
  'storage.apply': ({ upTo }, { who }) =>
    `${who} applies the log up to version ${upTo}, so reads can now see it there.`,
  'storage.read': ({ start, version }, { who }) =>
    sentence`${who} reads from ${keyCode(start)} as of version ${version}, so later commits can’t change the result.`,
  'storage.blocked': ({ version }, { who }) =>
    `${who} waits for a log server to supply the values of version ${version}.`,
  'storage.trimmed': (_, { who }) =>
    `${who} needs log entries that have been trimmed, so it starts over with an empty store.`,
  'storage.corrupt': ({ reason }, { who }) =>
    sentence`${who} finds that its store is ${{ concept: 'corrupt' }}: ${reason}.`,
  'storage.rebuild': ({ stage }, { who }) => `${who} ${REBUILD_STAGES[stage]}.`,

  'database.change': ({ change, outcome }) => `The operator’s “${change}”: ${outcome}.`,
  'database.answer': ({ answer }, at) =>
    `${clientOf(at, 'Client')} ${answer === undefined ? 'gets no response to' : 'completes'} a request from the console.`,
  'watch.begin': ({ key }, at) => sentence`${clientOf(at, 'Client')} watches ${keyCode(key)}.`,
  'watch.end': (_, at) => `${clientOf(at, 'Client')} is notified that its watched key has changed.`,
  'backup.end'({ version, outcome, sum }, at) {
    const result = outcome === 'ok' ? `is complete, with a total balance of ${sum}` : 'has failed';
    return `The backup of ${clientOf(at)}, as of version ${version}, ${result}.`;
  },

  'transaction.begin': ({ call }, at) => `${clientOf(at, 'Client')} begins a transaction: ${call}.`,
  'transaction.version': ({ version }, at) =>
    sentence`${clientOf(at, 'Client')} reads at ${{ concept: 'version', text: `version ${version}` }}, so all servers show it the same snapshot.`,
  'transaction.end'({ call, outcome, version, value }, at) {
    const given = value === '' ? '' : `: ${value}`;
    switch (outcome) {
      case 'committed':
        return sentence`${clientOf(at, 'Client')} learns that its ${call} is ${{ concept: 'committed' }} at version ${version}${given}.`;
      case 'conflict':
        return sentence`The ${call} of ${clientOf(at)} hits a ${{ concept: 'aborted', text: 'conflict' }}. Nothing was written, so the client can safely retry.`;
      case 'unknown':
        return `${clientOf(at, 'Client')} gives up without knowing whether its ${call} committed.`;
      case 'failed':
        return `The ${call} of ${clientOf(at)} has failed${given}.`;
    }
  },
};

export const SQL_CLIENT_EVENTS: DescriptionsOf<'sql'> = {
  'sql.begin': ({ connection, text }) => sentence`Connection ${connection} runs ${code(text)}.`,
  'sql.request': ({ request }) =>
    request.kind === 'write'
      ? `The statement adds ${plural(request.writes.length, 'write')} to its transaction.`
      : `The statement ${request.kind === 'get' ? 'looks up keys' : 'scans a range'} of ${request.source.index ?? request.source.table}.`,
  'sql.response': ({ found }) => `The read returns ${plural(found.length, 'key')}.`,
  'sql.result': ({ error, rows, changes }) =>
    error
      ? sentence`The statement fails with ${code(error.code)}.`
      : `The statement returns ${plural(rows.length, 'row')} and changes ${changes}.`,
};
