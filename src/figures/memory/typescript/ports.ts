// The engine's `readVarint`, and the same function in four more languages, line by line.
//
// The programs in ports/ are whole: scripts/record-ports.ts compiles and runs them, and writes down
// what they printed. A test holds their sources against that record.

import varint from '../../../../engine/base/varint.ts?raw';
import printed from './ports/printed.json';
import java from './ports/Varint.java?raw';
import go from './ports/varint.go?raw';
import python from './ports/varint.py?raw';
import rust from './ports/varint.rs?raw';

/** A function, cut out of its file. */
export interface Listing {
  readonly name: string;
  readonly lines: readonly string[];
  /** For each line, those of the engine's that it does the work of, counted from 0. */
  readonly twins: readonly (readonly number[])[];
}

export interface Port extends Listing {
  /** What the compiler says of itself. */
  readonly version: string;
  /** By the bytes that it was given. */
  readonly printed: Readonly<Record<string, string>>;
}

/** From the line that begins with these words to the one that closes it. */
function functionIn(source: string, head: string): string[] {
  const lines = source.replaceAll('\t', '    ').split('\n');
  const first = lines.findIndex((line) => line.trimStart().startsWith(head));
  const indent = /^ */.exec(lines[first] ?? '')?.[0].length ?? 0;
  // Python closes nothing: what is indented less than its body is the next thing.
  const isOver = (line: string) => line.startsWith(`${' '.repeat(indent)}}`) || line === '';
  const end = lines.findIndex((line, index) => index > first && isOver(line));
  const isClosed = lines[end] !== '';
  return lines.slice(first, end + (isClosed ? 1 : 0)).map((line) => line.slice(indent));
}

const own = functionIn(varint, 'export function readVarint').map((line) =>
  // A remark for readers of the file; here the caption says such things.
  line.replace(/ \/\/.*$/, ''),
);

export const ENGINE: Listing = {
  name: 'TypeScript',
  lines: own,
  twins: own.map((_, line) => [line]),
};

function port(
  name: string,
  key: keyof typeof printed,
  [source, head]: readonly [source: string, head: string],
  twins: string,
): Port {
  const { version, printed: lines } = printed[key];
  return {
    name,
    version,
    printed: lines,
    lines: functionIn(source, head),
    twins: twins.split(' ').map((line) => line.split('+').map(Number)),
  };
}

export const PORTS: readonly Port[] = [
  port('Rust', 'rust', [rust, 'fn read_varint'], '0 1 2 3 4 5+6 7 8 9 10 11 12 13 14'),
  port(
    ...(['Go', 'go', [go, 'func readVarint']] as const),
    '0 1 2 2 2 3 4 6 6 6 5 7 8 8 8 9 9 10 10 10 11 12 13 14',
  ),
  port(
    ...(['Python', 'python', [python, 'def read_varint']] as const),
    '0 1 2 2 3 4 6 6 5 7 8 8 9 9 10 10 11 13',
  ),
  port('Java', 'java', [java, 'static long readVarint'], '0 1 2 3 4 6 5 7 8 9 10 11 12 13 14'),
];
