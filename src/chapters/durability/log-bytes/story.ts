// The steps of the log bytes figure: the append or edit, what recovery finds, and what the store does.

import { asciiOf } from '../../../kit/draw/hex-grid.ts';
import { type Recorded, RecordFrame } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/text/concepts.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { keptText, keptWrites, witnessOf, writeText } from './outcome.ts';
import { type LogBytesState, type LogState, type RecoveryState, recoveryOf } from './projection.ts';
import {
  DEFAULT_MODE,
  type LogAction,
  type LogEvent,
  type LogFigureEvent,
  SHOWN_BYTES_MAX,
  WRITES,
} from './world.ts';

type LogPassage = Passage<LogAction, LogBytesState, LogEvent>;

const LENGTH = { field: 'length', text: 'length' } as const;
const CHECKSUM = { field: 'checksum', text: 'checksum' } as const;

/** After a power cut, the drawing marks each record in turn. */
const READING_MS = 2400;

export function narrate(passage: LogPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'write') {
    const text = code(writeText(WRITES[action.write]!));
    const isLogged = passage.find('wal.append') !== undefined;
    const caption = isLogged
      ? sentence`The store logs ${text} as a record with its own ${CHECKSUM}.`
      : sentence`The store has stopped, so it does not log ${text}.`;
    return [{ caption, focus: 'log', code: isLogged ? 'log.checksum' : 'nothing', motionMs: 0 }];
  }
  const rejected = passage.stepAt('log.reject', 'log');
  if (rejected) return [rejected];
  if (action.do === 'append') return appendSteps(passage);
  const recovery = recoveryOf(after, DEFAULT_MODE);
  const verdict = recovery.phase === 'refused' ? 'refusal' : recovery.bad[0] && 'torn tail';
  const lastRecord = passage.all('wal.replay.record').at(-1);
  const decision = verdict ?? lastRecord ?? 'summary';
  const result = { name: 'Recover', focus: 'outcome', code: decision, motionMs: 0 };
  const cut = passage.find('log.cut');
  if (cut)
    return [...cutSteps(passage, cut), { ...result, caption: cutResultOf(passage, recovery) }];
  const isSilent = action.do === 'set' && verdict === 'torn tail';
  const synced = after.log.records.length - (after.isTorn ? 1 : 0);
  const lost = isSilent ? synced - keptWrites(recovery, after.log) : 0;
  const loss = lost > 0 ? ` ${plural(lost, 'synced write is', 'synced writes are')} lost.` : '';
  return [
    changeStep(passage),
    damageStep(passage, recovery),
    { ...result, caption: resultOf(recovery, after.log) + loss },
  ];
}

function appendSteps(passage: LogPassage): StepDrafts {
  const { length } = passage.after.log.records;
  const steps: StepDraft[] = [
    {
      ...passage.stepAt('log.frame', 'store', 'Encode')!,
      phrase: 'The store builds a record',
      motionMs: 2600,
    },
    {
      ...passage.stepAt('log.checksum', 'checksum', 'Checksum')!,
      phrase: sentence`A ${CHECKSUM} covers its contents`,
      motionMs: 2200,
    },
    {
      at: passage.find('wal.append'),
      focus: 'cache',
      name: 'Write',
      phrase: sentence`It goes to the ${VOLATILE} page cache`,
      caption: sentence`The store writes the record, but only to the operating system’s page cache. It is ${VOLATILE} there, so the client still waits.`,
      motionMs: 2200,
    },
    {
      at: passage.find('wal.sync'),
      focus: `record-${length}`,
      name: 'Sync',
      phrase: 'A sync copies it to the disk',
      caption: sentence`The store syncs the log, and waits until the disk has the whole record. From then on, the record is ${DURABLE}.`,
      motionMs: 2600,
    },
    {
      focus: 'client',
      code: 'acknowledge',
      name: 'Reply',
      phrase: 'Only now is the client told',
      caption:
        'The store acknowledges the write only now that no crash can lose it. Drag the slider back and cut the power, or flip a bit.',
      recap: `The store has acknowledged write ${length}, which is on disk.`,
      motionMs: 2400,
    },
  ];
  return steps.map((step) => ({ ...step, isContinuous: true }));
}

function cutSteps(passage: LogPassage, cut: Recorded<LogEvent>): StepDraft[] {
  const { append, log } = passage.after;
  const isOnDisk = passage.action.do !== 'crash' && log.bytes.length > (append?.record.offset ?? 0);
  const focus = isOnDisk ? `record-${log.records.length}` : 'log';
  return [
    {
      ...passage.stepAt(cut, focus, 'Power cut')!,
      ...(passage.action.do === 'crash' && { caption: IDLE_CUT }),
      from: cut,
    },
    {
      name: 'Verify',
      phrase: 'Recovery checks each record in turn',
      caption: sentence`The store restarts, and recovery verifies the ${CHECKSUM} of each record in turn.`,
      from: passage.all('log.open').at(-1),
      at: passage.end - 1,
      focus: 'log',
      motionMs: READING_MS,
      code: passage.find('wal.replay.bad') ?? passage.all('wal.replay.record').at(-1) ?? 'summary',
    },
  ];
}

const IDLE_CUT = 'The power fails and erases memory. The log on disk is unchanged.';

