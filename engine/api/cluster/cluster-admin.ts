// The `Administration` of a cluster: import, backup, verification and the change log. The methods
// that manage a single store's files, such as `flush` and `compact`, are rejected.
//
// A backup is the cluster's contents at one version, written as the files of an embedded database:
//
//     the cluster, at a held version ──> a table ──> read ──> the next table ──> ...
//
// 1. The consumer may be slow, so the entries of the next table are fetched only after the previous
//    table has been read. A backup therefore needs memory for one table, and has no time limit.
// 2. Every entry gets the version as its sequence number. A database opened from the backup
//    continues from there, so its new versionstamps sort after the cluster's.

import { EMPTY_BYTES, show } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { HEADER_KEY } from '../../distributed/change-log/keys.ts';
import type { RangeComparison, SkipReason } from '../../distributed/client/compare-replicas.ts';
import type { NodeId } from '../../env/program.ts';
import type { BackupFile } from '../../lsm/backup.ts';
import { BackupTables } from '../../lsm/backup-tables.ts';
import { Batch, readBatch } from '../../lsm/batch.ts';
import type { ChangeLogStatus, ChangePage, Position, Retention } from '../../lsm/change-log.ts';
import { KIND_EXPIRING, KIND_MERGE } from '../../lsm/entry.ts';
import { expiresMsOf, expiringValue } from '../../lsm/expiry.ts';
import { isBuiltIn } from '../../lsm/operators.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import type { Problem, VerifyReport } from '../../lsm/verify.ts';
import type { Administration, BackupId, ImportId, OpenBackup } from '../backend.ts';
import { SYSTEM_CLOCK, yieldIfDue } from '../scheduling.ts';
import type { ClusterChanges } from './cluster-changes.ts';
import { accepted, type ClusterClient, noResponse, unsupported } from './cluster-client.ts';
import type { AddressLookup } from './cluster-status.ts';

interface OpenClusterBackup {
  readonly tables: BackupTables;
  readonly batches: AsyncGenerator<Uint8Array, void, void>;
  isComplete: boolean;
}

/** The operations of the backend on which imports and backups are built. */
interface ClusterData {
  readonly changes: ClusterChanges;
  assertOpen(): void;
  write(batch: Uint8Array): Promise<void>;
  /** Holds the latest version, and returns its entries as puts and expiring puts in key order. */
  readAll(): Promise<{
    version: number;
    position: Position | undefined;
    batches: OpenClusterBackup['batches'];
  }>;
}

export class ClusterAdmin implements Administration {
  readonly #client: ClusterClient;
  readonly #data: ClusterData;
  readonly #backups = new Map<BackupId, OpenClusterBackup>();
  #lastId = 0;

  constructor(client: ClusterClient, data: ClusterData) {
    this.#client = client;
    this.#data = data;
  }

  readonly flush = (): Promise<never> => Promise.reject(unsupported('flush'));
  readonly compact = (): Promise<never> => Promise.reject(unsupported('compact'));
  readonly setOptions = (): Promise<never> => Promise.reject(unsupported('setOptions'));
  readonly stats = (): Promise<never> => Promise.reject(unsupported('stats'));
  readonly latencies = (): Promise<never> => Promise.reject(unsupported('latencies'));
  readonly checkpoint = (): Promise<never> => Promise.reject(unsupported('checkpoint'));
  readonly readFile = (): Promise<never> => Promise.reject(unsupported('readFile'));

  async beginImport(): Promise<ImportId> {
    this.#data.assertOpen();
    return ++this.#lastId;
  }

  /**
   * Commits each batch separately, so readers can see a partial import, and that part remains if
   * the import fails.
   */
  async addToImport(_id: ImportId, batch: Uint8Array): Promise<void> {
    const nowMs = SYSTEM_CLOCK.nowMs();
    const writes = new Batch(batch.length);
    readBatch(batch, (kind, key, value) => {
      if (kind === KIND_MERGE && !isBuiltIn(value[0] as number)) {
        const message = `a cluster cannot store the key ${show(key)}, which has a custom merge over a value that expires; put its value again, and repeat the export`;
        throw new FerrisError('FERRIS_UNSUPPORTED', message);
      }
      if (kind !== KIND_EXPIRING) writes.addStored(kind, key, value);
      else writes.putExpiring(key, expiringValue(value), Math.max(0, expiresMsOf(value) - nowMs));
    });
    await this.#data.write(writes.bytes);
  }

  async endImport(): Promise<void> {}

  async cancelImport(): Promise<void> {}

  async openBackup(): Promise<OpenBackup> {
    const { version, position, batches } = await this.#data.readAll();
    useDeflate();
    const id = ++this.#lastId;
    const tables = new BackupTables(version, SYSTEM_CLOCK);
    this.#backups.set(id, { tables, batches, isComplete: false });
    try {
      return {
        id,
        position,
        files: await this.#nextFiles(id),
        nextFiles: () => this.#nextFiles(id),
      };
    } catch (error) {
      await this.closeBackup(id);
      throw error;
    }
  }

