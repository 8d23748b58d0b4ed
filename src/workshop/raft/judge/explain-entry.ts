// Recognizes a log entry in the reader's messages and saved state, whose formats are unknown.
//
// An entry with a request is recognized by that request. An empty entry is recognized by its
// position: it is saved at the same place as the entry that another server applied instead.

import type { ClusterEvent } from '../sim/events.ts';
import type { Request } from '../solutions/api.ts';
import { contains, type EventOf, type Story } from './explain-story.ts';

export interface Entry {
  readonly text: string;
  /** The events at which servers obtained the entry, in order. */
  readonly arrivals: readonly ClusterEvent[];
  isIn(saved: string | undefined): boolean;
}

/** Returns undefined if the reader's messages encode requests in an unrecognizable way. */
export function requestEntry(story: Story, request: Request, text: string): Entry | undefined {
  const isIn = (json: string | undefined) => contains(json, request);
  const isSent = story
    .all('send')
    .some(({ message }) => message.kind === 'peer' && isIn(message.json));
  const isSaved = story.all('save').some(({ json }) => isIn(json));
  if (!isSent && !isSaved) return undefined;
  const arrivals = story
    .all('receive')
    .filter((event) => isIn(event.message.json) && !story.isRefused(event));
  return { text, arrivals, isIn };
}

/** Returns undefined unless both servers had saved their entries in an array. */
export function emptyEntry(
  story: Story,
  empty: EventOf<'applied'>,
  other: EventOf<'applied'>,
): Entry | undefined {
  const savedBy = (event: ClusterEvent) =>
    story.all('save', { node: event.node, before: story.handlerOf(event).at(-1) }).at(-1)?.json;
  const path = other.request && pathTo(JSON.parse(savedBy(other) ?? 'null'), other.request);
  const itemIn = (json = 'null') =>
    JSON.stringify(path?.reduce((value, key) => value?.[key], JSON.parse(json)));
  const item = itemIn(savedBy(empty));
  if (item === undefined || item === itemIn(savedBy(other))) return undefined;
  const isIn = (json: string | undefined) => itemIn(json) === item;
  const holders = new Set<number>();
  const arrivals = story
    .all('save')
    .filter(({ node, json }) => isIn(json) && holders.size < holders.add(node).size);
  return { text: 'the empty entry', arrivals, isIn };
}

/** Returns the keys that lead to the request's item in the outermost array of entries. */
function pathTo(value: unknown, request: Request, depth = 0): string[] | undefined {
  if (typeof value !== 'object' || value === null || depth > 2) return undefined;
  const found = Object.entries(value).find(([, item]) => contains(JSON.stringify(item), request));
  if (!found) return undefined;
  const [key, item] = found;
  const isLog = Array.isArray(value) && value.every((one) => typeof one === 'object');
  const rest = isLog ? [] : pathTo(item, request, depth + 1);
  return rest && [key, ...rest];
}
