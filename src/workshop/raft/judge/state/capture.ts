// Copies the variables whose names and values fit a part of Raft's state. Several may fit the same
// part, and layout.ts chooses among them.

import type { Request } from '../../solutions/api.ts';
import { fieldOf, fieldsOf, type Variable } from './variables.ts';

/** A longer log comes from a loop that appends, and would make every capture slow. */
const ENTRIES_MAX = 1000;
const ROLE = /^(?:follower|(?:pre[-_ ]?)?candidate|leader|primary|backup)$/i;

export interface EntryContent {
  readonly term?: number;
  readonly request?: Request;
}

export interface Parts {
  readonly role: string;
  readonly term: number;
  readonly votedFor: number | null;
  readonly commitIndex: number;
  readonly log: readonly EntryContent[];
  /** By server ID. */
  readonly matchIndex: Readonly<Record<number, number>>;
}

/** For each part, the value of every variable that may hold it, by path. */
export type Capture = { readonly [Part in keyof Parts]: ReadonlyMap<string, Parts[Part]> };

export function captureOf(variables: readonly Variable[]): Capture {
  function find<T>(names: RegExp, read: (value: unknown) => T | undefined): Map<string, T> {
    const found = new Map<string, T>();
    for (const { path, name, value } of variables) {
      const copy = names.test(name) ? read(value) : undefined;
      if (copy !== undefined) found.set(path, copy);
    }
    return found;
  }
  return {
    role: new Map([
      ...find(/(?:role|state|status|mode)$/, (value) => roleOf(value, variables)),
      ...find(/^isleader$/, (value) => (value === true ? 'leader' : undefined)),
    ]),
    term: find(/^(?:cur|curr|current|my)?(?:term|epoch)$/, integerOf),
    votedFor: find(/^(?:my)?voted?(?:for)?$/, voteOf),
    commitIndex: find(/^(?:last)?commit(?:ted)?(?:index|idx|length|count)?$/, integerOf),
    log: find(/^(?:(?:raft|my|op)?logs?|(?:log)?entries|journal)$/, logOf),
    matchIndex: find(/^(?:match(?:index|idx)?(?:es)?|progress)$/, matchIndexOf),
  };
}

const integerOf = (value: unknown): number | undefined =>
  Number.isInteger(value) ? (value as number) : undefined;

/** A role is a string, an object with a name, or the value of a constant such as `Role.Leader`. */
function roleOf(value: unknown, variables: readonly Variable[]): string | undefined {
  const constants = variables.filter((one) => one.value === value && /\.[A-Z]\w*$/.test(one.path));
  return [value, ...['name', 'kind', 'type'].map((name) => fieldOf(value, name))]
    .concat(constants.map(({ name }) => name))
    .find((name): name is string => typeof name === 'string' && ROLE.test(name))
    ?.toLowerCase();
}

function voteOf(value: unknown): number | null | undefined {
  return value === null || value === undefined || value === 0 || value === -1
    ? null
    : integerOf(value);
}

function logOf(value: unknown): EntryContent[] | undefined {
  if (!Array.isArray(value) || value.length > ENTRIES_MAX) return undefined;
  const items = Array.from({ length: value.length }, (_, index) => fieldOf(value, `${index}`));
  return items.every((item) => !item || typeof item === 'object')
    ? items.map(cachedEntryOf)
    : undefined;
}

const copies = new WeakMap<object, { readonly fields: unknown[]; readonly entry: EntryContent }>();

/** Every capture has the whole log, so an entry is copied again only if its fields change. */
function cachedEntryOf(item: unknown): EntryContent {
  if (typeof item !== 'object' || item === null) return {};
  const fields = Object.keys(item).map((name) => fieldOf(item, name));
  const copy = copies.get(item);
  if (copy && fields.every((field, index) => field === copy.fields[index])) return copy.entry;
  const entry = entryOf(item, fields);
  copies.set(item, { fields, entry });
  return entry;
}

/** An entry is a request, or an object or a tuple that holds a term and a request. */
function entryOf(item: object, values: readonly unknown[]): EntryContent {
  const [number, another] = Array.isArray(item) ? values.filter(Number.isInteger) : [];
  const named = fieldOf(item, 'term') ?? fieldOf(item, 'epoch') ?? fieldOf(item, 't');
  const term = integerOf(named ?? (another === undefined ? number : undefined));
  const request = [item, ...values].map(requestOf).find(Boolean);
  return { ...(term !== undefined && { term }), ...(request && { request }) };
}

function requestOf(value: unknown): Request | undefined {
  const call = fieldOf(value, 'call');
  if (typeof fieldOf(call, 'kind') !== 'string') return undefined;
  const [client, seq] = [integerOf(fieldOf(value, 'client')), integerOf(fieldOf(value, 'seq'))];
  if (client === undefined || seq === undefined) return undefined;
  const fields = fieldsOf(call).filter(([, field]) => field === null || typeof field === 'string');
  return { client, seq, call: Object.fromEntries(fields) as Request['call'] };
}

/** An array is left out, because its positions may or may not be server IDs. */
function matchIndexOf(value: unknown): Parts['matchIndex'] | undefined {
  if (typeof value !== 'object' || Array.isArray(value)) return undefined;
  const pairs = value instanceof Map ? [...Map.prototype.entries.call(value)] : fieldsOf(value);
  return Object.fromEntries(
    pairs
      .map(([id, item]) => [id, fieldOf(item, 'match') ?? fieldOf(item, 'matchIndex') ?? item])
      .filter(([id, index]) => typeof id !== 'object' && Number.isInteger(index)),
  );
}
