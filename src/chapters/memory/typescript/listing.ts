// Listings of an engine function and of its ports to four languages, matched line by line.
//
// The files in ports/ are complete programs. scripts/record-ports.ts compiles and runs them and
// records their output, and a test checks that the recording matches the current sources.

/** A function extracted from its source file. */
export interface Listing {
  readonly name: string;
  readonly lines: readonly string[];
  /** For each line, the zero-based number of the corresponding line in the engine's listing. */
  readonly counterparts: readonly number[];
}

/** The result of running a port. */
interface Recording {
  /** The version that the compiler reported. */
  readonly version: string;
  /** The program's output for each input. */
  readonly printed: Readonly<Record<string, string>>;
}

export type Port = Listing & Recording;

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

export function engineListing(source: string, name: string): Listing {
  // Strip trailing comments, because the figure's captions explain the code.
  const lines = functionIn(source, `export function ${name}`).map((line) =>
    line.replace(/ \/\/.*$/, ''),
  );
  return { name: 'TypeScript', lines, counterparts: [...lines.keys()] };
}

/** @param counterparts the engine's line for each line of the port */
export function port(
  name: string,
  recording: Recording,
  [source, head]: readonly [source: string, head: string],
  counterparts: string,
): Port {
  return {
    name,
    ...recording,
    lines: functionIn(source, head),
    counterparts: counterparts.split(' ').map(Number),
  };
}
