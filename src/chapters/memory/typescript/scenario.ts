// The scenario that steps through the engine's `readVarint`. The input is wrapped in a proxy that
// traces each byte access, so every step of the figure reflects the function's real execution.

import { hex, isFerrisError, type Recorded, readVarint } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import { INPUTS } from './inputs.ts';
import { ENGINE } from './ports.ts';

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

function read(digits: string, trace: Context<ReadEvent>['trace']): void {
  trace({ type: 'varint.given', hex: digits });
  const bytes = bytesOf(digits);
  const told = new Proxy(bytes, {
    get(_, name) {
      const at = Number(name);
      const value = bytes[at];
      if (value !== undefined) trace({ type: 'varint.byte', at, value });
      return value;
    },
  });
  try {
    trace({ type: 'varint.value', value: readVarint(told, 0), size: bytes.length });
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
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'varint.given') + 2,
  posed: () => [
    'The engine decodes the number 300 from two bytes, and these lines read the first byte. Choose your language, then step forward.',
  ],
  caption,
  mark: ({ event }) => {
    if (event.type === 'varint.value') return { kind: 'sync', label: `it returns ${event.value}` };
    return event.type === 'varint.refused' ? { kind: 'error', label: event.message } : undefined;
  },
  label: ({ hex: digits }) => `Read ${INPUTS.find((one) => one.hex === digits)?.label}`,
  buttons: () => INPUTS.map(({ hex: digits }) => ({ action: { do: 'read', hex: digits } })),
  parse(given) {
    const { do: verb, hex: digits } = given as Record<string, unknown>;
    const known = INPUTS.find((one) => one.hex === digits);
    return verb === 'read' && known ? { do: 'read', hex: known.hex } : undefined;
  },
};

function caption({ event }: Recorded<ReadEvent>): Caption {
  switch (event.type) {
    case 'varint.given':
      return ['The input is ', { code: event.hex.replace(/..(?=.)/g, '$& ') }, '.'];
    case 'varint.byte': {
      const digits = hex(Uint8Array.of(event.value));
      const share = (event.value % 128) * 128 ** event.at;
      const more =
        event.value < 128 ? 'It is the last byte' : 'Its high bit means that another byte follows';
      return [
        `Byte ${event.at} is `,
        { code: digits },
        `. ${more}, and its low seven bits contribute ${share}.`,
      ];
    }
    case 'varint.value':
      return [`The engine returns ${event.value}.`];
    case 'varint.refused':
      return [`The engine throws an error: ${event.message}.`];
  }
}
