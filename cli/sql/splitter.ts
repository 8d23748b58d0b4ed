// Splits lines of input into statements, so that each one can run as soon as it is complete. A
// semicolon ends a statement unless it is inside quotes or a comment. Outside a statement, a line
// that starts with a period is a command such as `.tables`.

import { FerrisError } from '../../package/node.ts';

/** Bounds the memory that an unclosed quote can use. The parser has its own, lower limit. */
const PENDING_CHARACTERS_MAX = 1 << 26;

const CLOSERS: Readonly<Record<string, string>> = {
  "'": "'",
  '"': '"',
  '`': '`',
  '[': ']',
  '--': '\n',
  '/*': '*/',
};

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
    for (let at = 0; at < line.length; ) {
      if (this.#closer !== undefined) {
        const end = line.indexOf(this.#closer, at);
        if (end < 0) break;
        at = end + this.#closer.length;
        this.#closer = undefined;
        continue;
      }
      const character = line[at]!;
      const pair = line.slice(at, at + 2);
      const isComment = pair === '--' || pair === '/*';
      this.#closer = CLOSERS[isComment ? pair : character];
      if (character === ';') pieces.push(...this.#take(line.slice(start, at)));
      else if (this.#pending === undefined && !isComment && /\S/.test(character)) {
        this.#pending = { text: '', line: this.#line, column: at + 1 };
        start = at;
      }
      at += isComment ? 2 : 1;
    }
    if (this.#pending !== undefined) this.#pending.text += line.slice(start);
    if ((this.#pending?.text.length ?? 0) > PENDING_CHARACTERS_MAX)
      throw tooLong(this.finish()[0]!.line);
    return pieces;
  }

  /** Returns the last statement if it has no semicolon, and starts afresh. */
  finish(): Piece[] {
    this.#closer = undefined;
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

/** Regroups chunks of text as lines that keep their endings. */
export async function* linesOf(
  chunks: Iterable<string> | AsyncIterable<string>,
): AsyncGenerator<string> {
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
