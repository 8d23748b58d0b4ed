// The scenario that steps through the engine's `readVarint`. The input is wrapped in a proxy that
// traces each byte access, so every step of the figure reflects the function's real execution.

import { hex, isFerrisError, type Recorded, readVarint } from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { INPUTS } from './inputs.ts';
import { ENGINE } from './ports.ts';
import { watchReads } from './watch-reads.ts';

export interface ReadAction {
  readonly do: 'read';
  /** One of `INPUTS`, in hexadecimal. */
  readonly hex: string;
}

export type ReadEvent =
  | { readonly type: 'varint.given'; readonly hex: string }
  | { readonly type: 'varint.byte'; readonly at: number; readonly value: number }
  | { readonly type: 'varint.value'; readonly value: number; readonly size: number }
  | { readonly type: 'varint.refused'; readonly message: string };

export interface ReadState {
  readonly hex: string;
  /** The current zero-based line of the engine's listing. */
  readonly line: number | undefined;
  /** The function's return value or error message. */
  readonly result: string | undefined;
}

export const bytesOf = (digits: string) =>
  Uint8Array.from(digits.match(/../g) ?? [], (two) => Number.parseInt(two, 16));

/** Returns the amount that the byte at an index adds to the value. */
export const shareOf = (byte: number, at: number): number => (byte % 128) * 128 ** at;

function read(digits: string, trace: Context<ReadEvent>['trace']): void {
  trace({ type: 'varint.given', hex: digits });
  const bytes = bytesOf(digits);
  const watched = watchReads(bytes, (at, value) => trace({ type: 'varint.byte', at, value }));
  try {
    trace({ type: 'varint.value', value: readVarint(watched, 0), size: bytes.length });
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    trace({ type: 'varint.refused', message: error.message });
  }
}

const lineWith = (words: string) => ENGINE.lines.findIndex((line) => line.includes(words));

/** Returns the line of the listing at which the event occurred. */
function lineOf(event: ReadEvent): number {
  switch (event.type) {
    case 'varint.given':
      return 0;
    case 'varint.byte':
      return lineWith(event.at === 0 ? 'from[offset]' : 'from[offset + i]');
    case 'varint.value':
      return lineWith(event.size === 1 ? 'return first' : 'return value');
    case 'varint.refused':
      return ENGINE.lines.findIndex((line) => {
        const [, what] = /bad\('(.*?)'/.exec(line) ?? [];
        return what !== undefined && event.message.includes(what);
      });
  }
}

/** Returns the lines of the listing that make up the step at `line`. */
export function linesAround(line: number): number[] {
  if (line === lineWith('from[offset]')) return [line, line + 1, line + 2];
  return line === lineWith('from[offset + i]') ? [line, lineWith('value +=')] : [line];
}

export const readingVarint: Scenario<
  Context<ReadEvent>['trace'],
  ReadAction,
  ReadState,
  ReadEvent
> = {
  id: 'read-varint',
  version: 1,
  seed: 1,
  script: [
    { do: 'read', hex: '05' },
    { do: 'read', hex: 'ac02' },
  ],
  create: ({ trace }) => trace,
  apply: (trace, action) => read(action.hex, trace),
  initial: { hex: '', line: undefined, result: undefined },
  project: (state, { event }) => {
    const line = lineOf(event);
    if (event.type === 'varint.given') return { hex: event.hex, line, result: undefined };
    if (event.type === 'varint.byte') return { ...state, line };
    const result = event.type === 'varint.value' ? String(event.value) : event.message;
    return { ...state, line, result };
  },
  opening: ['The engine’s function appears next to its equivalent in another language.'],
  narrate,
  caption,
  mark: ({ event }) => {
    if (event.type === 'varint.value') return { kind: 'sync', label: `it returns ${event.value}` };
    return event.type === 'varint.refused' ? { kind: 'error', label: event.message } : undefined;
  },
  label: ({ hex: digits }) => `Read ${INPUTS.find((one) => one.hex === digits)?.label}`,
  buttons: () =>
    INPUTS.map((input) => ({
      action: { do: 'read', hex: input.hex },
      isSuggested: input.label === '2147483648',
    })),
  parse: actionParser<ReadAction>({ read: { hex: oneOf(INPUTS.map((input) => input.hex)) } }),
};

/** Narrates the first byte, the last byte and the result. */
function narrate(passage: Passage<ReadAction, ReadState, ReadEvent>): StepDrafts {
  const bytes = passage.all('varint.byte');
  const last = passage.entries.at(-1);
  return [
    ...bytes
      .filter((_, index) => index === 0 || index === bytes.length - 1)
      .map((at) => ({ caption: caption(at), at, focus: ['code', `byte-${at.event.at}`] })),
    last && { caption: caption(last), focus: ['code', 'result'] },
  ];
}

function caption({ event }: Recorded<ReadEvent>): Caption {
  switch (event.type) {
    case 'varint.given':
      return ['The input is ', { code: event.hex.replace(/..(?=.)/g, '$& ') }, '.'];
    case 'varint.byte': {
      const digits = hex(Uint8Array.of(event.value));
      const share = shareOf(event.value, event.at);
      const more =
        event.value < 128 ? 'It is the last byte' : 'Its high bit means that another byte follows';
      return sentence`Byte ${event.at} is ${code(digits)}. ${more}, and its low seven bits contribute ${share}.`;
    }
    case 'varint.value':
      return [`The engine returns ${event.value}, the sum of the bytes’ contributions.`];
    case 'varint.refused':
      return [`The engine throws an error: ${event.message}.`];
  }
}
