// The scalar JSON functions and operators, which are described at https://sqlite.org/json1.html.
// JSON is ordinary TEXT, except that one function recognizes another's result (`Operand.isJson`):
//
//   json_array('[1]')  is  ["[1]"]          json_array(json('[1]'))  is  [[1]]

import { invalid, type Position, unsupported } from '../../errors.ts';
import { type Present, toInteger, toText } from '../../values/convert.ts';
import { checkTextLength, joinText } from '../../values/text.ts';
import type { SqlValue } from '../../values/value.ts';
import {
  type CallSite,
  custom,
  eager,
  type FunctionTable,
  type ScalarFunction,
} from '../functions/define.ts';
import type { Operand } from '../scope.ts';
import {
  arrayOf,
  countMembers,
  isContainer,
  type Json,
  jsonType,
  membersOf,
  parseJson,
  quoteJson,
  toSqlValue,
  tryParseJson,
  unquote,
} from './document.ts';
import { JsonPath } from './path.ts';

/** Computes JSON, or `undefined` for NULL. `quoted` converts the argument at an index to JSON. */
type Producer = (
  args: SqlValue[],
  site: CallSite,
  quoted: (index: number) => Json,
) => Json | undefined;

export const JSON_FUNCTIONS: FunctionTable = {
  '->': producing(2, 2, selectAbbreviated),
  '->>': eager(2, 2, (args, site) => toSqlValue(selectAbbreviated(args, site) ?? 'null', site.at)),
  json: producing(1, 1, select),
  json_array: producing(0, Infinity, (args, _site, quoted) =>
    arrayOf(args.map((_, index) => quoted(index))),
  ),
  json_array_length: describing((json) =>
    BigInt(jsonType(json) === 'array' ? countMembers(json) : 0),
  ),
  json_extract: custom(0, Infinity, compileExtract),
  json_insert: writing('insert'),
  json_object: producing(0, Infinity, object),
  json_patch: producing(2, 2, patch),
  json_quote: producing(1, 1, (_args, _site, quoted) => quoted(0)),
  json_remove: producing(0, Infinity, remove),
  json_replace: writing('replace'),
  json_set: writing('set'),
  json_type: describing(jsonType),
  json_valid: eager(1, 2, valid),
};

/** Defines a function whose result is JSON. */
function producing(argumentsMin: number, argumentsMax: number, produce: Producer): ScalarFunction {
  return custom(argumentsMin, argumentsMax, (args, site) => ({
    evaluate: (row) => {
      const values: SqlValue[] = [];
      const areJson: boolean[] = [];
      for (const argument of args) {
        values.push(argument.evaluate(row));
        areJson.push(argument.isJson?.(row) ?? false);
      }
      let length = 0;
      function quoted(index: number): Json {
        const json = quoteJson(values[index]!, areJson[index]!, site.at);
        length += json.length;
        checkTextLength(length);
        return json;
      }
      return produce(values, site, quoted) ?? null;
    },
    isJson: () => true,
  }));
}

/** Defines a function of a document and an optional path. */
function describing(describe: (json: Json) => SqlValue): ScalarFunction {
  return eager(1, 2, (args, site) => {
    const json = select(args, site);
    return json === undefined ? null : describe(json);
  });
}

/** Defines a function of a document and pairs of a path and a value. */
function writing(mode: 'insert' | 'replace' | 'set'): ScalarFunction {
  return producing(0, Infinity, (args, { name, at }, quoted) => {
    if (args.length > 0 && args.length % 2 === 0) {
      throw invalid(`${name}() needs a value after each path`, at);
    }
    let json = documentOf(args[0], at);
    for (let index = 1; json && index < args.length; index += 2) {
      const [path = null, value] = args.slice(index, index + 2);
      if (path === null) continue;
      // SQLite spells infinity differently here than in json_array().
      const text =
        typeof value === 'number' ? toText(value).replace('Inf', '9e999') : quoted(index + 1);
      json = new JsonPath(path, at).write(json, text, mode);
    }
    return json;
  });
}

function documentOf(value: SqlValue | undefined, at: Position): Json | undefined {
  return value === null || value === undefined ? undefined : parseJson(value, at);
}

