// The lab's sentences. An operation plays as one sentence, so that the reader can press on at once.
// Step and Back visit each stage of a commit, and a commit with a crash plays all of them.

import type { Isolation, Recorded } from '../../kit/engine.ts';
import type { Descriptions } from '../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../kit/play/steps.ts';
import { type CaptionSource, GLANCE_MS } from '../../kit/text/caption.ts';
import { listText, plural } from '../../kit/text/format.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import { shortKey, word } from '../../systems/store/lsm/words.ts';
import { contains, isRead, spanOf, targetText } from './operations.ts';
import { presetOf } from './presets.ts';
import { staleReadsOf } from './stale-reads.ts';
import {
  type Access,
  changesSince,
  dataOf,
  entryOf,
  hasWrites,
  isOpen,
  keysOf,
  type LabEvent,
  type LabState,
  latestOf,
  type Transaction,
  writerOf,
} from './state.ts';
import { isInteger } from './values.ts';
import type { LabAction } from './world.ts';

export type LabPassage = Passage<LabAction, LabState, LabEvent>;

export const VALIDATES: Readonly<Record<Isolation, string>> = {
  serializable: 'Serializable validates what a transaction read',
  snapshot: 'Snapshot isolation validates only a transaction’s writes',
  'read committed': 'Read committed validates nothing',
};

export const PROMPT =
  'Ann and Bob each run a transaction, one operation at a time. Follow the suggested button into a conflict, or use your own key.';

export const events: Descriptions<LabEvent, LabState> = {
  'lab.start': ({ settings }) => presetOf(settings.preset)?.introduction ?? PROMPT,
  'lab.access': ({ access: { operation } }, { state }) => {
    const tx = latestOf(state, operation.client) as Transaction;
    return (isRead(operation) ? readText : writeText)(state, tx, tx.accesses.at(-1) as Access);
  },
  'lab.append': ({ version, client }, { state }) => {
    if (entryOf(state, latestOf(state, client) as Transaction)?.version !== version)
      return `${client}’s client has had no response, so it sends the same commit again. That becomes entry ${version}.`;
    return `${client} sends the writes, and any bands, in one request. The leader appends it to the log as entry ${version}.`;
  },
  'lab.decide': ({ version, kind }, { state }) => {
    const name = state.log.find((entry) => entry.version === version)?.name;
    const tx = state.transactions.find((one) => one.name === name) as Transaction;
    if (kind !== 'duplicate') return decisionText(state, tx);
    return `${tx.client}’s client had no response, and sent the commit again. The coordinators recognize entry ${version} as a repeat, and skip it.`;
  },
  'lab.store': ({ server, versions }) =>
    `${letterOf(server)} fetches the entry from the log, and stores a new version of ${plural(versions.length, 'key')}.`,
  'lab.end': ({ client, status }, { state }) => {
    const tx = latestOf(state, client) as Transaction;
    if (status === 'rolled back')
      return `${client} rolls back. No write has left the client, so the servers have nothing to undo.`;
    if (hasWrites(tx)) return decisionText(state, tx);
    const versions = new Set(tx.accesses.map(({ readVersion }) => readVersion));
    if (versions.size > 1)
      return `${client} commits, with nothing to write. The reads were at ${versions.size} different versions, so they may not describe any one moment.`;
    return `${client} wrote nothing, so the transaction commits without validation or a log entry, even if its keys have changed.`;
  },
  'lab.crash': () =>
    'The leader has copied the entry to a follower, and crashes before it can decide the commit or respond.',
  'lab.elect': ({ version }) =>
    `The other coordinators elect a leader, which has the undecided entry. It starts its term with an empty entry, the no-op ${version}.`,
  'lab.restart': () =>
    'The crashed coordinator restarts, so that a majority survives the next crash.',
};

