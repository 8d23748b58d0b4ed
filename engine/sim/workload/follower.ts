// The follower workload: a consumer that saves a backup and then the change log in an archive, as
// `ferrisdb backup --follow` does. After a crash, it resumes from the archive's last commit.
//
// An archive needs syncs that complete at once, so it has its own disk, which loses power
// whenever the node restarts. The command `{ cutAtCall: n }` cuts it partway through a later write.

import { inspectArchive, isStarted } from '../../archive/reader.ts';
import { runSteps as runToEnd } from '../../archive/restore.ts';
import { type ArchiveOptions, ArchiveWriter, BaseWriter } from '../../archive/writer.ts';
import { EMPTY_BYTES } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import { administer } from '../../distributed/client/admin.ts';
import { positionAt, readChanges } from '../../distributed/client/changes.ts';
import { ClientProgram } from '../../distributed/client/client-program.ts';
import type {
  DatabaseClient,
  DatabaseClientOptions,
} from '../../distributed/client/database-client.ts';
import { HeldVersion } from '../../distributed/client/held-version.ts';
import { NO_LIMIT, type PageRange, type PageResult } from '../../distributed/client/range-read.ts';
import { runSteps, type Steps, waitFor } from '../../distributed/client/steps.ts';
import type { ReadPoint } from '../../distributed/messages.ts';
import { fixedClock } from '../../env/clock.ts';
import { type Program, TICKS_PER_MS } from '../../env/program.ts';
import { FaultyFiles } from '../../env/simulated/files-faulty.ts';
import { BackupWriter } from '../../lsm/backup-stream.ts';
import { BackupTables } from '../../lsm/backup-tables.ts';
import type { Retention } from '../../lsm/change-log.ts';
import type { ChangeChecker } from '../database/change-checker.ts';

export interface FollowerOptions {
  readonly client: DatabaseClientOptions;
  readonly retention: Retention;
  /** True if the limits are small enough that the follower may fall behind them. */
  readonly mayExpire: boolean;
  /** A follower that pauses between pages reads several versions at once. */
  readonly pauseMs: number;
  readonly random: Random;
  readonly checker: ChangeChecker;
}

const EVERYTHING = { start: EMPTY_BYTES, end: undefined };
const WAIT_MS = 300;
const SEGMENT_BYTES = 1000;

export class Follower {
  /** The disk of each archive. A follower whose position has expired starts a new archive. */
  readonly disks: FaultyFiles[] = [];
  readonly #options: FollowerOptions;

  constructor(options: FollowerOptions) {
    this.#options = options;
    this.#addDisk();
  }

  readonly program: Program = (environment) => {
    const inner = new ClientProgram(this.#options.client, environment);
    return {
      step: (nowTicks, input) => {
        inner.client.nowTicks = nowTicks;
        if (input.type === 'start') this.#boot(inner.client);
        if (input.type !== 'command') return inner.step(nowTicks, input);
        this.#archive.files.cutAtCall((input.command as { cutAtCall: number }).cutAtCall);
        return inner.step(nowTicks, { type: 'wake' });
      },
    };
  };

  get #archive(): ArchiveOptions & { readonly files: FaultyFiles } {
    const files = this.disks.at(-1) as FaultyFiles;
    return { files, clock: fixedClock(0), segmentBytes: SEGMENT_BYTES };
  }

  #addDisk(): void {
    this.disks.push(new FaultyFiles({ random: this.#options.random.fork('disk') }));
  }

  #boot(client: DatabaseClient): void {
    const { files } = this.#archive;
    files.powerCut();
    this.disks.splice(-1, 1, files.restart());
    const restartAfterCut = (error: unknown): void => {
      if (!this.#archive.files.isDead) throw error;
      this.#boot(client);
    };
    runSteps(this.#run(client), () => {}, restartAfterCut);
  }

  *#run(client: DatabaseClient): Steps<void> {
    const { retention, checker } = this.#options;
    for (;;) {
      const archive = this.#archive;
      if (isStarted(archive.files)) {
        const writer = ArchiveWriter.resume(archive, runToEnd(inspectArchive(archive.files)));
        checker.saved(writer.position);
        yield* this.#follow(client, writer);
      } else if ((yield* administer(client, { admin: 'retain', retention })) === 'done')
        yield* this.#backUp(client);
      yield* this.#pause(client);
    }
  }

  /** Returns when the log can no longer be read from the archive's position. */
  *#follow(client: DatabaseClient, writer: ArchiveWriter): Steps<void> {
    const { checker, mayExpire } = this.#options;
    for (;;) {
      const { committed } = checker;
      const page = yield* readChanges(client, writer.position, WAIT_MS);
      if (page.outcome === 'ok') {
        checker.received(writer.position, page, committed);
        writer.append(page.commits);
        checker.saved(writer.position);
      } else if (page.outcome === 'expired' && mayExpire) return this.#addDisk();
      else if (page.outcome !== 'no answer') checker.fail(`a read of the log is: ${page.outcome}`);
      yield* this.#pause(client);
    }
  }

  /** Writes a backup at one held version. If a request fails, the archive is left unstarted. */
  *#backUp(client: DatabaseClient): Steps<void> {
    const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
    if (readPoint === undefined) return;
    const held = new HeldVersion(client, readPoint, EVERYTHING);
    if ((yield* held.take()) !== 'held') return;
    const found = yield* positionAt(client, readPoint, held);
    const chunks = yield* readBackup(client, held);
    held.release();
    if (found.outcome !== 'ok' || chunks === undefined) return;
    this.#options.checker.started(this.disks.length - 1, found.position, readPoint);
    const base = new BaseWriter(this.#archive);
    for (const chunk of chunks) base.append(chunk);
    base.finish(found.position).close();
  }

  #pause(client: DatabaseClient): Steps<void> {
    const ticks = this.#options.pauseMs * TICKS_PER_MS;
    return waitFor((resume) => client.calls.later(client.nowTicks, resume, ticks));
  }
}

/** Returns the chunks of a backup, or undefined if a read fails. */
function* readBackup(client: DatabaseClient, held: HeldVersion): Steps<Uint8Array[] | undefined> {
  const { readPoint } = held;
  const tables = new BackupTables(readPoint.version, fixedClock(0));
  let rest: PageRange | undefined = {
    ...EVERYTHING,
    reverse: false,
    limit: NO_LIMIT,
    form: 'expiring',
  };
  while (rest !== undefined) {
    const range: PageRange = rest;
    const page = yield* waitFor<PageResult>((resume) =>
      client.read(range, readPoint, resume, held),
    );
    if (page.outcome !== 'ok') return undefined;
    tables.add(page.entries); // the workloads write less than one table
    rest = page.rest;
  }
  const writer = new BackupWriter();
  const chunks = [writer.header(0)];
  for (const { name, sizeBytes } of tables.finish())
    chunks.push(writer.file(name, sizeBytes), writer.bytes(tables.read(name, 0, sizeBytes)));
  return [...chunks, writer.trailer()];
}
