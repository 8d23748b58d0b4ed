// Formats the result of `recover`: what the backup contains, and what it may lack.

import type { RecoveryReport } from '../engine/distributed/recovery/recover.ts';
import { jsonOf } from './data.ts';
import { formatTable } from './table.ts';
import { counted, printable, quoted } from './terminal.ts';

export interface RecoveryResult extends RecoveryReport {
  readonly entries: number;
  readonly bytes: number;
}

type Range = RecoveryReport['missingRanges'][number];

/** Reports whether the backup has every range, intact, at the newest version that survived. */
export function isComplete(result: RecoveryResult): boolean {
  return lossesOf(result).length === 0;
}

export function recoveryJson(result: RecoveryResult): string {
  const withKeys = (range: Range) => ({
    ...range,
    start: jsonOf(range.start),
    end: range.end === undefined ? null : jsonOf(range.end),
  });
  const json = {
    isComplete: isComplete(result),
    ...result,
    staleRanges: result.staleRanges.map(withKeys),
    missingRanges: result.missingRanges.map(withKeys),
    modifiedRanges: result.modifiedRanges.map(withKeys),
  };
  return `${JSON.stringify(json)}\n`;
}

export function formatRecovery(result: RecoveryResult, file: string): string {
  const { version, timeMs, entries, bytes, unconfirmedTransactions } = result;
  const sources = result.sources.map(({ name, version, problems }) => [
    printable(name),
    version ?? 'unreadable',
    printable(problems.join('; ')) || 'none',
  ]);
  const lines = [
    `Wrote ${counted(entries, 'entry', 'entries')} (${counted(bytes, 'byte')}) to ${printable(file)}.`,
    `The backup is at version ${version}, ${new Date(timeMs).toISOString()}. Any later commit is missing.`,
  ];
  if (unconfirmedTransactions > 0)
    lines.push(
      `It includes ${counted(unconfirmedTransactions, 'logged transaction')} that may not have been acknowledged.`,
    );
  const losses = lossesOf(result);
  if (losses.length === 0) lines.push('Every key range was recovered at that version.');
  else lines.push('', 'The recovery is incomplete:', ...losses.map((loss) => `- ${loss}`));
  return `${formatTable([['SOURCE', 'VERSION', 'PROBLEMS'], ...sources])}\n${lines.join('\n')}\n`;
}

function lossesOf(result: RecoveryResult): string[] {
  const { version, newestVersion, discardedTransactions } = result;
  const losses = [
    ...result.missingRanges.map((range) => `${keysOf(range)} are missing: no replica is readable.`),
    ...result.staleRanges.map(
      (range) => `${keysOf(range)} are at version ${range.version}, and lack later commits.`,
    ),
    ...result.modifiedRanges.map(
      (range) => `${keysOf(range)} come from a store that was modified offline, and may be wrong.`,
    ),
    ...batchLosses(result),
  ];
  if (newestVersion > version)
    losses.push(
      `Versions ${version + 1} to ${newestVersion} were left out, because not every surviving range can be rolled forward to them.`,
    );
  if (discardedTransactions > 0)
    losses.push(
      `A storage server contradicts the end of the log, so the backup omits ${counted(discardedTransactions, 'logged transaction')}.`,
    );
  return losses;
}

function batchLosses({ missingBatches }: RecoveryResult): string[] {
  const [first] = missingBatches;
  if (first === undefined) return [];
  const nodes = new Set(missingBatches.flatMap(({ logServers }) => logServers));
  const names = [...nodes].sort((a, b) => a - b).join(', ');
  return [
    `The commits of ${counted(missingBatches.length, 'batch', 'batches')}, starting at version ${first.version}, are missing: their values were on log servers, and none of these directories has them. Add any surviving directory of storage servers ${names}.`,
  ];
}

function keysOf({ start, end }: Range): string {
  if (start.length === 0 && end === undefined) return 'All keys';
  if (end === undefined) return `Keys from ${quoted(printable(start))} on`;
  if (start.length === 0) return `Keys before ${quoted(printable(end))}`;
  return `Keys from ${quoted(printable(start))} up to ${quoted(printable(end))}`;
}
