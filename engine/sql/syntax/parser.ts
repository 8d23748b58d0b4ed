// `Parser` holds the state that the grammar's functions share while they parse one statement: the
// current token, the parameters seen so far, and the counters that enforce the limits.
//
// The grammar is a recursive descent parser, with one function for each construct:
//
//   parse.ts         statements and scripts
//   definitions.ts   CREATE, DROP and ALTER TABLE
//   changes.ts       INSERT, UPDATE and DELETE
//   queries.ts       SELECT, VALUES, WITH and set operations
//   from.ts          tables and joins
//   expressions.ts   operators, CASE and CAST
//   calls.ts         function calls and windows

import { type Position, SqlError, unsupported } from '../errors.ts';
import { DEFAULT_LIMITS, memoryError, PLAN_BYTES_FREE } from '../limits.ts';
import { lowerAscii } from '../values/text.ts';
import type { Name, Parameter, Select, Span, TableReference } from './ast.ts';
import { excerpt, type Lexer, syntaxError, type Token } from './lexer.ts';

/** The limits on one statement. Most are SQLite's defaults. */
export const SYNTAX_LIMITS = {
  /** The length of the text, in UTF-16 code units. A script can be longer. */
  length: 4_000_000,
  /** The depth of the parser's recursion, which parentheses and subqueries increase. */
  nesting: 250,
  /**
   * The height of an expression tree. The parser reads `a + b + c + ...` in a loop, but the tree
   * gains a level with each operator, and later stages traverse it recursively.
   */
  height: 1000,
  subqueries: 1000,
  parameters: 32_766,
  /** The length of a list of columns, arguments or sort keys. */
  columns: 2000,
  /** The number of tables in one FROM clause. */
  tables: 64,
  /** The number of queries that set operations combine. */
  compound: 500,
  /** The number of values in rows that are compared. */
  rowWidth: 100,
  /** Each table and each window adds an operator, and operators call each other recursively. */
  nestedTables: 300,
  windows: 100,
} as const;

/** The approximate heap size of a node with its span, and the additional size of a name. */
const NODE_BYTES = 130;
const NAME_BYTES = 80;

/** The keywords that cannot be names unless they are quoted. */
const RESERVED = new Set(
  `ADD ALL ALTER AND AS AUTOINCREMENT BETWEEN CASE CHECK COLLATE COMMIT CONSTRAINT CREATE DEFAULT
  DEFERRABLE DELETE DISTINCT DROP ELSE ESCAPE EXCEPT EXISTS FOREIGN FROM GROUP HAVING IN INDEX
  INSERT INTERSECT INTO IS ISNULL JOIN LIMIT NOT NOTHING NOTNULL NULL ON OR ORDER PRIMARY REFERENCES
  RETURNING SELECT SET TABLE THEN TO TRANSACTION UNION UNIQUE UPDATE USING VALUES WHEN
  WHERE`.split(/\s+/),
);

/** Returns a name as SQL text, in double quotes unless it is an ordinary word. */
export function quoteIfNeeded(name: string): string {
  const isWord =
    /^(?!cast$|current_|with$)[a-z_]\w*$/i.test(name) && !RESERVED.has(name.toUpperCase());
  return isWord ? name : `"${name.replaceAll('"', '""')}"`;
}

/** Maps a keyword to the unsupported feature that it introduces, and optionally to a remedy. */
export type Features = Readonly<Record<string, readonly [feature: string, remedy?: string]>>;

/** Throws if `count` exceeds one of the limits. `what` is the unit of the limit. */
export function checkLimit(count: number, limit: number, what: string, at: Position): void {
  if (count <= limit) return;
  const message = `the statement exceeds the limit of ${limit} ${what}; simplify or split it`;
  throw new SqlError('FERRIS_TOO_LARGE', message, at);
}

/** SQLite calls a database `main`. The other schemas are temporary and attached databases. */
export function checkSchemaName({ key, text, span }: Name): void {
  if (key !== 'main') throw unsupported(`the schema ${text}`, span, 'omit it, or use main');
}

export class Parser {
  /** The next token to be consumed. */
  token: Token;
  /** The name of each parameter, by index. */
  readonly parameters: (string | undefined)[] = [];
  /** The references so far that no WITH clause has claimed. */
  readonly tableReferences: TableReference[] = [];
  readonly #memoryBytesMax: number;
  readonly #text: string;
  readonly #lexer: Lexer;
  readonly #parseSelect: (parser: Parser) => Select;
  readonly #start: Span;
  readonly #parameterIndexes = new Map<string, number>();
  readonly #lookahead: Token[] = [];
  #consumedEnd: number;
  #nesting = 0;
  #height = 0;
  #subqueries = 0;
  #sizeBytes = 0;

  /** `parseSelect` is passed in because queries and expressions contain each other. */
  constructor(
    text: string,
    lexer: Lexer,
    parseSelect: (parser: Parser) => Select,
    memoryBytesMax = DEFAULT_LIMITS.memoryBytesMax,
  ) {
    this.#memoryBytesMax = memoryBytesMax;
    this.#text = text;
    this.#lexer = lexer;
    this.#parseSelect = parseSelect;
    this.token = lexer.next();
    this.#start = this.token.span;
    this.#consumedEnd = this.#start.offset;
  }