function readText(state: LabState, tx: Transaction, access: Access): CaptionSource {
  const { operation, found, servers, readVersion = 0 } = access;
  const target = code(targetText(operation, keysOf(state)));
  const value = found[0] ? sentence`${target} = ${word(found[0][1])}` : sentence`no key ${target}`;
  const result =
    operation.do === 'get'
      ? value
      : sentence`${plural(found.length, 'key')}${operation.key && sentence` in ${target}`}`;
  if (servers.length === 0)
    return sentence`${tx.client} finds ${result} in the transaction’s own writes, without reading from a server.`;
  const read = sentence`${tx.client} finds ${result} at version ${readVersion}.`;
  if (changesSince(state, tx, [spanOf(operation)]).length > 0)
    return sentence`${read} The newer version is not part of this snapshot.`;
  if (state.isolation === 'read committed')
    return sentence`${read} At read committed, each read uses the newest version.`;
  if (state.isolation === 'snapshot')
    return sentence`${read} Snapshot isolation doesn’t validate reads, so this adds no band.`;
  if (operation.do === 'scan')
    return sentence`${read} The band covers the whole range, even keys that don’t exist yet.`;
  return sentence`${read} The band marks the key, so the commit can check for changes.`;
}

function writeText(state: LabState, tx: Transaction, { operation }: Access): CaptionSource {
  const { key } = operation;
  const waits = sentence`${tx.client}’s ${operation.do} ${operation.do === 'add' ? 'to' : 'of'} ${code(shortKey(key, keysOf(state)))} waits in the client.`;
  if (operation.do === 'add' && !isInteger(dataOf(state.versions).get(key) ?? '0'))
    return sentence`${waits} The stored value is text, whose bytes an add treats as an integer.`;
  if (operation.do === 'add')
    return sentence`${waits} The storage server will do the addition, so it needs no read and no band.`;
  const previous = state.transactions.filter(({ client }) => client === tx.client).at(-2);
  if (previous?.status === 'aborted' && operation.do === 'put' && /^-\d+$/.test(operation.value))
    return sentence`${waits} A suggested retry repeats the subtraction on the new value. A real program would check it first.`;
  if (state.isolation === 'snapshot' && tx.validated.some((span) => contains(span, key)))
    return sentence`${waits} Snapshot isolation validates writes, so the key gets a band.`;
  return sentence`${waits} No server knows about it until the commit, and nothing is locked.`;
}

function decisionText(state: LabState, tx: Transaction): CaptionSource {
  const { client, readVersion } = tx;
  const { version = 0, conflictKey } = entryOf(state, tx) ?? {};
  const commits = `${client} commits at version ${version}`;
  if (readVersion === undefined)
    return `${commits}. The transaction read nothing from the servers, so it has no band and cannot conflict.`;
  const conflict = changesSince(state, tx).findLast(({ key }) => key === conflictKey);
  if (conflict && state.isolation === 'snapshot')
    return sentence`${client} aborts. Both transactions write ${code(shortKey(conflict.key, keysOf(state)))}, and ${writerOf(state, conflict) ?? ''} committed first, after ${client}’s snapshot was taken.`;
  if (conflict) {
    const isNew = !dataOf(state.versions.filter((one) => one.version <= readVersion)).has(
      conflict.key,
    );
    const verb = conflict.value === undefined ? 'deleted' : isNew ? 'inserted' : 'changed';
    const writer = state.transactions.find(({ name }) => name === writerOf(state, conflict));
    const precaution = couldGoFirst(state, tx)
      ? ` It is a precaution: ${client} could be ordered first.`
      : '';
    return sentence`${client} aborts, because ${writer?.name ?? ''} has ${verb} ${code(shortKey(conflict.key, keysOf(state)))} since ${client} read at version ${readVersion}.${precaution}`;
  }
  const stale = staleReadsOf(state, tx).filter(({ isRepeated }) => !isRepeated);
  const { missed, isLost } = stale.find((read) => read.isLost) ?? stale[0] ?? {};
  if (missed && isLost)
    return sentence`${commits}, and overwrites ${code(shortKey(missed.key, keysOf(state)))}, which changed after ${client}’s read. ${writerOf(state, missed) ?? ''}’s write is a lost update.`;
  if (missed)
    return sentence`${commits}, although ${code(shortKey(missed.key, keysOf(state)))} changed after ${client}’s read. ${VALIDATES[state.isolation]}.`;
  if (tx.validated.length === 0)
    return `${commits}. ${VALIDATES[state.isolation]}, so there is no band to check.`;
  const bands = tx.validated.length > 1 ? 'bands' : 'band';
  const rival = state.transactions.find(
    (other) => isOpen(other) && changesSince(state, other).some((one) => one.version === version),
  );
  const warning = rival ? ` That changes a key in ${rival.client}’s band.` : '';
  return `Nothing has changed inside ${client}’s ${bands}, so ${commits}.${warning}`;
}

