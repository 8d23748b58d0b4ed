// The trial of the log reader. It damages the log, and compares the store that recovers in the
// default mode with the store's model. Every write was synced, so the rules are:
//
// 1. The store holds a prefix of the writes.
// 2. The prefix includes the last intact record, or else the store refuses to open.
// 3. The store opens if the log was only truncated, or damaged no earlier than its last record.

import { type Random, RecordFrame } from '../../../kit/engine.ts';
import { type Run, run, scriptOf } from '../../../kit/play/history.ts';
import type { Failure, Finding, Trial } from '../../../kit/play/trial.ts';
import { plural } from '../../../kit/text/format.ts';
import { expectedAfter, longestPrefix } from '../../../systems/store/expected.ts';
import { entriesText, isDamaged, replayedDamage } from './outcome.ts';
import {
  EMPTY_LOG,
  type LogBytesState,
  type LogState,
  projectLogBytes,
  type RecoveryState,
  recoveryOf,
  type WrittenRecord,
} from './projection.ts';
import { flipOf, logBytes, SCRIPT } from './scenario.ts';
import { DEFAULT_MODE, type LogAction, type LogEvent, type LogWorld } from './world.ts';

type LogRun = Run<LogAction, LogEvent>;

const WRITE_ALL = SCRIPT.filter((action) => action.do === 'write');
/** The undamaged log. Writing it does not run the edited function. */
const INTACT = run(logBytes, { ...scriptOf(logBytes), actions: WRITE_ALL }).entries.reduce(
  projectLogBytes,
  EMPTY_LOG,
);
const recordAt = (index: number) => INTACT.log.records.at(index) as WrittenRecord;
const LIKELY: readonly (LogAction | LogAction[])[] = [
  flipOf(INTACT, 4),
  flipOf(INTACT, 1),
  // Only one record shows that the damaged one was durable.
  flipOf(INTACT, 3),
  // A damaged length points past the end of the file, like that of a torn record.
  { do: 'set', offset: recordAt(3).offset + RecordFrame.at.length, value: 255 },
  { do: 'truncate', size: recordAt(4).offset + RecordFrame.size - 1 },
  { do: 'truncate', size: INTACT.log.bytes.length - 1 },
  // A zeroed frame looks like preallocated space.
  Array.from({ length: RecordFrame.size }, (_, at) => ({
    do: 'set',
    offset: recordAt(1).offset + at,
    value: 0,
  })),
  // A stale record follows the log, as in a reused file.
  { do: 'copy', offset: recordAt(0).offset, size: recordAt(0).size },
];

export const trial: Trial<LogWorld, LogAction, LogBytesState, LogEvent> = {
  scenario: logBytes,
  editable: { path: 'engine/lsm/wal/reader.ts', symbol: 'LogReader.at' },
  experiments: [
    { label: 'Skip the checksum', mutant: 'a log record’s checksum is not verified' },
    { label: 'Stop at the damage', mutant: 'a damaged record counts as the end of the log' },
  ],
  checks:
    'the store recovers a prefix of the writes, opens after a torn tail, and never silently drops an intact record',
  candidate(attempt, random) {
    const damage =
      LIKELY[attempt] ?? Array.from({ length: random.between(1, 2) }, () => randomDamage(random));
    return { seed: logBytes.seed, actions: [WRITE_ALL, damage].flat() };
  },
  check,
};

function randomDamage(random: Random): LogAction {
  const { bytes, records } = INTACT.log;
  const offset = random.below(bytes.length);
  if (random.chance(1, 4)) return { do: 'truncate', size: offset };
  if (random.chance(1, 6)) {
    const record = random.pick(records);
    return { do: 'copy', offset: record.offset, size: record.size };
  }
  const mask = random.chance(2, 3) ? 1 << random.below(8) : random.between(1, 255);
  return { do: 'set', offset, value: (bytes[offset] as number) ^ mask };
}

function check({ entries }: LogRun): Failure | undefined {
  let state = EMPTY_LOG;
  for (const entry of entries) {
    state = projectLogBytes(state, entry);
    if (entry.event.type !== 'log.outcome' || entry.event.case !== DEFAULT_MODE) continue;
    const sentence = harmOf(state);
    if (sentence === undefined) continue;
    const harm = { cursor: entry.index + 1, sentence, focus: ['outcome'] };
    return { broken: causeOf(entries.slice(0, entry.index), state), harm };
  }
  return undefined;
}

/** Describes how the recovered store violates the rules, if it does. */
function harmOf(state: LogBytesState): string | undefined {
  const { log } = state;
  const { phase, entries } = recoveryOf(state, DEFAULT_MODE);
  if (phase === 'refused') {
    const changedAt = log.bytes.findIndex((byte, at) => byte !== log.written[at]);
    if (changedAt >= 0 && changedAt < (log.records.at(-1)?.offset ?? Infinity)) return undefined;
    return log.records.every((record) => isIntact(log, record))
      ? 'The store refuses to open, although every record is intact.'
      : 'The store refuses to open, although an ordinary power cut can leave such a log.';
  }
  const operations = log.records.map(({ operation }) => operation);
  const kept = longestPrefix(operations, new Map(entries));
  if (kept === undefined) return describeWrongData(entries, expectedAfter(operations));
  if (kept > log.records.findLastIndex((record) => isIntact(log, record))) return undefined;
  const lost = plural(operations.length - kept, 'acknowledged write');
  return `The store reports no error, but has lost ${lost}. It now holds ${entriesText(entries)}.`;
}

function describeWrongData(
  entries: RecoveryState['entries'],
  expected: Map<string, string>,
): string {
  const wrong = entries.find(([key, value]) => expected.get(key) !== value);
  if (wrong === undefined)
    return `The store reports no error, but has lost an earlier write. It now holds ${entriesText(entries)}.`;
  const value = expected.get(wrong[0]);
  const truth = value === undefined ? 'that key should not exist' : `the client wrote ${value}`;
  return `The store reports no error and serves ${entriesText([wrong])}, but ${truth}.`;
}

/** Finds the record that recovery misjudged. `entries` ends just before the recovery's outcome. */
function causeOf(entries: LogRun['entries'], state: LogBytesState): Finding {
  const { log } = state;
  const recovery = recoveryOf(state, DEFAULT_MODE);
  const [accepted] = replayedDamage(recovery, log);
  const record = accepted ?? log.records.find(({ offset }) => !recovery.replayed.includes(offset));
  if (record === undefined)
    return { cursor: entries.length, sentence: 'Recovery misreads the log.', focus: ['log'] };
  const number = log.records.indexOf(record) + 1;
  const focus = [`record-${number}`, 'checksums'];
  if (accepted) {
    const replay = entries.findLastIndex(
      ({ event }) => event.type === 'wal.replay.record' && event.offset === accepted.offset,
    );
    const sentence = `Record ${number} no longer matches its checksum, but recovery replays it.`;
    return { cursor: replay + 1, sentence, focus };
  }
  let sentence = `Recovery mistakes the damage in record ${number} for the end of the log, although later records are intact.`;
  if (isIntact(log, record))
    sentence = `Recovery does not replay record ${number}, which is intact.`;
  else if (recovery.phase === 'refused')
    sentence = `Record ${number} is a torn tail, but recovery treats it as corruption.`;
  return { cursor: entries.length, sentence, focus };
}

function isIntact(log: LogState, { offset, size }: WrittenRecord): boolean {
  return offset < log.bytes.length && !isDamaged(log, offset, size);
}
