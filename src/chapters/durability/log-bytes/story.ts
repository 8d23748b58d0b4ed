// The steps of the log bytes figure: the append or edit, what recovery finds, and what the store does.

import { asciiOf } from '../../../kit/draw/hex-grid.ts';
import { RecordFrame } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { keptText, keptWrites, witnessOf, writeText } from './outcome.ts';
import { type LogBytesState, type LogState, type RecoveryState, recoveryOf } from './projection.ts';
import { fieldsOf } from './record-view.ts';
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

/** Only the end of recovery is visible, so its events play quickly. */
const RECOVERY_MS = 600;

export function narrate(passage: LogPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'write') {
    const text = code(writeText(WRITES[action.write]!));
    const isLogged = passage.find('wal.append') !== undefined;
    const caption = isLogged
      ? sentence`The store logs ${text} as a record with its own ${CHECKSUM}.`
      : sentence`The store has stopped, so it does not log ${text}.`;
    return [{ caption, focus: 'log', code: isLogged ? 'log.checksum' : 'nothing' }];
  }
  const rejected = passage.stepAt('log.reject', 'log');
  if (rejected) return [rejected];
  if (action.do === 'append') return appendSteps(passage);
  const recovery = recoveryOf(after, DEFAULT_MODE);
  const verdict = recovery.phase === 'refused' ? 'refusal' : recovery.bad[0] && 'torn tail';
  const lastRecord = passage.all('wal.replay.record').at(-1);
  return [
    changeStep(passage),
    damageStep(passage, recovery),
    {
      name: 'Recover',
      caption:
        action.do === 'tear' && recovery.phase === 'opened'
          ? tornResultOf(recovery, after.log)
          : resultOf(recovery, after.log),
      focus: 'outcome',
      motionMs: RECOVERY_MS,
      code: verdict ?? lastRecord ?? 'summary',
    },
  ];
}

function appendSteps(passage: LogPassage): StepDrafts {
  const written = passage.find('wal.append')!;
  const { offset, size } = written.event;
  const { length } = passage.after.log.records;
  return [
    passage.stepAt('log.frame', ['length', 'payload'], 'Encode'),
    passage.stepAt('log.checksum', 'checksum', 'Checksum'),
    {
      at: written,
      focus: `record-${length}`,
      name: 'Write',
      caption: sentence`The store writes all ${size} bytes at offset ${offset}. They are ${VOLATILE}: a power cut could erase them from the page cache.`,
    },
    {
      at: passage.find('wal.sync'),
      focus: `record-${length}`,
      name: 'Sync',
      caption: sentence`The store syncs the log, which makes all ${offset + size} bytes ${DURABLE}. Only now does it acknowledge the write.`,
    },
    {
      focus: ['checksums', 'outcome'],
      code: passage.all('wal.replay.record').at(-1),
      motionMs: RECOVERY_MS,
      name: 'Recover',
      caption: sentence`After a crash, recovery verifies each ${CHECKSUM} and replays ${length > 1 ? `all ${length} writes` : 'the write'}. Now flip a bit, or cut the power during an append.`,
    },
  ];
}

export const appendEvents = {
  'log.frame': ({ operation, bytes }) =>
    sentence`The store encodes ${code(writeText(operation))} in ${bytes.length - RecordFrame.size} bytes, and adds a ${RecordFrame.size}-byte frame that holds this ${LENGTH}.`,
  'log.checksum'(_, { state }) {
    const { log } = state.append!;
    const { text } = fieldsOf(log, log.records.at(-1)!).find(({ name }) => name === 'payload CRC')!;
    return sentence`The ${CHECKSUM} (CRC) of the payload is ${code(text)}. It goes into the frame, and a second checksum covers the frame itself.`;
  },
  'log.reject': ({ reason }) =>
    reason === 'damaged'
      ? 'The figure appends only to an undamaged log. Restore all bytes first.'
      : fullCaption(`${SHOWN_BYTES_MAX} bytes`),
  'log.cut'({ size }, { state }) {
    const record = state.log.records.at(-1)!;
    return `The power fails before the sync. The disk may keep all, part or none of the record: this time, ${size - record.offset} of its ${record.size} bytes.`;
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
  const cut = passage.find('log.cut');
  if (cut)
    return {
      ...passage.stepAt(cut, `record-${before.log.records.length + 1}`, 'Power cut')!,
      from: cut,
    };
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
    motionMs: RECOVERY_MS,
    code: passage.find('wal.replay.bad'),
  };
}

function tornResultOf(recovery: RecoveryState, log: LogState): string {
  const kept = plural(keptWrites(recovery, log), 'earlier write');
  return `Recovery discards the torn record, and keeps ${kept}. The store had not acknowledged this one, so no client was misled.`;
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
