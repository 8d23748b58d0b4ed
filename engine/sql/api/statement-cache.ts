// A cache of parsed statements, so that a statement that runs many times is parsed once.
//
// A syntax tree is roughly proportional to its text, so the cache is bounded by the total length of
// the texts as well as by their number. The oldest statement is evicted first: a hit then costs only
// a lookup, and evicting a frequent statement costs only one more parse.

import { FerrisError } from '../../base/errors.ts';
import { describeType } from '../../base/options.ts';
import type { Statement } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';

const STATEMENTS_MAX = 500;
const TOTAL_CHARACTERS_MAX = 250_000;
/** A longer statement is usually a bulk INSERT that runs once, and would evict many others. */
const STATEMENT_CHARACTERS_MAX = TOTAL_CHARACTERS_MAX / 10;

export class StatementCache {
  readonly #statements = new Map<string, Statement>();
  /** The text of each template. A call site passes the same frozen array every time. */
  readonly #texts = new WeakMap<TemplateStringsArray, string>();
  #characters = 0;

  /** The number of cached statements. */
  get size(): number {
    return this.#statements.size;
  }

  /** Returns the statement that `text` contains. Throws the errors of `parse`. */
  parse(text: string, memoryBytesMax?: number): Statement {
    const cached = this.#statements.get(text);
    if (cached !== undefined) return cached;
    const statement = parse(checkText(text), memoryBytesMax);
    if (text.length <= STATEMENT_CHARACTERS_MAX) this.#add(text, statement);
    return statement;
  }

  /** Returns the statement of a tagged template, with a parameter for each substitution. */
  parseTemplate(strings: TemplateStringsArray, memoryBytesMax?: number): Statement {
    let text = this.#texts.get(strings);
    if (text === undefined) {
      text = templateText(strings);
      if (Object.isFrozen(strings)) this.#texts.set(strings, text);
    }
    return this.parse(text, memoryBytesMax);
  }

  #add(text: string, statement: Statement): void {
    const statements = this.#statements;
    statements.set(text, statement);
    this.#characters += text.length;
    for (const oldest of statements.keys()) {
      if (statements.size <= STATEMENTS_MAX && this.#characters <= TOTAL_CHARACTERS_MAX) return;
      statements.delete(oldest);
      this.#characters -= oldest.length;
    }
  }
}

/** @throws FERRIS_INVALID_ARGUMENT unless `text` is a string */
export function checkText(text: unknown): string {
  if (typeof text === 'string') return text;
  throw invalid(`SQL text must be a string, not ${describeType(text)}`);
}

function templateText(strings: TemplateStringsArray): string {
  // With parentheses, JavaScript has already pasted the values into the text.
  if (!Array.isArray(strings) || !Array.isArray(strings.raw))
    throw invalid(
      'sql is a template tag: write sql`SELECT ...` without parentheses, or call sql.query(text, parameters)',
    );
  const parts = strings.map((part: string | undefined, i) => {
    if (part === undefined)
      throw invalid('the template has an invalid escape sequence; write a backslash as \\\\');
    // A digit that directly follows `?` would be read as the parameter's number.
    return i > 0 && /^\d/.test(part) ? ` ${part}` : part;
  });
  return parts.join('?');
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
