// Splits lines of input into statements, so that each one can run as soon as it is complete. A
// semicolon ends a statement unless it is inside quotes or a comment. Outside a statement, a line
// that starts with a period is a command such as `.tables`.
//
// The body of a trigger contains semicolons. As in the sqlite3 shell, it ends only at `; END;`.

import { FerrisError } from '../../base/errors.ts';

/** Bounds the memory that an unclosed quote can use. The parser has its own, lower limit. */
const PENDING_CHARACTERS_MAX = 1 << 26;

const CLOSERS: ReadonlyMap<string, string> = new Map([
  ["'", "'"],
  ['"', '"'],
  ['`', '`'],
  ['[', ']'],
  ['--', '\n'],
  ['/*', '*/'],
]);

const TOKEN = /--|\/\*|[\w$\u0080-\ufefe]+|\S/g;
/** The only tokens that matter once a statement is known not to be a trigger. */
const DELIMITER = /--|\/\*|[;'"`[]/g;

/** The state of the splitter within a statement. */
type Phase = 'start' | 'create' | 'ordinary' | 'trigger' | 'trigger ;' | 'trigger ; END';

/** A statement or a command, and where it starts in the input. Lines and columns start at 1. */
export interface Piece {
  readonly kind: 'statement' | 'command';
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

export class Splitter {
  #line = 0;
  /** The incomplete statement. Blanks and comments before its first token are not part of it. */
  #pending: { text: string; line: number; column: number } | undefined;
  /** The text that ends the current quote or comment. */
  #closer: string | undefined;
  #phase: Phase = 'start';

  get isInStatement(): boolean {
    return this.#pending !== undefined || this.#closer !== undefined;
  }

  /** Adds one line with its ending, and returns the pieces that it completes. */
  push(line: string): Piece[] {
    this.#line++;
    if (!this.isInStatement && /^\s*\./.test(line))
      return [{ kind: 'command', text: line.trim(), line: this.#line, column: 1 }];
    const pieces: Piece[] = [];
    let start = 0;
    for (let at = 0; at < line.length;) {
      if (this.#closer !== undefined) {
        const end = line.indexOf(this.#closer, at);
        if (end < 0) break;
        at = end + this.#closer.length;
        this.#closer = undefined;
        continue;
      }
      const pattern = this.#phase === 'ordinary' ? DELIMITER : TOKEN;
      pattern.lastIndex = at;
      const match = pattern.exec(line);
      if (match === null) break;
      const [token] = match;
      at = pattern.lastIndex;
      this.#closer = CLOSERS.get(token);
      if (token === '--' || token === '/*') continue;
      this.#phase = nextPhase(this.#phase, token.toUpperCase());
      if (this.#phase === 'start') pieces.push(...this.#take(line.slice(start, match.index)));
      else if (this.#pending === undefined) {
        start = match.index;
        this.#pending = { text: '', line: this.#line, column: start + 1 };
      }
    }
    if (this.#pending !== undefined) this.#pending.text += line.slice(start);
    if ((this.#pending?.text.length ?? 0) > PENDING_CHARACTERS_MAX)
      throw tooLong(this.finish()[0]!.line);
    return pieces;
  }

  /** Returns the last statement if it has no semicolon, and starts afresh. */
  finish(): Piece[] {
    this.#closer = undefined;
    this.#phase = 'start';
    return this.#take('');
  }

  #take(tail: string): Piece[] {
    const pending = this.#pending;
    this.#pending = undefined;
    return pending
      ? [{ ...pending, kind: 'statement', text: (pending.text + tail).trimEnd() }]
      : [];
  }
}

function nextPhase(phase: Phase, token: string): Phase {
  if (token === ';') return phase === 'trigger' || phase === 'trigger ;' ? 'trigger ;' : 'start';
  switch (phase) {
    case 'start':
      return token === 'CREATE' ? 'create' : 'ordinary';
    case 'create':
      if (token === 'TEMP' || token === 'TEMPORARY') return 'create';
      return token === 'TRIGGER' ? 'trigger' : 'ordinary';
    case 'ordinary':
      return 'ordinary';
    default:
      return phase === 'trigger ;' && token === 'END' ? 'trigger ; END' : 'trigger';
  }
}

export type TextChunks = Iterable<string> | AsyncIterable<string>;

/** Yields the statements and commands of a script. */
export async function* piecesOf(chunks: TextChunks): AsyncGenerator<Piece> {
  const splitter = new Splitter();
  for await (const line of linesOf(chunks)) yield* splitter.push(line);
  yield* splitter.finish();
}

/** Regroups chunks of text as lines that keep their endings. */
async function* linesOf(chunks: TextChunks): AsyncGenerator<string> {
  let partial = '';
  let line = 1;
  for await (const chunk of chunks) {
    const parts = chunk.split('\n');
    const rest = parts.pop()!;
    for (const part of parts) {
      yield `${partial}${part}\n`;
      partial = '';
      line++;
    }
    partial += rest;
    if (partial.length > PENDING_CHARACTERS_MAX) throw tooLong(line);
  }
  if (partial !== '') yield partial;
}

function tooLong(line: number): FerrisError {
  const message = `the statement on line ${line} is too long; split it, or close its last quote`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