  /** @throws FERRIS_CLOSED */
  async readBackup(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>> {
    return this.#backup(id).tables.read(name, offset, length);
  }

  /** Does nothing if the backup is already closed. */
  async closeBackup(id: BackupId): Promise<void> {
    const open = this.#backups.get(id);
    this.#backups.delete(id);
    await open?.batches.return();
  }

  async verify(): Promise<VerifyReport> {
    this.#data.assertOpen();
    return verifyCluster(this.#client);
  }

  retainChanges(retention: Retention | undefined): Promise<void> {
    return this.#data.changes.retain(retention);
  }

  changeLog(): Promise<ChangeLogStatus | undefined> {
    return this.#data.changes.status();
  }

  readChanges(after: Position, waitMs: number): Promise<ChangePage> {
    return this.#data.changes.read(after, waitMs);
  }

  /** Closes the open backups. */
  async close(): Promise<void> {
    for (const id of [...this.#backups.keys()]) await this.closeBackup(id);
  }

  async #nextFiles(id: BackupId): Promise<readonly BackupFile[]> {
    const open = this.#backup(id);
    while (!open.isComplete) {
      const { done, value } = await open.batches.next();
      open.isComplete = done === true;
      const files = value === undefined ? open.tables.finish() : open.tables.add(value);
      if (files.length > 0) return files;
      await yieldIfDue();
    }
    return [];
  }

  #backup(id: BackupId): OpenClusterBackup {
    const open = this.#backups.get(id);
    if (open !== undefined) return open;
    throw new FerrisError('FERRIS_CLOSED', 'this backup has ended; start a new one');
  }
}

/**
 * A problem has the code FERRIS_CORRUPTION if replicas differ, and FERRIS_NO_QUORUM if a replica
 * could not be compared. Its `file` names the range. `files` is empty.
 */
export interface ClusterVerifyReport extends VerifyReport {
  readonly ranges: readonly RangeComparison[];
}

export interface ClusterVerifyOptions {
  /** Called after each range has been compared. */
  readonly onProgress?: ((range: RangeComparison) => void) | undefined;
}

/** Messages show this much of a key. */
const KEY_BYTES_SHOWN = 100;

const SKIPS: Record<SkipReason, string> = {
  'no response': 'it is down, unreachable or behind the log; check status, and run verify again',
  'version lost': 'it restarted or could not hold the version; run verify again',
  unreadable:
    'its store is damaged or being rebuilt; wait until status shows it as healthy, and run verify again',
};

/**
 * Compares the replicas of one range after another (distributed/client/compare-replicas.ts). Each
 * range has its own version, so a long run keeps no old data on the servers, and a server that
 * restarts affects only the range that is being read.
 * @throws FERRIS_NO_QUORUM if no leader responds
 */
export async function verifyCluster(
  client: ClusterClient,
  addressOf?: AddressLookup,
  { onProgress }: ClusterVerifyOptions = {},
): Promise<ClusterVerifyReport> {
  const ranges: RangeComparison[] = [];
  for (let start: Uint8Array | undefined = EMPTY_BYTES; start !== undefined;) {
    const response = await client.request({ type: 'compare', start });
    const range: RangeComparison = accepted(response, noResponse);
    ranges.push(range);
    onProgress?.(range);
    start = range.end;
  }
  const problems = ranges.flatMap((range) => problemsOf(range, addressOf));
  problems.push(...(await verifyChangeLog(client, addressOf)));
  return {
    valid: problems.length === 0,
    files: [],
    problems,
    tables: 0,
    entries: ranges.reduce((sum, { entries }) => sum + entries, 0),
    batches: 0,
    bytes: ranges.reduce((sum, { bytes }) => sum + bytes, 0),
    ranges,
  };
}

/** The log's entries are not the application's, so they count only if they have a problem. */
async function verifyChangeLog(
  client: ClusterClient,
  addressOf: AddressLookup | undefined,
): Promise<Problem[]> {
  if ((await client.request({ type: 'inspect' }))?.changeLog === undefined) return [];
  const log = accepted(await client.request({ type: 'compare', start: HEADER_KEY }), noResponse);
  return problemsOf(log, addressOf).map((problem) => ({ ...problem, file: 'change log' }));
}

function problemsOf(range: RangeComparison, addressOf: AddressLookup | undefined): Problem[] {
  const { start, end, skipped, firstDifferingKey } = range;
  const from = start.length === 0 ? 'the first key' : show(start, KEY_BYTES_SHOWN);
  const file = `range from ${from} to ${end === undefined ? 'the end' : show(end, KEY_BYTES_SHOWN)}`;
  const problems = skipped.map(({ node, reason }) => ({
    file,
    code: 'FERRIS_NO_QUORUM',
    message: `${nameOf([node], addressOf)} was not compared: ${SKIPS[reason]}`,
  }));
  if (firstDifferingKey === undefined) return problems;
  const message = describeDifference(range, firstDifferingKey, addressOf);
  return [{ file, code: 'FERRIS_CORRUPTION', message }, ...problems];
}

function describeDifference(
  { groups, version, differingKeys }: RangeComparison,
  firstKey: Uint8Array,
  addressOf: AddressLookup | undefined,
): string {
  const [largest = [], ...others] = groups;
  const outliers = others.flat();
  const keys = differingKeys === 1 ? 'in the key' : `in ${differingKeys} keys, starting with`;
  const where = `at version ${version} ${keys} ${show(firstKey, KEY_BYTES_SHOWN)}`;
  if (largest.length <= outliers.length) {
    const all = groups.map((group) => nameOf(group, addressOf)).join(', ');
    return `the replicas differ ${where}, and no majority agrees (${all}); write or delete each differing key to make the replicas equal, or restore a backup`;
  }
  const remedy = `stop ${outliers.length === 1 ? 'that server' : 'each of those servers in turn'}, move its storage subdirectory elsewhere, and start it again to copy its ranges from the others`;
  return `the data on ${nameOf(outliers, addressOf)} differs from that on ${nameOf(largest, addressOf)} ${where}; ${remedy}`;
}

/** Returns, for example, `storage servers 11 (db1:4501) and 12 (db2:4501)`. */
function nameOf(nodes: readonly NodeId[], addressOf: AddressLookup | undefined): string {
  const names = nodes.map((node) => {
    const address = addressOf?.(node);
    return address === undefined ? `${node}` : `${node} (${address})`;
  });
  return `storage ${nodes.length === 1 ? 'server' : 'servers'} ${names.join(' and ')}`;
}
