// The steps of the log bytes figures: the change, what recovery finds, and what the store does.

import { asciiOf } from '../../../kit/draw/hex-grid.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize } from '../../../kit/ui/format.ts';
import { CHECKSUM, caption } from './caption.ts';
import { keptWrites, writeText } from './outcome.ts';
import { type CaseState, type LogBytesState, type LogState, logOf } from './projection.ts';
import { DEFAULT_MODE, type LogAction, type LogEvent } from './world.ts';

type LogPassage = Passage<LogAction, LogBytesState, LogEvent>;

/** Only the end of recovery is visible, so its events play quickly. */
const RECOVERY_MS = 600;

export function narrate(passage: LogPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'write') {
    const text = code(writeText(action.write));
    const caption = passage.find('wal.append')
      ? sentence`The store logs ${text} as a record with its own ${CHECKSUM}.`
      : sentence`The store has stopped, so it does not log ${text}.`;
    return [{ caption, focus: 'log' }];
  }
  // With one log, the story follows the default mode. With two, it follows each log.
  const isAlone = after.logs.length === 1;
  const cases = after.cases.filter(({ id }) => !isAlone || id === DEFAULT_MODE);
  return [
    changed(passage),
    isAlone && found(passage, cases[0] as CaseState),
    ...cases.map((each) => {
      const result = resultOf(each, logOf(after, each.sync));
      return {
        caption: isAlone ? capitalize(result) : sentence`With ${code(each.id)}, ${result}`,
        at: passage.find('log.outcome', ({ event }) => event.case === each.id),
        focus: `outcome-${each.sync}`,
        motionMs: RECOVERY_MS,
      };
    }),
  ];
}

/** Returns the one-based number of the record that holds a byte, or 0 if there is none. */
function recordAt({ records }: LogState, at: number): number {
  return records.findIndex(({ offset, size }) => offset <= at && at < offset + size) + 1;
}

function changed(passage: LogPassage): StepDraft | undefined {
  const { action, before } = passage;
  const at = passage.all('log.change').at(-1);
  if (!at) return undefined;
  const log = logOf(before, at.event.sync);
  const number = recordAt(log, at.event.offset);
  const step = { at, focus: number > 0 ? `record-${number}` : 'log' };
  if (action.do === 'mend') return { ...step, caption: 'The original bytes are restored.' };
  const old = action.do === 'set' ? (log.bytes[action.offset] ?? 0) : 0;
  const isFlip =
    action.do === 'set' && number > 0 && Number.isInteger(Math.log2(old ^ action.value));
  if (!isFlip) return { ...step, caption: caption(at, passage.stateAfter(at)) };
  const [from, to] = [asciiOf(old), asciiOf(action.value)];
  const isText = /^\w\w$/.test(from + to);
  const effect = isText ? sentence`, which turns ${code(from)} into ${code(to)}` : '';
  return { ...step, caption: sentence`One bit of record ${number} flips on disk${effect}.` };
}

/** Describes the first damage that recovery found, if any. */
function found(passage: LogPassage, { bad: [first], sync }: CaseState): StepDraft | undefined {
  if (first === undefined) return undefined;
  const number = recordAt(logOf(passage.after, sync), first.offset);
  const record = number > 0 ? `record ${number}` : 'the appended record';
  let caption: Caption | string = `Recovery finds that ${record} is incomplete or malformed.`;
  if (first.reason === 'file header') caption = 'Recovery finds that the file header is damaged.';
  else if (first.reason.endsWith('checksum'))
    caption = sentence`Recovery computes the ${CHECKSUM} of ${record}, and it doesn’t match the stored one.`;
  const at = passage.all('wal.replay.bad').at(-1);
  return { caption, at, focus: ['checksums', 'verdicts'], motionMs: RECOVERY_MS };
}

/** States whether the store opens, and why. */
function resultOf(each: CaseState, log: LogState): string {
  const [first] = each.bad;
  const kept = keptWrites(each, log);
  const { length } = log.records;
  const opens = `the store opens with ${kept === length ? 'all' : `${kept} of`} ${length} writes.`;
  const number = first ? recordAt(log, first.offset) : 0;
  if (each.phase === 'refused')
    return number > 0
      ? `a later record shows that record ${number} was durable, so the store refuses to open rather than lose it or return wrong data.`
      : 'a power cut cannot explain this damage, so the store refuses to open.';
  if (first === undefined) return `every record in the file matches its checksum, so ${opens}`;
  const part = number > 0 ? `record ${number}` : 'that part';
  return `no later record shows that ${part} was durable, so it counts as a torn tail: ${opens}`;
}
