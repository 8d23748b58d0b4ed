// Locates the rows in JSON input, which is a sequence of one or more documents.
//
//     {"id":1} {"id":2}                     each object is a row, as in JSON Lines
//     [{"id":1},{"id":2}]                   each element is a row
//     {"results":[{"id":1},{"id":2}]}       --path results
//     {"crab":"orange","lobster":"blue"}    --map: each field is a key and a value

import { quoted, quotedList } from '../terminal.ts';
import { isEntry } from './entry.ts';
import { JsonRow } from './json-row.ts';
import { JsonScanner, type Scan } from './json-scanner.ts';
import { type ImportOptions, InputError, type Interpretation, type Row } from './row.ts';

/** The number of field names to remember for the error about a path that does not exist. */
const NAMES_MAX = 100;

/** Yields the rows of JSON input, in groups. @throws InputError */
export async function* objectRows(
  text: AsyncIterable<string>,
  options: ImportOptions,
  { format, warnings }: Interpretation,
  name: string,
): AsyncGenerator<Row[]> {
  const finder = new RowFinder(options);
  const scan = finder.documents();
  scan.next();
  for await (const chunk of text) {
    scan.next(chunk);
    yield finder.rows.splice(0);
  }
  scan.next(undefined);
  yield finder.rows;

  const row = finder.firstBareObject;
  if (row === undefined || format === 'jsonl' || options.key !== undefined) return;
  if (finder.documentCount > 1 || isEntry(row)) return;
  const advice = row.containerAdvice();
  // One line of an undeclared format may be JSON Lines, such as the export of a single row.
  if (options.format || /\.json(\.gz)?$/i.test(name) || row.source.includes('\n'))
    throw new InputError(
      row.line,
      `the input is a single object; ${advice}, or --key to store it as one row`,
    );
  warnings.push(`the input is a single object and was read as one row; ${advice}`);
}

class RowFinder {
  /** The rows that the caller has not removed yet. */
  readonly rows: Row[] = [];
  /** The first row outside any array. It may really be a wrapper around the rows. */
  firstBareObject: JsonRow | undefined;
  documentCount = 0;
  readonly #scanner = new JsonScanner();
  readonly #options: ImportOptions;

  constructor(options: ImportOptions) {
    this.#options = options;
  }

  *documents(): Scan<void> {
    const { path } = this.#options;
    while ((yield* this.#scanner.peek()) !== undefined) {
      this.documentCount++;
      yield* path ? this.#descend(path) : this.#collection();
    }
  }

  *#descend(path: string): Scan<void> {
    const scanner = this.#scanner;
    const opener = yield* scanner.peek();
    if (opener !== '{' && opener !== '[')
      throw scanner.expected(`an object that contains ${quoted(path)}`, 'check --path');
    const { line } = scanner;
    const names: string[] = [];
    let isFound = false;
    yield* scanner.members((name) => {
      if (names.length < NAMES_MAX) names.push(name);
      if (name !== path && !path.startsWith(`${name}.`)) return scanner.skip();
      isFound = true;
      return name === path ? this.#collection() : this.#descend(path.slice(name.length + 1));
    });
    if (isFound) return;
    const message = `--path: there is no field ${quoted(path)}; the fields are ${quotedList(names)}`;
    throw new InputError(line, message);
  }

  *#collection(): Scan<void> {
    const scanner = this.#scanner;
    const opener = yield* scanner.peek();
    if (this.#options.map) {
      if (opener !== '{') throw scanner.expected('an object', 'omit --map to import an array');
      yield* scanner.members((name) => this.#field(name));
    } else if (opener === '[') {
      yield* scanner.members(() => this.#object());
    } else {
      const row = yield* this.#object();
      this.firstBareObject ??= row;
    }
  }

  *#object(): Scan<JsonRow> {
    const scanner = this.#scanner;
    if ((yield* scanner.peek()) !== '{') {
      const remedy = 'each row must look like {"id":1}, or pass --format csv for a table';
      throw scanner.expected('an object', remedy);
    }
    const row = new JsonRow(scanner.line, yield* scanner.read(), this.#options);
    this.rows.push(row);
    return row;
  }

  *#field(name: string): Scan<void> {
    const { line } = this.#scanner;
    const json = `{"key":${JSON.stringify(name)},"value":${yield* this.#scanner.read()}}`;
    this.rows.push(new JsonRow(line, json, this.#options));
  }
}
