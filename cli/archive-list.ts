// `ferrisdb archive DIR` prints the interval that an archive can restore, and helps to find a mistake
// in it. Only the listed commits are kept in memory.

import { Command } from 'commander';
import { formatTime, parseTime } from '../engine/api/iso-time.ts';
import {
  type ArchiveSummary,
  type CommitSummary,
  summarizeArchive,
  type Tally,
} from '../engine/sql/transfer/archive-summary.ts';
import { withTemporaryDirectory } from './archive.ts';
import { interruptible, interruptSignal } from './interrupt.ts';
import type { Answer } from './session.ts';
import { formatTable } from './table.ts';
import { counted, printable, write } from './terminal.ts';

const EXAMPLES = `
Example:
  ferrisdb archive shop-archive --around 2027-01-05T14:30:00Z
  ferrisdb before restore shop-archive --until POSITION

Exit codes: 0 the archive is intact, 1 part of it is damaged, 2 error.`;

const NEARBY_COMMITS = 10;
const LARGEST_COMMITS = 5;
/** The largest commits are chosen from those within this distance of `--around`. */
const WINDOW_MS = 3_600_000;

export function archiveCommand(answer: Answer): Command {
  return new Command('ferrisdb archive')
    .argument('<dir>', 'a directory written by backup --follow')
    .description('Verifies an archive, and lists its restorable interval and notable commits.')
    .option('--around <time>', 'list the commits near this time, which needs a time zone')
    .option('--json', 'report as JSON')
    .addHelpText('after', EXAMPLES)
    .configureOutput({ outputError: () => {} }) // call.ts prints errors
    .exitOverride()
    .action(async (directory, { around, json }) => {
      const listing = new Listing(around === undefined ? undefined : parseTime(around));
      const read = (scratch: string) =>
        summarizeArchive(directory, scratch, (commit) => listing.add(commit), interruptSignal());
      const archive = await interruptible(() => withTemporaryDirectory(read));
      await write(
        json ? `${JSON.stringify({ ...archive, ...listing })}\n` : formatText(archive, listing),
      );
      answer(archive.problem === null);
    });
}

class Listing {
  readonly aroundMs: number | undefined;
  readonly nearby: CommitSummary[] = [];
  readonly largestDeletes: CommitSummary[] = [];
  readonly largestWrites: CommitSummary[] = [];
  #later = 0;

  constructor(aroundMs: number | undefined) {
    this.aroundMs = aroundMs;
  }

  add(commit: CommitSummary): void {
    const distanceMs = commit.timeMs - (this.aroundMs ?? commit.timeMs);
    if (distanceMs <= 0 && this.nearby.length === NEARBY_COMMITS) this.nearby.shift();
    if (distanceMs <= 0 || this.#later++ < NEARBY_COMMITS) this.nearby.push(commit);
    if (Math.abs(distanceMs) > WINDOW_MS) return;
    // A dropped table or column outranks any number of deleted rows.
    const drops = ({ schema }: Tally): number => schema.filter((type) => /^drop/.test(type)).length;
    keepLargest(this.largestDeletes, commit, (tally) => tally.deleted + drops(tally) * 2 ** 40);
    keepLargest(this.largestWrites, commit, ({ written }) => written);
  }
}

/** Of equally large commits, the later ones are kept. */
function keepLargest(
  largest: CommitSummary[],
  commit: CommitSummary,
  weigh: (tally: Tally) => number,
): void {
  const sizeOf = ({ changes }: CommitSummary): number =>
    changes.reduce((sum, tally) => sum + weigh(tally), 0);
  if (sizeOf(commit) === 0) return;
  largest.unshift(commit);
  largest.sort((a, b) => sizeOf(b) - sizeOf(a)).splice(LARGEST_COMMITS);
}

function formatText(archive: ArchiveSummary, listing: Listing): string {
  const { from, to, commits, segments, problem } = archive;
  const around = listing.aroundMs === undefined ? undefined : formatTime(listing.aroundMs);
  const window = around === undefined ? '' : ` within an hour of ${around}`;
  const summary = formatTable([
    ['restorable from', `${formatTime(from.timeMs)}  ${from.position}`],
    ['restorable to', `${formatTime(to.timeMs)}  ${to.position}`],
    ['contents', `a backup, and ${counted(commits, 'commit')} in ${counted(segments, 'segment')}`],
    ...(problem === null ? [] : [['damaged', problem]]),
  ]);
  return [
    summary,
    formatCommits(around ? `Commits around ${around}` : 'Latest commits', listing.nearby),
    formatCommits(`Largest writes${window}`, listing.largestWrites),
    formatCommits(`Largest deletes${window}`, listing.largestDeletes),
  ].join('');
}

function formatCommits(title: string, commits: readonly CommitSummary[]): string {
  if (commits.length === 0) return '';
  const rows = commits.map(({ timeMs, before, changes }) => [
    formatTime(timeMs),
    `--until ${before}`,
    changes.map(formatTally).join('; ') || 'no rows',
  ]);
  return `\n${title}:\n${formatTable([['TIME', 'TO STOP JUST BEFORE IT', 'CHANGES'], ...rows])}`;
}

/** Returns, for example, `orders: DROP TABLE, 5,000 rows deleted`. */
function formatTally({ table, written, deleted, schema, firstKey }: Tally): string {
  const unit = table === null ? 'key' : 'row';
  const parts = schema.map((type) => type.replace(/[A-Z]/, ' $&').toUpperCase());
  if (deleted > 0 || written + parts.length === 0) parts.push(`${counted(deleted, unit)} deleted`);
  if (written > 0) parts.push(`${counted(written, unit)} written`);
  if (table !== null) return `${printable(table)}: ${parts.join(', ')}`;
  return `${parts.join(', ')}${firstKey === undefined ? '' : `, starting with ${firstKey}`}`;
}
