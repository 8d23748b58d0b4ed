// Captions for database events, which say what happened and why it matters. Each is built from the
// event and the state after it.

import { letterOf } from '../../draw/nodes.ts';
import { type Recorded, show, type WorldEvent } from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import { code, sentence } from '../../play/sentence.ts';
import { clusterCaption } from '../raft/captions.ts';
import { keysText } from './key-line.ts';
import type { DatabaseWorldEvent, LookEvent } from './machine.ts';
import { messageCaption } from './message-captions.ts';
import { crashCaption } from './outage.ts';
import type { DatabaseState, VersionView } from './state.ts';

type Of<T extends WorldEvent['type']> = Extract<WorldEvent, { type: T }>;

export function databaseCaption(
  entry: Recorded<DatabaseWorldEvent>,
  state: DatabaseState,
): Caption {
  const { event, node } = entry;
  const who = letterOf(node);
  switch (event.type) {
    case 'coordinator.apply':
      return applied(event, node, state);
    case 'coordinator.evict':
      return [
        `${who} evicts the failed storage server ${letterOf(event.node)}, so that the log can be trimmed.`,
      ];
    case 'coordinator.clock':
      return event.change === 'behind'
        ? [`The wall clock of ${who} is ${event.byMs} ms behind cluster time.`]
        : [`The wall clock of ${who} has jumped forward by ${event.byMs} ms.`];
    case 'proxy.store':
      return [`${who} sends the values of a batch of commits to its log servers.`];
    case 'storage.blocked':
      return [`${who} waits for a log server to supply the values of version ${event.version}.`];
    case 'storage.corrupt':
      return [`${who} finds that its store is `, { concept: 'corrupt' }, `: ${event.reason}.`];
    case 'storage.rebuild':
      return [`${who} ${REBUILD_STAGES[event.stage]}.`];
    case 'storage.start':
      return [`${who} starts at version ${event.version}, and will get later writes from the log.`];
    case 'storage.apply':
      return [`${who} applies the log up to version ${event.upTo}, so reads can now see it there.`];
    case 'storage.read':
      return sentence`${who} reads from ${code(show(event.start))} as of version ${event.version}, so later commits can’t change the result.`;
    case 'storage.trimmed':
      return [
        `${who} needs log entries that have been trimmed, so it starts over with an empty store.`,
      ];
    case 'database.change':
      return [`The operator’s “${event.change}”: ${event.outcome}.`];
    case 'watch.begin':
      return [`Client ${who} watches `, { code: show(event.key) }, '.'];
    case 'watch.end':
      return [`Client ${who} is notified that its watched key has changed.`];
    case 'backup.end': {
      const { version, outcome, sum } = event;
      const became =
        outcome === 'ok' ? `is complete, with a total balance of ${sum}` : 'has failed';
      return [`The backup of client ${who}, as of version ${version}, ${became}.`];
    }
    case 'transaction.begin':
      return [`Client ${who} begins a transaction: ${event.call}.`];
    case 'transaction.version':
      return sentence`Client ${who} reads at ${{ concept: 'version', text: `version ${event.version}` }}, so all servers show it the same snapshot.`;
    case 'transaction.end':
      return ended(event, who);
    default:
      if (event.type.startsWith('look.')) return looked(event as LookEvent, who);
      return ofCluster(entry as Recorded<WorldEvent>, state);
  }
}

function ofCluster(entry: Recorded<WorldEvent>, state: DatabaseState): Caption {
  const { event, node } = entry;
  if (event.type === 'node.crash') return crashCaption(node, state);
  const isMessage = event.type === 'net.send' || event.type === 'net.deliver';
  const message =
    isMessage && state.cluster.network.messages.findLast(({ id }) => id === event.message);
  const stage = event.type === 'net.send' ? 'sent' : 'delivered';
  return (message && messageCaption(message, stage)) || clusterCaption(entry, state.cluster);
}

