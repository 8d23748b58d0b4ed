// Checks a consumer of the change log, and restores of its archives, against the committed history.
//
//     history      | write | write | write | write | write |      from coordinator.apply
//     positions    ^ backup        ^ commit        ^ commit       each is an offset in the history
//
// 1. A page continues the history at its position, with one whole transaction in each commit.
// 2. The last page includes every write that had been applied when it was requested.
// 3. A consumer never resumes before a position that it has saved.
// 4. A restore to a position or a time contains exactly the writes up to that commit.

import { ArchiveReader, isStarted } from '../../archive/reader.ts';
import { restoreUntil, runSteps, type Until } from '../../archive/restore.ts';
import { concatBytes, EMPTY_BYTES, equalBytes, text } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import { isLogKey } from '../../distributed/change-log/keys.ts';
import { withoutLogKeys } from '../../distributed/change-log/protection.ts';
import { NO_LIMIT } from '../../distributed/client/range-read.ts';
import type { TailWrites } from '../../distributed/coordinator/tail.ts';
import type { ReadPoint } from '../../distributed/messages.ts';
import { fixedClock } from '../../env/clock.ts';
import type { Files } from '../../env/files.ts';
import { MemoryFiles } from '../../env/files-memory.ts';
import { Batch, BatchHeader, walkBatch } from '../../lsm/batch.ts';
import { type ChangePage, formatPosition, type Position } from '../../lsm/change-log.ts';
import { Store } from '../../lsm/store.ts';
import type { WorldEvent } from '../../trace/events.ts';
import { DatabaseOracle } from './database-oracle.ts';

/** One write as a separate batch. */
type Write = TailWrites & { readonly version: number };

/** The backup of an archive. It omits the values that had expired at `timeMs`. */
interface Backup {
  readonly position: Position;
  readonly timeMs: number;
}

const RESTORES = 3;
/** The header of a batch with one entry. */
const ONE_ENTRY = new Batch().delete(EMPTY_BYTES).bytes.slice(0, BatchHeader.size);

export class ChangeChecker {
  /** Describes the first violation. */
  problem: string | undefined;
  /** The number of writes that the consumer has saved, or -1 before its first backup. */
  archived = -1;
  readonly #history: Write[] = [];
  /** Takes each write's number in the history as its version, to check states within a batch. */
  readonly #oracle = new DatabaseOracle();
  readonly #offsets = new Map<string, number>();
  /** The position at which each transaction's tag was seen. */
  readonly #tags = new Map<string, string>();
  readonly #backups: Backup[] = [];
  #version = 0;

  /** The number of writes that have been committed. */
  get committed(): number {
    return this.#history.length;
  }