/** Reports whether the only other transaction of the round used no key that `tx` writes. */
function couldGoFirst({ transactions }: LabState, tx: Transaction): boolean {
  const [other, ...more] = transactions.filter((one) => one !== tx && one.round === tx.round);
  const isUsed = (key: string) =>
    other?.accesses.some(({ operation }) => contains(spanOf(operation), key));
  return (
    more.length === 0 &&
    tx.accesses.every(({ operation }) => isRead(operation) || !isUsed(operation.key))
  );
}

/** The events of a commit with a crash that playback narrates. */
const TURNING_POINTS: readonly LabEvent['type'][] = ['lab.crash', 'lab.elect', 'lab.decide'];

function focusOf(event: LabEvent, state: LabState): string[] {
  switch (event.type) {
    case 'lab.start':
      return [];
    case 'lab.access':
      return [`operation-${state.operationCount}`];
    case 'lab.append':
    case 'lab.decide':
      return [`entry-${event.version}`];
    case 'lab.store':
      return [`node-${event.server}`];
    case 'lab.end': {
      const entry = entryOf(state, latestOf(state, event.client) as Transaction);
      return [entry ? `entry-${entry.version}` : `operation-${state.operationCount}`];
    }
    default:
      return ['coordinators'];
  }
}

/** Returns the name of an event's breakpoint. */
function codeOf(event: LabEvent, state: LabState): string {
  if (event.type === 'lab.access') {
    const { operation, servers } = event.access;
    return servers.length > 0 ? 'read' : isRead(operation) ? 'ownRead' : 'write';
  }
  if (event.type === 'lab.append') return 'send';
  if (event.type === 'lab.decide') return event.kind;
  if (event.type !== 'lab.end') return event.type;
  if (event.status === 'rolled back') return 'rollback';
  return entryOf(state, latestOf(state, event.client) as Transaction)?.kind ?? 'readOnly';
}

export function narrate(passage: LabPassage): StepDrafts {
  const hasCrash = passage.find('lab.crash') !== undefined;
  const stepAt = (at: Recorded<LabEvent>): StepDraft => ({
    at,
    caption: passage.describe(at),
    focus: focusOf(at.event, passage.stateAfter(at)),
    code: codeOf(at.event, passage.stateAfter(at)),
    ...(hasCrash && { motionMs: GLANCE_MS }),
    isDetail: !hasCrash || !TURNING_POINTS.includes(at.event.type),
  });
  const steps = passage.entries.map(stepAt);
  const stores = passage.all('lab.store').map(({ event }) => event);
  const version = stores[0]?.versions[0]?.version;
  const last = steps.at(-1);
  if (!last || !passage.find('lab.append')) return steps;
  if (!hasCrash || version === undefined)
    return steps.with(-1, { ...last, phrase: 'The commit passes through the log' });
  const servers = listText(stores.map(({ server }) => letterOf(server)).sort());
  return steps.with(-1, {
    caption: `Despite the crash and the repeated request, the transaction has taken effect once: at version ${version}, on ${servers}.`,
    phrase: 'The storage servers apply the log',
    focus: `version-${version}`,
    code: 'lab.store',
  });
}
