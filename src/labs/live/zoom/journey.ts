// Describes a transaction's trail as steps, from the client to the storage servers. Each step has a
// sentence, and marks for the machines on the map that took part in it.

import { machineName } from '../../../kit/text/names.ts';
import type { Mark } from '../../../systems/database/draw/highlight.ts';
import type { DatabaseState } from '../../../systems/database/state.ts';
import type { Transfer } from '../../../systems/database/transfers.ts';
import type { StoredTrail, Trail } from './trail.ts';
import { keyName, writeOf, writeText } from './writes.ts';

export interface JourneyStep {
  readonly title: string;
  /** The path of the chapter that explains this step. */
  readonly chapter: string;
  readonly status: 'done' | 'pending' | 'aborted';
  readonly text: string;
  readonly marks: readonly Mark[];
}

type Progress = Pick<JourneyStep, 'status' | 'text' | 'marks'>;

const done = (text: string, marks: readonly Mark[] = []): Progress => ({
  status: 'done',
  text,
  marks,
});
const pending = (text: string, marks: readonly Mark[] = []): Progress => ({
  status: 'pending',
  text,
  marks,
});
const aborted = (text: string): Progress => ({ status: 'aborted', text, marks: [] });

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
  return [...steps, { title: 'Store', chapter: 'tree/memtable', ...store(trail, state) }];
}

/** Returns the transfer that the transaction carries out, once its reads and writes are known. */
export function transferOf(trail: Trail): Transfer | undefined {
  const { call, client, id, beganAtTicks, endedAtTicks, outcome } = trail.transaction;
  const [from, to] = trail.writes;
  const before = valuesRead(trail).find(({ key }) => key === from?.key);
  if (call !== 'transfer' || !from || !to || !before) return undefined;
  return {
    client,
    id,
    from: accountOf(from.key),
    to: accountOf(to.key),
    amount: Number(before.value) - Number(from.value),
    attempts: outcome === 'conflict' ? 2 : 1,
    beganAtTicks,
    endedAtTicks,
    outcome: outcome === 'conflict' ? 'open' : outcome,
  };
}

const accountOf = (key: string): number => Number(key.replace('account/', ''));

function valuesRead({ transaction, reads }: Trail) {
  const recorded = transaction.steps.flatMap((step) =>
    step.do === 'read' ? writeOf(step.key, step.value ?? 'nothing') : [],
  );
  return recorded.length > 0 ? recorded : reads.flatMap(({ found }) => found);
}

function begin({ transaction: { client, readVersion, outcome }, entry }: Trail): Progress {
  const name = machineName(client);
  if (readVersion !== undefined)
    return done(`${name} gets read version ${readVersion} from the leader.`);
  return outcome === 'open' && entry === undefined
    ? pending(`${name} needs a read version from the leader before it can read.`)
    : done(`${name} begins without a read version.`);
}

function read(trail: Trail): Progress {
  const { reads, transaction, entry } = trail;
  const marks = [...new Set(reads.map(({ node }) => node))].map((node) => {
    const found = reads.filter((one) => one.node === node).flatMap((one) => one.found);
    const label = found.length === 1 ? `read ${found[0]?.value}` : 'read';
    return { node, label, keys: found.map(({ key }) => key) };
  });
  if (transaction.outcome === 'open' && entry === undefined)
    return pending('The client reads from the storage servers.', marks);
  const values = valuesRead(trail);
  const what = values.length > 2 ? `${values.length} keys` : values.map(writeText).join(' and ');
  if (values.length > 0) return done(`The client reads ${what} at that version.`, marks);
  const hasRead = transaction.readVersion !== undefined;
  return done(hasRead ? 'It reads from the storage servers at that version.' : 'It reads nothing.');
}

function append({ entry, leader, writes, transaction, version }: Trail): Progress {
  const what = writes.length > 2 ? `${writes.length} writes` : writes.map(writeText).join(' and ');
  if (entry === undefined && transaction.outcome === 'open')
    return pending('The leader will append any writes as one log entry.');
  if (entry === undefined)
    return version > 0
      ? done(`Entry ${version} held ${what}. It has since been discarded.`)
      : pending(`No coordinator’s log has an entry with ${what}.`);
  const marks = [{ node: leader, label: `entry ${entry.index}` }];
  return done(`The leader logs ${what} as entry ${entry.index}.`, marks);
}

function replicate({ entry, replicas, decision, version }: Trail): Progress {
  if (entry === undefined)
    return version > 0
      ? done('A majority of the coordinators synced the entry.')
      : pending('A majority of the coordinators must sync the entry.');
  const marks = replicas.flatMap(logMark);
  const synced = replicas.filter((replica) => replica.entry?.isDurable).length;
  const needed = Math.floor(replicas.length / 2) + 1;
  const text = `The entry is on disk at ${synced} of ${replicas.length} coordinators, and a majority is ${needed}.`;
  return synced >= needed || decision ? done(text, marks) : pending(text, marks);
}

function logMark({ node, entry }: Trail['replicas'][number]): Mark[] {
  return entry ? [{ node, label: entry.isDurable ? 'on disk' : 'not synced' }] : [];
}

function decision(trail: Trail, { log }: DatabaseState): Progress {
  const { transaction, version, writes } = trail;
  const { outcome, readVersion = 0 } = transaction;
  const marks = [{ node: trail.leader, label: 'committed' }];
  if (version > 0)
    return done(
      `Nothing that the transaction read has changed, so it commits as version ${version}.`,
      marks,
    );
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

function store({ stores, writes }: Trail, { accounts }: DatabaseState): Progress {
  const keys = writes.map(({ key }) => key);
  const marks = stores.map((one) => ({ node: one.node, label: storedAs(one), keys }));
  if (!stores.some(({ hasApplied }) => hasApplied))
    return pending('The storage servers will pull the writes from the log.', marks);
  const changed = writes.find(
    ({ key, value }) => key in accounts && accounts[key] !== Number(value),
  );
  const since = changed ? ` A later transfer has changed ${keyName(changed.key)}’s balance.` : '';
  return done(
    `Each replica stores the writes in its WAL and memtable, and later in an SSTable.${since}`,
    marks,
  );
}

function storedAs({ wal, table, isInMemtable, hasApplied, isDown }: StoredTrail): string {
  if (table) return 'SSTable';
  if (isInMemtable) return 'memtable';
  if (wal) return 'WAL';
  return isDown ? 'down' : hasApplied ? 'overwritten' : 'not yet';
}

/** Marks every machine that has the transaction's writes, or is due to receive them. */
export function holdersOf(trail: Trail, state: DatabaseState): Mark[] {
  return [...trail.replicas.flatMap(logMark), ...store(trail, state).marks];
}
