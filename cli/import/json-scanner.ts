// Finds the boundaries of JSON values in text that arrives in chunks, so that an array of any length
// can be read one element at a time. JSON.parse validates each value that is read.

import { quoted } from '../terminal.ts';
import { InputError } from './row.ts';

/** A coroutine that yields when it needs text. It receives a chunk, or undefined at the end. */
export type Scan<T> = Generator<void, T, string | undefined>;

/** Fits the largest key and value even if every character is a six-character escape. */
const VALUE_CHARACTERS_MAX = 70_000_000;

export class JsonScanner {
  line = 1;
  #chunk = '';
  #at = 0;
  #isAtEnd = false;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  /** Skips white space and commas. Returns the next character, or undefined at the end. */
  *peek(): Scan<string | undefined> {
    do {
      for (; this.#at < this.#chunk.length; this.#at++) {
        const char = this.#chunk[this.#at]!;
        if (!/[\s,]/.test(char)) return char;
        this.#countLine(char);
      }
    } while (yield* this.#refill());
    return undefined;
  }

  /** Calls `visit` with each field name or array index. `visit` must consume the member's value. */
  *members(visit: (name: string) => Scan<unknown>): Scan<void> {
    const { line } = this;
    const opener = this.#chunk[this.#at++]!;
    for (let index = 0; ; index++) {
      const next = yield* this.peek();
      if (next === undefined) throw unterminated(line, opener);
      if (next === (opener === '[' ? ']' : '}')) break;
      yield* visit(opener === '[' ? String(index) : yield* this.#fieldName());
    }
    this.#at++;
  }

  /** Consumes the next value and returns its validated source text. */
  *read(): Scan<string> {
    const { line } = this;
    const json = yield* this.#consume(true);
    try {
      JSON.parse(json);
    } catch (error) {
      throw new InputError(line, `invalid JSON: ${(error as Error).message}`);
    }
    return json;
  }

  /** Consumes the next value without keeping it in memory. */
  *skip(): Scan<void> {
    yield* this.#consume(false);
  }

  /** Returns an error for unexpected text at the current position. */
  expected(what: string, remedy = 'check that the input is complete and valid JSON'): InputError {
    const [text] = this.#chunk.slice(this.#at, this.#at + 20).split(/[\r\n]/);
    const found = text ? quoted(text) : 'the end of the input';
    return new InputError(this.line, `expected ${what} but found ${found}; ${remedy}`);
  }

  *#fieldName(): Scan<string> {
    if ((yield* this.peek()) !== '"') throw this.expected('a field name');
    const name: string = JSON.parse(yield* this.read());
    if ((yield* this.peek()) !== ':') throw this.expected('a colon');
    this.#at++;
    return name;
  }

  *#consume(keep: boolean): Scan<string> {
    const opener = yield* this.peek();
    if (opener === undefined || !/[-\w"[{]/.test(opener)) throw this.expected('a value');
    const { line } = this;
    const isLiteral = !'"[{'.includes(opener);
    let json = '';
    do {
      const start = this.#at;
      const isComplete = isLiteral ? this.#scanLiteral() : this.#scanDelimited();
      if (keep) json += this.#chunk.slice(start, this.#at);
      if (json.length > VALUE_CHARACTERS_MAX) {
        const message = `the row exceeds the limit of ${VALUE_CHARACTERS_MAX.toLocaleString('en')} characters; split it, or pass --path or --map if it contains the rows`;
        throw new InputError(line, message);
      }
      if (isComplete) return json;
    } while (yield* this.#refill());
    throw unterminated(line, opener);
  }

  /** Advances through a number or keyword. Returns false if the chunk ends first. */
  #scanLiteral(): boolean {
    while (/[-+.\w]/.test(this.#chunk[this.#at] ?? '')) this.#at++;
    return this.#at < this.#chunk.length;
  }

  /** Advances through a string, array or object. Returns false if the chunk ends first. */
  #scanDelimited(): boolean {
    while (this.#at < this.#chunk.length) {
      const char = this.#chunk[this.#at]!;
      if (this.#isInString) {
        if (char === '\n' || char === '\r')
          throw new InputError(
            this.line,
            'a string has no closing quote; write a line break as \\n',
          );
        this.#isInString = this.#isEscaped || char !== '"';
        this.#isEscaped = !this.#isEscaped && char === '\\';
      } else if (char === '"') this.#isInString = true;
      else if (char === '{' || char === '[') this.#depth++;
      else if (char === '}' || char === ']') this.#depth--;
      else this.#countLine(char);
      this.#at++;
      if (this.#depth === 0 && !this.#isInString) return true;
    }
    return false;
  }

  #countLine(char: string): void {
    if (char === '\n' || (char === '\r' && this.#chunk[this.#at + 1] !== '\n')) this.line++;
  }

  *#refill(): Scan<boolean> {
    const chunk = this.#isAtEnd ? undefined : yield;
    this.#isAtEnd = chunk === undefined;
    this.#chunk = chunk ?? '';
    this.#at = 0;
    return !this.#isAtEnd;
  }
}

const KINDS: Record<string, string> = { '[': 'array', '{': 'object', '"': 'string' };

function unterminated(line: number, opener: string): InputError {
  const message = `the ${KINDS[opener] ?? 'value'} that starts here is never closed; check that the input is complete`;
  return new InputError(line, message);
}