function applied({ version }: Of<'coordinator.apply'>, node: number, state: DatabaseState) {
  const who = letterOf(node);
  const entry = state.log.findLast((one) => one.version === version);
  if (entry?.node !== node)
    return [`${who} also applies version ${version}, and reaches the same outcome.`];
  return [`A majority has stored version ${version}: `, ...versionCaption(entry, state), '.'];
}

/** Summarizes the log entry at a version. */
function versionCaption(entry: VersionView, state: DatabaseState): Caption {
  const { record, outcome, writes, transaction } = entry;
  if (record !== 'commit') return [`${RECORDS[record] ?? record}${OUTCOMES[outcome] ?? ''}`];
  if (outcome !== 'done')
    return ['a transaction is ', { concept: 'aborted', text: 'aborted' }, OUTCOMES[outcome] ?? ''];
  const one = state.transactions.find(
    ({ client, id }) => client === transaction?.client && id === transaction.id,
  );
  const what = one ? `the ${one.call} of client ${letterOf(one.client)} ` : 'a transaction ';
  const written = writes.map(({ key, value }) => `${key} = ${value ?? 'nothing'}`).join(', ');
  return [what, 'is ', { concept: 'committed' }, ', ', { code: written }];
}

const REBUILD_STAGES: Readonly<Record<Of<'storage.rebuild'>['stage'], string>> = {
  blocked: 'cannot replace its damaged store yet, because some ranges have no intact replica',
  started: 'starts to copy its ranges from its peers into a new store',
  finished: 'has rebuilt its store and deletes the damaged one',
};

const RECORDS: Readonly<Record<string, string>> = {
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

function ended({ call, outcome, version, value }: Of<'transaction.end'>, who: string): Caption {
  const given = value === '' ? '' : `: ${value}`;
  switch (outcome) {
    case 'committed':
      return sentence`Client ${who} learns that its ${call} is ${{ concept: 'committed' }} at version ${version}${given}.`;
    case 'conflict':
      return sentence`The ${call} of client ${who} hits a ${{ concept: 'aborted', text: 'conflict' }}. Nothing was written, so the client can safely retry.`;
    case 'unknown':
      return [`Client ${who} gives up without knowing whether its ${call} committed.`];
    case 'failed':
      return [`The ${call} of client ${who} has failed${given}.`];
  }
}

function looked(event: LookEvent, who: string): Caption {
  switch (event.type) {
    case 'look.map': {
      const parts = event.ranges.map(
        (range) =>
          `${keysText(range)} on ${range.copies.map(({ node }) => letterOf(node)).join(', ')}`,
      );
      return [`The range map at version ${event.version}: ${parts.join('; ')}.`];
    }
    case 'look.floor':
      return [
        `Reads before version ${event.floor} are no longer allowed, so storage servers can discard older values.`,
      ];
    case 'look.drained': {
      const { nodes } = event;
      if (nodes.length === 0) return ['No storage server is draining.'];
      return [`Draining: ${nodes.map(letterOf).join(', ')}.`];
    }
    case 'look.followed':
      return [`${who} advances to version ${event.version}, with no new writes for its ranges.`];
    case 'look.oldest':
      return [`${who} discards all versions before ${event.version}.`];
    case 'look.copies':
      return copiesCaption(event, who);
    case 'look.load':
      if (event.perSecond === 0) return ['Clients stop starting transactions.'];
      return [`Clients start ${event.perSecond} transactions per second.`];
    case 'look.metrics':
      return ['Every running node reports its metrics.'];
  }
}

function copiesCaption({ copies }: Extract<LookEvent, { type: 'look.copies' }>, who: string) {
  const here = copies.filter(({ until }) => until === undefined);
  if (here.length === 0) return [`${who} has no ranges.`];
  const replicas = here.map((copy) => {
    if (copy.copiedTo === undefined) return keysText(copy);
    return `${keysText(copy)} (copied up to ${copy.copiedTo || 'nothing yet'})`;
  });
  return [`${who} has ${replicas.join('; ')}.`];
}
