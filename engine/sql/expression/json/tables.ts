// json_each() and json_tree(), which present a document as a table. json_each() has a row for each
// member of an array or object, and json_tree() has a row for the value and for all values in it.

import { utf8 } from '../../../base/bytes.ts';
import type { Position } from '../../errors.ts';
import type { TableFunction } from '../../table-function.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import {
  endOfString,
  endOfValue,
  isContainer,
  type Json,
  jsonType,
  membersOf,
  parseJson,
  toSqlValue,
} from './document.ts';
import { JsonPath } from './path.ts';

/** A value and its place in the document. */
interface Entry {
  readonly key: SqlValue;
  readonly label: string;
  readonly value: Json;
  /** SQLite identifies a member by its offset in JSONB, the binary form of the document. */
  readonly id: number;
  /** The path of the value. */
  readonly fullkey: string;
  /** The path of its container. */
  readonly path: string;
}

const COLUMNS: TableFunction['columns'] = [
  { name: 'key', affinity: 'BLOB' },
  {
    name: 'value',
    affinity: 'BLOB',
    isJson: ([, , type]) => type === 'array' || type === 'object',
  },
  { name: 'type', affinity: 'BLOB' },
  { name: 'atom', affinity: 'BLOB' },
  { name: 'id', affinity: 'BLOB' },
  { name: 'parent', affinity: 'BLOB' },
  { name: 'fullkey', affinity: 'BLOB' },
  { name: 'path', affinity: 'BLOB' },
];

export const JSON_TABLES: ReadonlyMap<string, TableFunction> = new Map([
  ['json_each', jsonTable(eachRows)],
  ['json_tree', jsonTable(treeRows)],
]);

function jsonTable(rowsOf: (root: Entry, at: Position) => Iterable<Row>): TableFunction {
  return {
    columns: COLUMNS,
    argumentsMin: 1,
    argumentsMax: 2,
    // biome-ignore lint/correctness/useYield: these tables read no keys
    *rows([document = null, path = '$'], _context, at) {
      if (document === null) return [];
      const json = parseJson(document, at);
      const root = path === null ? undefined : findRoot(json, new JsonPath(path, at), at);
      return root ? rowsOf(root, at) : [];
    },
  };
}

function* eachRows(root: Entry, at: Position): Generator<Row> {
  if (!isContainer(root.value)) yield toRow({ ...root, key: null, path: root.fullkey }, null, at);
  for (const child of childrenOf(root, at)) yield toRow(child, null, at);
}

function* treeRows(entry: Entry, at: Position, parent: bigint | null = null): Generator<Row> {
  yield toRow(entry, parent, at);
  for (const child of childrenOf(entry, at)) yield* treeRows(child, at, BigInt(entry.id));
}

function toRow({ key, value, id, fullkey, path }: Entry, parent: bigint | null, at: Position): Row {
  const sqlValue = toSqlValue(value, at);
  const atom = isContainer(value) ? null : sqlValue;
  return [key, sqlValue, jsonType(value), atom, BigInt(id), parent, fullkey, path];
}

function* childrenOf(parent: Entry, at: Position): Generator<Entry> {
  if (!isContainer(parent.value)) return;
  const path = parent.fullkey;
  let id = parent.id + jsonbBytes(parent.label) + containerHeaderBytes(parent.value);
  let index = 0n;
  for (const { label, value } of membersOf(parent.value)) {
    const key = label ? toSqlValue(label, at) : index++;
    const name = /^"[a-z][a-z\d]*"$/i.test(label) ? key : label;
    yield { key, label, value, id, path, fullkey: label ? `${path}.${name}` : `${path}[${key}]` };
    id += jsonbBytes(label) + jsonbBytes(value);
  }
}

function findRoot(json: Json, path: JsonPath, at: Position): Entry | undefined {
  const fullkey = path.text;
  let root: Entry = { key: null, label: '', value: json, id: 0, fullkey, path: '$' };
  let stepStart = 1;
  for (const { container, member, next } of path.follow(json)) {
    if (!member) return undefined;
    const { label, value, start } = member;
    const firstId = root.id + jsonbBytes(root.label) + containerHeaderBytes(container);
    const id = firstId + jsonbBytes(container.slice(1, start));
    const key = label
      ? toSqlValue(label, at)
      : BigInt([...membersOf(container)].findIndex((other) => other.start === start));
    root = { key, label, value, id, fullkey, path: fullkey.slice(0, stepStart) };
    stepStart = next;
  }
  return root;
}

/** Returns the size in JSONB of a series of labels and values. Each has a header and a payload. */
function jsonbBytes(text: string): number {
  const enclosingTotals: number[] = [];
  let total = 0;
  for (let index = 0; index < text.length; index++) {
    const character = text[index]!;
    if (character === '[' || character === '{') {
      enclosingTotals.push(total);
      total = 0;
    } else if (character === ']' || character === '}') {
      total += headerBytes(total) + enclosingTotals.pop()!;
    } else if (character !== ',' && character !== ':') {
      const end = character === '"' ? endOfString(text, index) : endOfValue(text, index);
      const payload = payloadBytes(text.slice(index, end));
      total += headerBytes(payload) + payload;
      index = end - 1;
    }
  }
  return total;
}

/** The header alone represents null, true and false. */
function payloadBytes(scalar: Json): number {
  if (scalar.startsWith('"')) return utf8(scalar).length - 2;
  return /^[ntf]/.test(scalar) ? 0 : scalar.length;
}

function containerHeaderBytes(container: Json): number {
  return headerBytes(jsonbBytes(container.slice(1, -1)));
}

function headerBytes(payload: number): number {
  if (payload <= 11) return 1;
  if (payload <= 0xff) return 2;
  return payload <= 0xffff ? 3 : 5;
}
