// The lexer, which splits SQL text into tokens and skips white space and comments. It does not
// distinguish keywords from names, because most keywords are also valid names.

import { type Position, SqlError } from '../errors.ts';
import { readNumber } from '../values/convert.ts';
import type { SqlValue } from '../values/value.ts';
import type { Span } from './ast.ts';

export interface Token {
  readonly kind: 'word' | 'quoted-name' | 'literal' | 'parameter' | 'symbol' | 'end';
  /** The token as written. */
  readonly text: string;
  /** The text to match: a word in uppercase, or a symbol. Empty for other tokens. */
  readonly keyword: string;
  /** The value of a literal, or a name without its quotes. */
  readonly value: SqlValue;
  readonly span: Span;
}

const SPACE = /[ \t\n\f\r\ufeff]+|--[^\n]*/y;
const WORD = /[a-zA-Z_\u0080-\uffff][\w$\u0080-\uffff]*/y;
// This pattern includes any letters that follow, so that `12abc` is one malformed token.
const NUMBER = /0x[\w$]*|(?:\d[\d_]*(?:\.[\d_]*)?|\.\d[\d_]*)(?:e[+-]\d)?[\w$\u0080-\uffff]*/iy;
const PARAMETER = /\?\d*|[:@$][\w$\u0080-\uffff]+/y;
const SYMBOL = /->>?|<[<=>]|>[>=]|[=!]=|\|\||::|[-+*/%&|~<>=(),;.]/y;

/** Returns the error for malformed SQL text. */
export function syntaxError(message: string, at: Position): SqlError {
  return new SqlError('FERRIS_SQL_SYNTAX', message, at);
}

/** Quotes a token for an error message, and truncates it if it is long. */
export function excerpt(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}...` : text);
}

/** Reads tokens on demand, so that an error is reported without reading the rest of the text. */
export class Lexer {
  readonly #text: string;
  #offset = 0;
  #line = 1;
  #lineOffset = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Returns the next token. After the last one, every call returns an `end` token. */
  next(): Token {
    this.#skipSpace();
    const first = this.#text[this.#offset];
    if (first === undefined) return this.#token('end', '', null);
    if (first === "'") return this.#quoted('literal', "'");
    if (first === '"' || first === '`') return this.#quoted('quoted-name', first);
    if (first === '[') return this.#quoted('quoted-name', ']');
    if ((first === 'x' || first === 'X') && this.#text[this.#offset + 1] === "'") {
      return this.#blob();
    }
    let text: string | undefined;
    if ((text = this.#match(WORD))) return this.#token('word', text, text, keywordOf(text));
    if ((text = this.#match(NUMBER))) return this.#token('literal', text, this.#number(text));
    if ((text = this.#match(SYMBOL))) return this.#token('symbol', text, null, text);
    if ((text = this.#match(PARAMETER))) return this.#token('parameter', text, null);
    throw this.#error(`unexpected character ${excerpt(first)}`);
  }

  #skipSpace(): void {
    for (;;) {
      while (this.#text[this.#offset] === ' ') this.#offset++;
      if (this.#text.startsWith('/*', this.#offset)) {
        // As in SQLite, the end of the text also ends a comment.
        const close = this.#text.indexOf('*/', this.#offset + 2);
        this.#advanceTo(close < 0 ? this.#text.length : close + 2);
        continue;
      }
      const space = this.#match(SPACE);
      if (!space) return;
      this.#advanceTo(this.#offset + space.length);
    }
  }

  /** Reads a string or a quoted name, in which a doubled quote stands for one quote. */
  #quoted(kind: 'literal' | 'quoted-name', quote: string): Token {
    let close = this.#text.indexOf(quote, this.#offset + 1);
    while (close >= 0 && quote !== ']' && this.#text[close + 1] === quote) {
      close = this.#text.indexOf(quote, close + 2);
    }
    if (close < 0) {
      throw this.#error(`the ${kind === 'literal' ? 'string' : 'name'} has no closing ${quote}`);
    }
    const text = this.#text.slice(this.#offset, close + 1);
    // UTF-8 cannot encode an unpaired surrogate, so it becomes U+FFFD, as it would when stored.
    const content = text.slice(1, -1).toWellFormed();
    return this.#token(kind, text, content.replaceAll(quote + quote, quote));
  }

  #blob(): Token {
    const text = this.#match(/x'[\da-f]*'/iy);
    const digits = text?.slice(2, -1);
    if (!text || digits === undefined || digits.length % 2 !== 0) {
      throw this.#error("a BLOB literal consists of pairs of hexadecimal digits, as in X'01FF'");
    }
    return this.#token('literal', text, Uint8Array.fromHex(digits));
  }

  #number(text: string): bigint | number {
    if (/^\d{1,18}$/.test(text)) return BigInt(text);
    // An underscore may separate two digits, as in 1_000_000.
    if (/^0x/i.test(text)) {
      const digits = text.replace(/(?<=[\da-f])_(?=[\da-f])/gi, '');
      if (/^0x0*[\da-f]{1,16}$/i.test(digits)) return BigInt.asIntN(64, BigInt(digits));
    } else {
      const digits = text.replace(/(?<=\d)_(?=\d)/g, '');
      if (/^\d*(\.\d*)?(e[+-]?\d+)?$/i.test(digits)) return readNumber(digits);
    }
    throw this.#error(`malformed number ${excerpt(text)}`);
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#offset;
    return pattern.test(this.#text) ? this.#text.slice(this.#offset, pattern.lastIndex) : undefined;
  }

  #token(kind: Token['kind'], text: string, value: SqlValue, keyword = ''): Token {
    const span = this.#span(text.length);
    this.#advanceTo(span.end);
    return { kind, text, keyword, value, span };
  }

  #advanceTo(end: number): void {
    while (this.#offset < end) {
      if (this.#text[this.#offset++] !== '\n') continue;
      this.#line++;
      this.#lineOffset = this.#offset;
    }
  }

  #span(length: number): Span {
    const offset = this.#offset;
    const column = offset - this.#lineOffset + 1;
    return { offset, line: this.#line, column, end: offset + length };
  }

  #error(message: string): SqlError {
    return syntaxError(message, this.#span(0));
  }
}

/** Only ASCII words can be keywords, although `toUpperCase` maps some other letters to ASCII. */
function keywordOf(word: string): string {
  return /^\w+$/.test(word) ? word.toUpperCase() : '';
}