export const appendEvents = {
  'log.frame': ({ operation, bytes }) =>
    sentence`The store encodes ${code(writeText(operation))} in ${bytes.length - RecordFrame.size} bytes. This ${LENGTH} goes in front, to show where the record ends.`,
  'log.checksum': () =>
    sentence`The store computes a 32-bit ${CHECKSUM} from those bytes. If any of them is later missing or damaged, it will no longer match.`,
  'log.reject': ({ reason }) =>
    reason === 'damaged'
      ? 'The figure appends only to an undamaged log. Restore all bytes first.'
      : fullCaption(`${SHOWN_BYTES_MAX} bytes`),
  'log.cut'({ size }, { state: { append } }) {
    if (!append || append.stage === 'acknowledged') return IDLE_CUT;
    if (append.stage === 'synced')
      return 'The power fails after the sync, but before the reply. The disk has the whole record.';
    if (append.stage !== 'written')
      return 'The power fails while the record is only in the store’s buffer, so the disk has nothing of it.';
    const kept = size - append.record.offset;
    const whole = append.record.size;
    const opening = 'The disk may keep all, part or none of a cached record: this time,';
    if (kept <= 0 || kept === whole)
      return `The power fails. ${opening} ${kept > 0 ? 'all' : 'none'} of it.`;
    return `The power fails. ${opening} ${kept} of ${whole} bytes. (Real disks tear at sector edges.)`;
  },
  'log.discard': () =>
    'The torn record is removed. Its client got no acknowledgment, so it knows to send the write again.',
} satisfies Partial<Descriptions<LogFigureEvent, LogBytesState>>;

/** Returns the one-based number of the record that holds a byte, or 0 if there is none. */
function recordAt({ records }: LogState, at: number): number {
  return records.findIndex(({ offset, size }) => offset <= at && at < offset + size) + 1;
}

function changeStep(passage: LogPassage): StepDraft | undefined {
  const { action, before } = passage;
  const at = passage.all('log.change').at(-1);
  if (!at) return passage.stepAt('log.discard', 'log', 'Truncate');
  const log = before.log;
  const number = recordAt(log, at.event.offset);
  const step = { name: 'Change', at, focus: number > 0 ? `record-${number}` : 'log' };
  if (action.do === 'mend') return { ...step, caption: 'The original bytes are restored.' };
  const old = action.do === 'set' ? (log.bytes[action.offset] ?? 0) : 0;
  const isFlip =
    action.do === 'set' && number > 0 && Number.isInteger(Math.log2(old ^ action.value));
  if (!isFlip) return { ...step, caption: passage.describe(at) };
  if (action.value === log.written[action.offset])
    return {
      ...step,
      caption: `The same bit of record ${number} flips back, which undoes that damage.`,
    };
  const [from, to] = [asciiOf(old), asciiOf(action.value)];
  const isText = /^\w\w$/.test(from + to);
  const effect = isText ? sentence`, which turns ${code(from)} into ${code(to)}` : '';
  return { ...step, caption: sentence`One bit of record ${number} flips on disk${effect}.` };
}

/** Describes the first damage that recovery found, if any. */
function damageStep(passage: LogPassage, { bad: [first] }: RecoveryState): StepDraft | undefined {
  if (first === undefined) return undefined;
  const number = recordAt(passage.after.log, first.offset);
  const record = number > 0 ? `record ${number}` : 'the appended record';
  let caption: Caption | string =
    `Recovery finds that ${record} is ${first.reason.endsWith('cut short') ? 'incomplete' : 'malformed'}.`;
  if (first.reason === 'file header') caption = 'Recovery finds that the file header is damaged.';
  else if (first.reason.endsWith('checksum'))
    caption = sentence`Recovery computes the ${first.reason === 'header checksum' ? 'frame ' : ''}${CHECKSUM} of ${record}, and it doesn’t match the stored one.`;
  const at = passage.all('wal.replay.bad').at(-1);
  return {
    name: 'Verify',
    caption,
    at,
    focus: 'checksums',
    motionMs: 0,
    code: passage.find('wal.replay.bad'),
  };
}

/** States what became of the interrupted write, if there was one. */
function cutResultOf({ action, before, after }: LogPassage, recovery: RecoveryState): string {
  if (action.do === 'crash' || recovery.phase !== 'opened') return resultOf(recovery, after.log);
  const kept = keptWrites(recovery, after.log);
  if (kept > before.log.records.length)
    return `Write ${kept} survives, although its client got no reply. A write that was not acknowledged may or may not have happened.`;
  const fate = after.isTorn ? 'discards the torn record' : 'finds no trace of the new record';
  return `Recovery ${fate}, and keeps ${plural(kept, 'earlier write')}. The store had not acknowledged this one, so no client was misled.`;
}

/** States whether the store opens, and why. */
function resultOf(recovery: RecoveryState, log: LogState): string {
  const [first] = recovery.bad;
  const kept = keptWrites(recovery, log);
  const { length } = log.records;
  const opens = `the store opens with ${keptText(kept, length)}.`;
  const number = first ? recordAt(log, first.offset) : 0;
  const witness = first && witnessOf(log, first.offset);
  if (recovery.phase === 'refused')
    return number > 0 && witness
      ? `Record ${recordAt(log, witness.offset)} shows that record ${number} was durable, so the store refuses to open rather than lose it or return wrong data.`
      : 'A power cut cannot explain this damage, so the store refuses to open.';
  if (first === undefined) return `Every record in the file matches its checksum, so ${opens}`;
  if (first.offset >= log.written.length)
    return `The copy is invalid at this offset, so recovery discards it as a torn tail: ${opens}`;
  const part = number > 0 ? `record ${number}` : 'this part';
  return `No later record shows that ${part} was durable, so it counts as a torn tail: ${opens}`;
}
