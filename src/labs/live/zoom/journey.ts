// Describes a transaction's trail as steps, from the client down to the bytes on a disk. Each step
// has a sentence, and links to the servers that took part in it.

import { machineName } from '../../../kit/draw/cluster/names.ts';
import type { Concept } from '../../../kit/play/caption.ts';
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import type { FilePlace } from './instant.ts';
import type { RaftEntry } from './raft-log.ts';
import type { StoredTrail, Trail } from './trail.ts';
import { keyName, writeOf, writeText } from './writes.ts';

export interface JourneyLink {
  readonly node: number;
  readonly label: string;
  /** Undefined if the server does not have the data. */
  readonly concept?: Concept | undefined;
  readonly place?: FilePlace | undefined;
}

export interface JourneyStep {
  readonly title: string;
  /** The path of the chapter that explains this step. */
  readonly chapter: string;
  readonly status: 'done' | 'pending' | 'aborted';
  readonly text: string;
  readonly links: readonly JourneyLink[];
}

type Progress = Pick<JourneyStep, 'status' | 'text' | 'links'>;

const done = (text: string, links: readonly JourneyLink[] = []): Progress => ({
  status: 'done',
  text,
  links,
});
const pending = (text: string, links: readonly JourneyLink[] = []): Progress => ({
  status: 'pending',
  text,
  links,
});
const aborted = (text: string): Progress => ({ status: 'aborted', text, links: [] });

export function journeyOf(trail: Trail, state: DatabaseState): JourneyStep[] {
  const steps = [
    { title: 'Begin', chapter: 'transactions/mvcc', ...begin(trail) },
    { title: 'Read', chapter: 'distribution/ranges', ...read(trail) },
  ];
  const decide = { title: 'Decide', chapter: 'distribution/commit', ...decision(trail, state) };
  if (trail.transaction.outcome !== 'open' && trail.writes.length === 0) return [...steps, decide];
  steps.push(
    { title: 'Append', chapter: 'distribution/real-log', ...append(trail) },
    { title: 'Replicate', chapter: 'distribution/replication', ...replicate(trail) },
    decide,
  );
  if (decide.status === 'aborted') return steps;
  return [
    ...steps,
    { title: 'Store', chapter: 'tree/memtable', ...store(trail) },
    { title: 'Bytes', chapter: 'durability/log-bytes', ...bytes(trail) },
  ];
}

/** Summarizes the transaction, as in `Ann pays Bob 10`, once its reads and writes are known. */
export function headlineOf(trail: Trail): string {
  const { call, client } = trail.transaction;
  const [from, to] = trail.writes;
  const before = valuesRead(trail).find(({ key }) => key === from?.key);
  if (call !== 'transfer' || !from || !to || !before)
    return `${call === 'transfer' ? 'A transfer' : 'A transaction'} by ${machineName(client)}`;
  return `${keyName(from.key)} pays ${keyName(to.key)} $${Number(before.value) - Number(from.value)}`;
}

function valuesRead({ transaction, reads }: Trail) {
  const recorded = transaction.steps.flatMap((step) =>
    step.do === 'read' ? writeOf(step.key, step.value ?? 'nothing') : [],
  );
  return recorded.length > 0 ? recorded : reads.flatMap(({ found }) => found);
}

function begin({ transaction: { client, readVersion, outcome }, entry }: Trail): Progress {
  const name = machineName(client);
  if (readVersion !== undefined) return done(`${name} gets read version ${readVersion}.`);
  return outcome === 'open' && entry === undefined
    ? pending(`${name} needs a read version from the leader before it can read.`)
    : done(`${name} begins without a read version.`);
}

function read(trail: Trail): Progress {
  const { reads, transaction, entry } = trail;
  const links = reads.map(({ node, found: [first, ...rest] }) => ({
    node,
    label: first && rest.length === 0 ? writeText(first) : `${rest.length + (first ? 1 : 0)} keys`,
    concept: 'version' as const,
  }));
  if (transaction.outcome === 'open' && entry === undefined)
    return pending('The client reads from the storage servers.', links);
  const values = valuesRead(trail);
  if (links.length > 0 && links.length >= Math.min(values.length, 2))
    return done('Replicas return the values at that version.', links);
  if (values.length > 0) return done(`It reads ${values.map(writeText).join(' and ')}.`);
  const hasRead = transaction.readVersion !== undefined;
  return done(hasRead ? 'It reads from the storage servers at that version.' : 'It reads nothing.');
}

