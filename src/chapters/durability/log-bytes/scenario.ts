// The scenario of the log bytes figure: a log that the reader extends, damages and recovers.

import { equalBytes } from '../../../kit/engine.ts';
import { anyText, integer, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { CaptionSource } from '../../../kit/text/caption.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { entriesText, keptWrites, writeText } from './outcome.ts';
import {
  EMPTY_LOG,
  type LogBytesState,
  type LogChange,
  type LogState,
  projectLogBytes,
  recoveryOf,
} from './projection.ts';
import { appendEvents, narrate } from './story.ts';
import {
  type LogAction,
  type LogEvent,
  LogWorld,
  PLACES,
  SHOWN_BYTES_MAX,
  WRITES,
} from './world.ts';

/** All writes, followed by an initial recovery. */
export const SCRIPT: readonly LogAction[] = [
  ...WRITES.map((_, write) => ({ do: 'write', write }) as const),
  { do: 'recover' },
];

export const TEXT_LENGTH_MAX = 16;
export const APPEND = { do: 'append', key: 'cod', value: '12' } as const;

const isText = anyText(TEXT_LENGTH_MAX);
const position = integer(0, SHOWN_BYTES_MAX - 1);

export const logBytes = defineScenario<LogWorld, LogAction, LogBytesState, LogEvent>({
  id: 'log-bytes',
  script: SCRIPT,
  actions: {
    write: {
      label: ({ write }) => writeText(WRITES[write]!),
      fields: { write: integer(0, WRITES.length - 1) },
    },
    append: {
      label: ({ key, value }) => writeText([key, value]),
      fields: { key: isText, value: isText },
    },
    interrupt: {
      label: 'Cut the power',
      fields: {
        key: isText,
        value: isText,
        reached: oneOf(PLACES),
        end: integer(0, SHOWN_BYTES_MAX),
      },
    },
    crash: 'Cut the power',
    tear: { label: 'Cut the power', fields: { key: isText, value: isText } },
    recover: 'Open the store',
    set: {
      label: ({ offset, value }) => `Set byte ${offset} to 0x${Uint8Array.of(value).toHex()}`,
      fields: { offset: position, value: integer(0, 255) },
    },
    truncate: { label: ({ size }) => `Truncate at ${size}`, fields: { size: position } },
    copy: { label: 'Append a copy', fields: { offset: position, size: position } },
    mend: 'Restore all bytes',
  },

  create: (context) => new LogWorld(context),

  initial: EMPTY_LOG,
  project: projectLogBytes,

  opening: 'The store is empty and has no log yet.',
  prompt:
    'The log holds five writes. Press “Append” to follow a sixth to the disk, with any key and value that you like.',
  narrate,
  events: {
    ...appendEvents,
    'log.write': ({ write, sync }) =>
      sentence`Write ${write + 1} is ${code(writeText(WRITES[write]!))}, with sync ${code(sync)}.`,
    'log.change': (change, { state }) => describeChange(change, state.log),
    'log.open': (event) => sentence`The engine opens a store on this log with ${code(event.case)}.`,
    'log.outcome'({ case: mode, entries, error }, { state }) {
      const kept = keptWrites(recoveryOf(state, mode), state.log);
      const result = error
        ? 'refuses to open'
        : `opens with ${kept} of ${state.log.records.length} writes, and holds ${entriesText(entries)}`;
      return sentence`With ${code(mode)}, the store ${result}.`;
    },
  },

  buttons: ({ log }) => [
    {
      action: { do: 'mend' },
      unavailable: equalBytes(log.bytes, log.written) ? 'The log is undamaged.' : undefined,
    },
    { action: APPEND },
    { action: { do: 'crash' }, kind: 'fault' },
  ],
});

function describeChange({ offset, bytes, size }: LogChange, { written }: LogState): CaptionSource {
  if (bytes.length === 0) return `The file now ends at byte ${size}.`;
  if (offset >= written.length)
    return `${bytes.length} bytes are appended to the file at offset ${offset}.`;
  const original = written.subarray(offset, offset + bytes.length);
  if (equalBytes(bytes, original))
    return `${plural(bytes.length, 'byte')} at offset ${offset} ${bytes.length === 1 ? 'is' : 'are'} restored.`;
  return sentence`Byte ${offset} is now ${code(bytes.toHex())} instead of ${code(original.toHex())}.`;
}

/** Returns the action that flips the lowest bit of the last byte of a write's record. */
export function flipOf({ log }: { log: LogState }, write: number): LogAction {
  const record = log.records.find((each) => each.write === write);
  if (record === undefined) return { do: 'recover' };
  const offset = record.offset + record.size - 1;
  return { do: 'set', offset, value: (log.bytes[offset] ?? 0) ^ 1 };
}
