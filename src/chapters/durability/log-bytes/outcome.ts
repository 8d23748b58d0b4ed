// Recovery outcomes derived from the figure's state, for its drawings and sentences.

import { RecordFrame } from '../../../kit/engine.ts';
import { plural } from '../../../kit/text/format.ts';
import { visible } from '../../../systems/store/lsm/words.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';
import type { LogState, RecoveryState, WrittenRecord } from './projection.ts';

/**
 * The outcome of recovery for a range of the log. `bad` means that the range is not a valid record,
 * and `unread` that the store failed to open.
 */
export type Fate = 'kept' | 'bad' | 'lost' | 'unread';

/** The visual concept for each fate. Kept records are durable because recovery syncs them. */
export const FATE_CONCEPTS = {
  kept: 'durable',
  bad: 'corrupt',
  lost: 'lost',
  unread: undefined,
} as const;

export const FATE_LABELS: Record<Fate, string> = {
  kept: 'valid',
  bad: 'damaged',
  lost: 'lost',
  unread: 'unused',
};

/** A part of the log that has a single fate. */
export interface Row {
  readonly key: string;
  readonly label: string;
  readonly offset: number;
  readonly size: number;
}

/** Formats a write: `put crab = red` or `delete eel`. */
export function writeText([key, value]: ClientOperation): string {
  return value === null ? `delete ${key}` : `put ${visible(key)} = ${visible(value)}`;
}

/** Returns rows for the header, the records and any bytes that the reader appended. */
export function rowsOf({ bytes, written, records }: LogState): Row[] {
  if (written.length === 0) return [];
  const header = { key: 'header', label: 'header', offset: 0, size: records[0]?.offset ?? 64 };
  const copied = bytes.length - written.length;
  return [
    header,
    ...records.map(rowOf),
    ...(copied > 0
      ? [{ key: 'copy', label: 'appended copy', offset: written.length, size: copied }]
      : []),
  ];
}

function rowOf({ write, operation, offset, size }: WrittenRecord): Row {
  return { key: `record ${write + 1}`, label: writeText(operation), offset, size };
}

/** Returns the fate of a part of the log in one recovery, or undefined if it is not yet known. */
export function fateOf(
  recovery: RecoveryState,
  log: LogState,
  { key, offset, size }: Row,
): Fate | undefined {
  const { phase, bad, replayed } = recovery;
  if (phase === 'waiting') return undefined;
  if (bad.some((place) => place.offset === offset)) return 'bad';
  if (phase === 'refused') return 'unread';
  if (replayed.includes(offset)) return 'kept';
  if (phase === 'opening') return undefined;
  if (key === 'header') return isDamaged(log, 0, size) || log.bytes.length === 0 ? 'lost' : 'kept';
  return isDamaged(log, offset, size) ? 'bad' : 'lost';
}

/** Reports whether the range starts within the file and differs from what was written. */
export function isDamaged({ bytes, written }: LogState, offset: number, size: number): boolean {
  if (offset >= bytes.length) return false;
  for (let at = offset; at < offset + size; at++) if (bytes[at] !== written[at]) return true;
  return false;
}

/** Returns the last record after `offset` whose frame is intact, and so shows what was durable. */
export function witnessOf(log: LogState, offset: number): WrittenRecord | undefined {
  return log.records.findLast(
    (record) =>
      record.offset > offset &&
      record.offset + RecordFrame.size <= log.bytes.length &&
      !isDamaged(log, record.offset, RecordFrame.size),
  );
}

/** Returns the number of recovered writes. */
export function keptWrites(recovery: RecoveryState, { records }: LogState): number {
  return records.filter(({ offset }) => recovery.replayed.includes(offset)).length;
}

/** Returns "all 6 writes" or "5 of 6 writes". */
export function keptText(kept: number, count: number): string {
  return `${kept < count ? `${kept} of ` : count > 1 ? 'all ' : ''}${plural(count, 'write')}`;
}

/** Returns the damaged records that recovery replayed. Only an edited engine replays any. */
export function replayedDamage({ replayed }: RecoveryState, log: LogState): WrittenRecord[] {
  return log.records.filter(
    ({ offset, size }) => replayed.includes(offset) && isDamaged(log, offset, size),
  );
}

const LISTED_LENGTH_MAX = 60;

/** Formats the contents of a store, `crab = blue, ray = 42`, or counts them if they are long. */
export function entriesText(entries: RecoveryState['entries']): string {
  const printable = (text: string) => text.replace(/[\p{C}\ufffd]/gu, '·').slice(0, 12);
  const listed = entries.map((entry) => entry.map(printable).join(' = ')).join(', ');
  return listed.length > LISTED_LENGTH_MAX ? `${entries.length} keys` : listed || 'no keys';
}

/** Describes each key whose recovered value differs from its last write. */
export function wrongKeys({ entries }: RecoveryState, { records }: LogState): string[] {
  const recovered = new Map(entries);
  return [...new Map(records.map(({ operation }) => operation))].flatMap(([key, written]) => {
    const value = recovered.get(key) ?? null;
    if (value === written) return [];
    if (value === null) return `${key} is lost`;
    return written === null ? `${key} reappears` : `${key} reverts to ${value}`;
  });
}