function append({ entry, leader, replicas, writes, transaction, version }: Trail): Progress {
  const what = writes.length > 2 ? `${writes.length} writes` : writes.map(writeText).join(' and ');
  if (entry === undefined && transaction.outcome === 'open')
    return pending('The leader will append any writes as one log entry.');
  if (entry === undefined)
    return version > 0
      ? done(`Entry ${version} held ${what}. It has since been discarded.`)
      : pending(`No coordinator’s log has an entry with ${what}.`);
  const links = replicas.filter(({ node }) => node === leader).map(replicaLink);
  return done(`The leader logs ${what} as entry ${entry.index}.`, links);
}

function replicate({ entry, leader, replicas, decision, version }: Trail): Progress {
  if (entry === undefined)
    return version > 0
      ? done('A majority of the coordinators synced the entry.')
      : pending('A majority of the coordinators must sync the entry.');
  const links = replicas.filter(({ node }) => node !== leader).map(replicaLink);
  const synced = replicas.filter((replica) => replica.entry?.isDurable).length;
  const needed = Math.floor(replicas.length / 2) + 1;
  const text = `${synced} of ${replicas.length} logs are synced; a majority is ${needed}.`;
  return synced >= needed || decision ? done(text, links) : pending(text, links);
}

function replicaLink({ node, entry }: { node: number; entry: RaftEntry | undefined }): JourneyLink {
  if (entry === undefined) return { node, label: 'not in its log' };
  return entry.isDurable
    ? { node, label: 'on disk', concept: 'durable' }
    : { node, label: 'not synced', concept: 'volatile' };
}

function decision(trail: Trail, { log }: DatabaseState): Progress {
  const { transaction, version, writes } = trail;
  const { outcome, readVersion = 0 } = transaction;
  if (version > 0) return done(`No conflict, so it commits as version ${version}.`);
  if (outcome === 'committed' && writes.length === 0)
    return done('It wrote nothing, so it needs no log entry.');
  if (outcome === 'conflict' || trail.decision?.outcome === 'conflict') {
    const keys = valuesRead(trail).map(({ key }) => key);
    const [change] = log
      .filter((one) => one.version > readVersion && one.version < (trail.entry?.index ?? 0))
      .flatMap((one) => one.writes.map(({ key }) => ({ key, version: one.version })))
      .filter(({ key }) => keys.includes(key));
    return aborted(
      change
        ? `Aborted: version ${change.version} changed ${keyName(change.key)} after the read. The client retries.`
        : 'Aborted, because its reads were out of date. The client retries.',
    );
  }
  if (trail.decision) return aborted(`Aborted: ${trail.decision.outcome}.`);
  if (outcome === 'failed') return aborted(`Failed: ${transaction.value}.`);
  return outcome === 'unknown'
    ? pending('The client timed out, and does not know whether the transaction committed.')
    : pending('It commits if nothing that it read has changed.');
}

function store({ stores }: Trail): Progress {
  const links = stores.map((one) => ({ node: one.node, ...storedAs(one) }));
  return stores.some(({ hasApplied }) => hasApplied)
    ? done('Each replica writes it to its WAL and memtable, and later to an SSTable.', links)
    : pending('The storage servers will pull the writes from the log.', links);
}

function storedAs(stored: StoredTrail): Pick<JourneyLink, 'label' | 'concept'> {
  const { wal, table, isInMemtable, hasApplied, isDown } = stored;
  if (table) return { label: 'SSTable', concept: 'durable' };
  if (wal) {
    const label = isInMemtable ? 'WAL, memtable' : 'WAL';
    return wal.isDurable ? { label, concept: 'durable' } : { label, concept: 'volatile' };
  }
  if (isInMemtable) return { label: 'memtable', concept: 'volatile' };
  return { label: isDown ? 'down' : hasApplied ? 'overwritten' : 'not yet' };
}

function bytes({ stores, replicas }: Trail): Progress {
  const inLog = replicas.find(({ entry }) => entry?.place);
  const inStore = stores.find(({ wal, table }) => wal ?? table);
  const link = (node: number, place: FilePlace, isDurable: boolean): JourneyLink => ({
    node,
    label: place.file,
    concept: isDurable ? 'durable' : 'volatile',
    place: { file: place.file, offset: place.offset },
  });
  const links: JourneyLink[] = [];
  if (inLog?.entry?.place) links.push(link(inLog.node, inLog.entry.place, inLog.entry.isDurable));
  if (inStore?.table) links.push(link(inStore.node, inStore.table, true));
  else if (inStore?.wal) links.push(link(inStore.node, inStore.wal, inStore.wal.isDurable));
  return inStore
    ? done('These files contain the writes now.', links)
    : pending('No storage server’s files contain the writes now.', links);
}