  see(event: WorldEvent): void {
    if (event.type !== 'coordinator.apply' || event.version <= this.#version) return;
    this.#version = event.version;
    for (const writes of event.writes ? writesIn(event.writes, event.version) : []) {
      this.#oracle.apply({ ...event, version: this.#history.push(writes), writes });
    }
  }

  /** Records that an archive is about to be started with a backup at this read point. */
  started(archive: number, position: Position, { version, timeMs }: ReadPoint): void {
    this.#backups[archive] = { position, timeMs };
    this.#place(position, this.#history.findLastIndex((write) => write.version <= version) + 1);
  }

  /** Checks a page that was requested when `committed` writes had been applied (1, 2). */
  received(after: Position, { commits, more }: ChangePage, committed: number): void {
    let offset = this.#offsetOf(after);
    let { timeMs } = after;
    for (const { position, writes: batch, openEnded } of commits) {
      const name = formatPosition(position);
      for (const write of writesIn(withoutLogKeys({ batch, openEnded }), position.version))
        if (!isSameWrite(write, this.#history[offset++]))
          this.fail(`commit ${name} differs from write ${offset} of the history`);
      if (position.timeMs < timeMs) this.fail(`commit ${name} is older than the one before it`);
      timeMs = position.timeMs;
      this.#checkTags(name, batch);
      this.#place(position, offset);
    }
    if (!more && offset < committed) this.fail(`a last page lacks write ${offset + 1}`);
  }

  /** Checks a position that is durable in the consumer's archive (3). */
  saved(position: Position): void {
    const offset = this.#offsetOf(position);
    if (offset < this.archived) this.fail(`the archive has lost write ${offset + 1}`);
    this.archived = offset;
  }

  /** Restores an archive to a few random positions, and to their times (4). */
  checkRestores(archive: Files, index: number, random: Random): void {
    if (!isStarted(archive)) return;
    const backup = this.#backups[index] as Backup;
    const commits = [...new ArchiveReader(archive).commits()];
    const positions = [backup.position, ...commits.map(({ position }) => position)];
    for (let i = 0; i < RESTORES; i++) {
      const position = random.pick(positions);
      const last = positions.findLast(({ timeMs }) => timeMs === position.timeMs) as Position;
      this.#checkRestore(archive, position, position, backup.timeMs);
      this.#checkRestore(archive, last.timeMs, last, backup.timeMs);
    }
  }

  fail(problem: string): void {
    this.problem ??= problem;
  }

  #checkRestore(archive: Files, until: Until, expected: Position, backupMs: number): void {
    const files = new MemoryFiles();
    runSteps(restoreUntil(archive, files, until));
    const timeMs = Math.max(expected.timeMs, backupMs);
    const entries = new Batch();
    const scan = Store.open({ files, clock: fixedClock(timeMs) }).scan();
    while (scan.next()) entries.put(scan.key, scan.value);
    const range = {
      start: EMPTY_BYTES,
      end: undefined,
      reverse: false,
      limit: NO_LIMIT,
      more: false,
    };
    const version = this.#offsetOf(expected);
    const wrong = this.#oracle.check({ ...range, version, timeMs, entries: entries.bytes });
    if (wrong !== undefined) this.fail(`a restore until ${JSON.stringify(until)}: ${wrong}`);
  }

  /** A transaction ends its values with its tag, which therefore belongs to exactly one commit. */
  #checkTags(name: string, batch: Uint8Array): void {
    const tags = new Set<string>();
    walkBatch(batch, (_kind, _keyAt, _keyEnd, valueAt, valueEnd) => {
      const tag = /\d+\.\d+$/.exec(text(batch.subarray(valueAt, valueEnd)))?.[0];
      if (tag !== undefined) tags.add(tag);
    });
    for (const tag of tags) {
      if (tags.size > 1 || (this.#tags.get(tag) ?? name) !== name)
        this.fail(`commit ${name} is not exactly one transaction`);
      this.#tags.set(tag, name);
    }
  }

  #place(position: Position, offset: number): void {
    const name = formatPosition(position);
    if ((this.#offsets.get(name) ?? offset) !== offset) this.fail(`${name} denotes two states`);
    this.#offsets.set(name, offset);
  }

  #offsetOf(position: Position): number {
    const offset = this.#offsets.get(formatPosition(position));
    if (offset === undefined) this.fail(`the log never returned ${formatPosition(position)}`);
    return offset ?? 0;
  }
}

/** Splits a batch into its writes, without those to the change log's own keys. */
function writesIn({ batch, openEnded }: TailWrites, version: number): Write[] {
  const writes: Write[] = [];
  let [index, entryAt] = [0, ONE_ENTRY.length];
  walkBatch(batch, (_kind, keyAt, keyEnd, _valueAt, valueEnd) => {
    const one = concatBytes(ONE_ENTRY, batch.subarray(entryAt, valueEnd));
    const isOpen = openEnded.includes(index++);
    if (!isLogKey(batch, keyAt, keyEnd))
      writes.push({ batch: one, openEnded: isOpen ? [0] : [], version });
    entryAt = valueEnd;
  });
  return writes;
}

function isSameWrite(a: Write, b: Write | undefined): boolean {
  const isOpenAlike = a.openEnded.length === b?.openEnded.length;
  return isOpenAlike && a.version === b.version && equalBytes(a.batch, b.batch);
}