  /** Consumes the current token and returns it. */
  advance(): Token {
    const { token } = this;
    this.#consumedEnd = token.span.end;
    checkLimit(token.span.end - this.#start.offset, SYNTAX_LIMITS.length, 'characters', token.span);
    this.token = this.#lookahead.shift() ?? this.#lexer.next();
    return token;
  }

  /** Returns the token that is `distance` tokens after the current one. */
  peek(distance = 1): Token {
    while (this.#lookahead.length < distance) this.#lookahead.push(this.#lexer.next());
    return this.#lookahead[distance - 1]!;
  }

  /** Reports whether the next tokens are the given keywords or symbols. */
  at(first: string, ...rest: string[]): boolean {
    if (this.token.keyword !== first) return false;
    return rest.every((keyword, index) => this.peek(index + 1).keyword === keyword);
  }

  /** If the current token is `first`, consumes it, requires `rest` after it, and returns true. */
  accept(first: string, ...rest: string[]): boolean {
    if (this.token.keyword !== first) return false;
    this.advance();
    this.expect(...rest);
    return true;
  }

  expect(...keywords: string[]): void {
    for (const keyword of keywords) {
      if (!this.at(keyword)) throw this.expected(/\w/.test(keyword) ? keyword : `"${keyword}"`);
      this.advance();
    }
  }

  /** Returns the syntax error for finding the current token in place of `what`. */
  expected(what: string, hint = ''): SqlError {
    const { kind, text, span } = this.token;
    const found = kind === 'end' ? 'the end of the text' : excerpt(text);
    return syntaxError(`expected ${what} but found ${found}${hint}`, span);
  }

  /** Throws if the current token introduces one of `features`. */
  reject(features: Features): void {
    const entry = features[this.token.keyword];
    if (entry) throw unsupported(entry[0], this.token.span, entry[1]);
  }

  atStatementEnd(): boolean {
    return this.token.kind === 'end' || this.at(';');
  }

  atName(): boolean {
    const { kind, keyword } = this.token;
    return kind === 'quoted-name' || (kind === 'word' && !RESERVED.has(keyword));
  }

  /** Consumes a name. `what` describes it in the error message, as in "a table name". */
  name(what: string): Name {
    // As in SQLite, a string is a name where only a name can appear.
    const isString = this.token.kind === 'literal' && typeof this.token.value === 'string';
    if (isString || this.atName()) return this.consumeAsName();
    const hint = '; to use a reserved word as a name, enclose it in double quotes';
    throw this.expected(what, this.token.kind === 'word' ? hint : '');
  }

  /** Consumes the current token, which is a word, a quoted name or a string, as a name. */
  consumeAsName(): Name {
    const { value, span } = this.advance();
    const text = value as string;
    this.#sizeBytes += NAME_BYTES;
    return { text, key: lowerAscii(text), span };
  }

  /** Consumes the name of a table or an index, and the optional `main.` before it. */
  objectName(what: string): Name {
    const name = this.name(what);
    if (!this.accept('.')) return name;
    checkSchemaName(name);
    return this.name(what);
  }

  /** Consumes a parameter and assigns its index, which by default is the highest so far plus 1. */
  parameter(): Parameter {
    const { text, span } = this.advance();
    const name = text.startsWith('?') ? undefined : text.slice(1);
    const isNumbered = name === undefined && text.length > 1;
    const known = isNumbered ? Number(text.slice(1)) - 1 : this.#parameterIndexes.get(text);
    const index = known ?? this.parameters.length;
    if (index < 0) throw syntaxError('parameter numbers start at ?1', span);
    checkLimit(index + 1, SYNTAX_LIMITS.parameters, 'parameters', span);
    while (this.parameters.length <= index) this.parameters.push(name);
    if (name === undefined) return { kind: 'parameter', index, span };
    this.#parameterIndexes.set(text, index);
    return { kind: 'parameter', index, name, span };
  }

  /** Parses one or more items that are separated by commas. */
  list<T>(parseItem: (parser: Parser) => T, limit: number = SYNTAX_LIMITS.columns): T[] {
    const items: T[] = [];
    do {
      checkLimit(items.length + 1, limit, 'items in a list', this.token.span);
      items.push(parseItem(this));
    } while (this.accept(','));
    return items;
  }

  /** Parses a list in parentheses. */
  parenthesizedList<T>(parseItem: (parser: Parser) => T): T[] {
    this.expect('(');
    const items = this.list(parseItem);
    this.expect(')');
    return items;
  }

  /** Reports whether a query starts here. */
  atQuery(): boolean {
    return this.at('SELECT') || this.at('WITH') || this.at('VALUES');
  }

  subquery(): Select {
    checkLimit(++this.#subqueries, SYNTAX_LIMITS.subqueries, 'subqueries', this.token.span);
    return this.nested(() => this.#parseSelect(this));
  }

  /** Parses a subtree. Every cycle in the grammar passes through this method. */
  nested<T>(parseSubtree: () => T): T {
    checkLimit(++this.#nesting, SYNTAX_LIMITS.nesting, 'levels of nesting', this.token.span);
    const siblingHeight = this.#height;
    this.#height = 0;
    const subtree = parseSubtree();
    this.#height = Math.max(this.#height, siblingHeight);
    this.#nesting--;
    return subtree;
  }

  /** Records that a node was added above everything that the current subtree contains. */
  addLevel(): void {
    checkLimit(++this.#height, SYNTAX_LIMITS.height, 'levels in an expression', this.token.span);
    this.#sizeBytes += NODE_BYTES;
    if (this.#sizeBytes - PLAN_BYTES_FREE <= this.#memoryBytesMax) return;
    throw memoryError('parsing', this.#memoryBytesMax, 'split the statement', this.token.span);
  }

  /** The height of the current subtree. */
  get height(): number {
    return this.#height;
  }

  /** Returns the span from `start` to the end of the last token that was consumed. */
  spanFrom(start: Span): Span {
    return { offset: start.offset, line: start.line, column: start.column, end: this.#consumedEnd };
  }

  textOf(span: Span): string {
    return this.#text.slice(span.offset, span.end);
  }
}