/** Returns the value at one path, or an array of the values at several. */
function select([document, ...paths]: SqlValue[], { at }: CallSite): Json | undefined {
  const json = documentOf(document, at);
  if (!json || paths.length === 0) return json;
  const found: (Json | undefined)[] = [];
  for (const path of paths) {
    if (path === null) return undefined;
    found.push(new JsonPath(path, at).find(json));
  }
  return found.length === 1 ? found[0] : arrayOf(found.map((value) => value ?? 'null'));
}

/** The operators also accept a key or an index in place of a path, as in PostgreSQL. */
function selectAbbreviated(
  [document = null, path = null]: SqlValue[],
  site: CallSite,
): Json | undefined {
  return select([document, path === null ? null : expandPath(path)], site);
}

function expandPath(path: Present): string {
  if (typeof path === 'bigint') return path < 0n ? `$[#${path}]` : `$[${path}]`;
  const text = toText(path);
  if (text.startsWith('$')) return text;
  if (/^\w*$/.test(text)) return `$.${text}`;
  return /^\[.+\]$/s.test(text) ? `$${text}` : `$."${text}"`;
}

/** The result of json_extract() is JSON only if it is an array or an object. */
function compileExtract(args: readonly Operand[], site: CallSite): Operand {
  let foundContainer = false;
  return {
    evaluate: (row) => {
      const values = args.map((argument) => argument.evaluate(row));
      const json = values.length < 2 ? 'null' : (select(values, site) ?? 'null');
      foundContainer = isContainer(json);
      return toSqlValue(json, site.at);
    },
    isJson: () => foundContainer,
  };
}

function object(args: SqlValue[], { at }: CallSite, quoted: (index: number) => Json): Json {
  if (args.length % 2 !== 0) throw invalid('json_object() needs a value after each key', at);
  let members = '';
  for (let index = 0; index < args.length; index += 2) {
    const key = args[index];
    if (typeof key !== 'string') throw invalid('the keys of json_object() must be TEXT', at);
    members += `${index > 0 ? ',' : ''}${JSON.stringify(key)}:${quoted(index + 1)}`;
    checkTextLength(members.length);
  }
  return `{${members}}`;
}

function remove([document, ...paths]: SqlValue[], { at }: CallSite): Json | undefined {
  let json = documentOf(document, at);
  for (const path of paths) {
    if (!json || path === null) return undefined;
    json = new JsonPath(path, at).remove(json);
  }
  return json;
}

function patch(args: SqlValue[], { at }: CallSite): Json | undefined {
  const target = documentOf(args[0], at);
  const changes = target && documentOf(args[1], at);
  return target && changes && merge(target, changes);
}

/** Applies a merge patch (RFC 7396): objects merge recursively, and null removes a member. */
function merge(target: Json, changes: Json): Json {
  if (jsonType(changes) !== 'object') return changes;
  const original = jsonType(target) === 'object' ? membersOf(target) : [];
  const members = new Set(Array.from(original, ({ label, value }) => ({ label, value })));
  // A change applies to the first member that has its key, which is the top of that key's stack.
  const stacks = Map.groupBy([...members].reverse(), ({ label }) => unquote(label));
  for (const { label, value } of membersOf(changes)) {
    const stack = stacks.get(unquote(label)) ?? [];
    if (value === 'null') {
      if (stack.length > 0) members.delete(stack.pop()!);
      continue;
    }
    const member = stack.at(-1) ?? { label, value: 'null' };
    member.value = merge(member.value, value);
    members.add(member);
    if (stack.length === 0) stacks.set(unquote(label), [member]);
  }
  const texts = Array.from(members, ({ label, value }) => `${label}:${value}`);
  return `{${joinText(texts, ',')}}`;
}

function valid([value = null, flags = 1n]: SqlValue[], { at }: CallSite): SqlValue {
  if (toInteger(flags ?? 0n) !== 1n) {
    throw unsupported(
      'the flags of json_valid() for JSON5 and JSONB',
      at,
      'omit the second argument',
    );
  }
  return value === null ? null : BigInt(tryParseJson(value, at) !== undefined);
}
