// A row backed by the source text of a JSON object. A column is a field name or a dotted path such
// as `_id.$oid`. A field whose name contains the dot takes precedence over a path.

import { toNfc } from '../../engine/sql/transfer/csv/rules.ts';
import { fromHex } from '../data.ts';
import { failureOf } from '../failure.ts';
import { compact, isContainer, membersOf, parseString } from '../json-text.ts';
import { quoted } from '../terminal.ts';
import { type ImportOptions, InputError, type Row } from './row.ts';

type Members = ReadonlyMap<string, string>;

/** The number of levels of nesting to search for an array of rows to suggest. */
const ADVICE_DEPTH = 3;

export class JsonRow implements Row {
  readonly line: number;
  readonly columns: readonly string[];
  /** The source text of each field. */
  readonly fields: Members;
  readonly source: string;
  readonly #options: ImportOptions;

  /** @param source must be a valid JSON object */
  constructor(line: number, source: string, options: ImportOptions) {
    this.line = line;
    this.source = source;
    this.fields = membersOf(source);
    this.columns = [...this.fields.keys()];
    this.#options = options;
  }

  text(column: string): string | undefined {
    const json = lookUp(this.fields, column);
    if (json === undefined) return undefined;
    if (json === 'null') return '';
    if (json[0] !== '"') return this.#format(json);
    return this.#options.verbatim ? parseString(json) : toNfc(parseString(json).trim());
  }

  keyText(column: string): string | undefined {
    const json = lookUp(this.fields, column);
    if (json === undefined || !isContainer(json)) return this.text(column);
    const nested = [...membersOf(json)].find(([, value]) => !isContainer(value));
    const example = nested
      ? `, such as --key ${shellWord(`${column}.${nested[0]}`)}`
      : ' with --key';
    const kind = json[0] === '[' ? 'an array' : 'an object';
    const message = `the key field ${quoted(column)} is ${kind}; choose a string or number${example}, or ${this.containerAdvice()}`;
    throw new InputError(this.line, message);
  }

  exact(column: string): string | Uint8Array {
    const json = this.fields.get(column)!;
    if (json[0] === '"') return parseString(json);
    return this.#binary(json) ?? (this.#options.verbatim ? json : compact(json));
  }

  json(): string {
    return this.#format(this.source);
  }

  /** Names the flag that would import this object's contents as separate entries. */
  containerAdvice(): string {
    const found = findRows(this.fields, ADVICE_DEPTH);
    if (found === undefined) return 'pass --map to import each field as an entry';
    const path = this.#options.path ? `${this.#options.path}.${found}` : found;
    return `pass --path ${shellWord(path)} to import the rows of that array`;
  }

  #format(json: string): string {
    return this.#options.verbatim ? json : compact(json, toNfc);
  }

  /** Decodes {"hex":"00ff"}, which is how export writes bytes that are not UTF-8. */
  #binary(json: string): Uint8Array | undefined {
    if (json[0] !== '{' || this.#options.map) return undefined;
    const members = membersOf(json);
    const digits = members.get('hex');
    if (members.size !== 1 || digits?.[0] !== '"') return undefined;
    try {
      return fromHex(parseString(digits));
    } catch (error) {
      const remedy = 'or pass --key key --value value to store the object';
      throw new InputError(this.line, `${failureOf(error).message}, ${remedy}`);
    }
  }
}

function lookUp(members: Members, path: string): string | undefined {
  const direct = members.get(path);
  if (direct !== undefined) return direct;
  for (let dot = path.indexOf('.'); dot !== -1; dot = path.indexOf('.', dot + 1)) {
    const parent = members.get(path.slice(0, dot));
    if (parent && isContainer(parent)) return lookUp(membersOf(parent), path.slice(dot + 1));
  }
  return undefined;
}

/** Returns the path of the first array of objects. */
function findRows(members: Members, depth: number): string | undefined {
  for (const [name, json] of members) {
    if (/^\[\s*\{/.test(json)) return name;
    const nested = depth > 1 && json[0] === '{' ? findRows(membersOf(json), depth - 1) : undefined;
    if (nested !== undefined) return `${name}.${nested}`;
  }
  return undefined;
}

/** Quotes a suggested argument so that it is safe to paste into a shell. */
function shellWord(text: string): string {
  return /^[\w.]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
