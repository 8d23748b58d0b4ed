// Listings of the engine's `readVarint` and of its ports to four languages, matched line by line.
//
// The files in ports/ are complete programs. scripts/record-ports.ts compiles and runs them and
// records their output, and a test checks that the recording matches the current sources.

import varint from '../../../../engine/base/varint.ts?raw';
import printed from './ports/printed.json';
import java from './ports/Varint.java?raw';
import go from './ports/varint.go?raw';
import python from './ports/varint.py?raw';
import rust from './ports/varint.rs?raw';

/** A function extracted from its source file. */
export interface Listing {
  readonly name: string;
  readonly lines: readonly string[];
  /** For each line, the zero-based numbers of the corresponding lines in the engine's listing. */
  readonly twins: readonly (readonly number[])[];
}

export interface Port extends Listing {
  /** The version that the compiler reported. */
  readonly version: string;
  /** The program's output for each hexadecimal input. */
  readonly printed: Readonly<Record<string, string>>;
}

/** Extracts the function whose first line starts with `head`. */
function functionIn(source: string, head: string): string[] {
  const lines = source.replaceAll('\t', '    ').split('\n');
  const first = lines.findIndex((line) => line.trimStart().startsWith(head));
  const indent = /^ */.exec(lines[first] ?? '')?.[0].length ?? 0;
  // Python has no closing brace, so a blank line also ends a function.
  const isOver = (line: string) => line.startsWith(`${' '.repeat(indent)}}`) || line === '';
  const end = lines.findIndex((line, index) => index > first && isOver(line));
  const isClosed = lines[end] !== '';
  return lines.slice(first, end + (isClosed ? 1 : 0)).map((line) => line.slice(indent));
}

const own = functionIn(varint, 'export function readVarint').map((line) =>
  // Strip trailing comments, because the figure's captions explain the code.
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
    'Go',
    'go',
    [go, 'func readVarint'],
    '0 1 2 2 2 3 4 6 6 6 5 7 8 8 8 9 9 10 10 10 11 12 13 14',
  ),
  port('Python', 'python', [python, 'def read_varint'], '0 1 2 2 3 4 6 6 5 7 8 8 9 9 10 10 11 13'),
  port('Java', 'java', [java, 'static long readVarint'], '0 1 2 3 4 6 5 7 8 9 10 11 12 13 14'),
];
