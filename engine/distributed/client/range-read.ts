// One page of a range: who has it, and what they answer.
//
//     locate ──> a server ── ok ──────────────────────────> the page, and what of the range is left
//       ^          │  no answer, moved, too old: the next server that has, or had, a copy
//       └──────────┘  all of them have moved: the map has changed, ask for it again
//
// "Too old" from one server is no verdict: another one may have had its copy for longer. Only when
// all that have or had one say so, is the version gone.

import { copyOf } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { isBefore, isOneKey, type KeySpan, successor } from '../../lsm/key-span.ts';
import type { DatabaseMessage, EntryForm, MessageOf, Moment, Place } from '../messages.ts';
import type { DatabaseClient, Done } from './database-client.ts';
import type { Location } from './locations.ts';

export interface PageRange extends KeySpan {
  readonly reverse: boolean;
  /** Entries at most. */
  readonly limit: number;
  /** Default 'value'. */
  readonly form?: EntryForm;
  /** A server that isn't asked: the one that makes a copy. */
  readonly without?: NodeId;
}

export type PageResult =
  | {
      readonly outcome: 'ok';
      /** A batch of puts, in the order of the read; the caller's own. */
      readonly entries: Uint8Array;
      /** What is left of the range; undefined: nothing, or the limit is reached. */
      readonly rest: PageRange | undefined;
    }
  | { readonly outcome: 'too old' | 'no answer' };

export class RangeRead {
  readonly #client: DatabaseClient;
  readonly #range: PageRange;
  readonly #moment: Moment;
  readonly #done: Done<PageResult>;
  readonly #giveUpAtTicks: number;
  #location: Location | undefined;
  /** Drawn anew with each location, so that reads begin with another server each time. */
  #first = 0;
  /** How many of the places there have had their turn. */
  #turns = 0;
  #isTooOld = false;

  constructor(client: DatabaseClient, range: PageRange, moment: Moment, done: Done<PageResult>) {
    this.#client = client;
    this.#range = range;
    this.#moment = moment;
    this.#done = done;
    this.#giveUpAtTicks = client.nowTicks + client.patienceTicks;
  }

  start(): void {
    const { reverse, start, end } = this.#range;
    const known = this.#client.locations.find(reverse ? end : start, reverse);
    if (known !== undefined) this.#askAt(known);
    else this.#locate();
  }

  #locate(): void {
    const { reverse, start, end } = this.#range;
    const found = (location: Location | undefined) => {
      if (location === undefined) this.#done({ outcome: 'no answer' });
      else this.#askAt(location);
    };
    this.#client.locate(reverse ? end : start, found, reverse);
  }

  #askAt(location: Location): void {
    this.#location = location;
    this.#isTooOld = false;
    this.#turns = 0;
    this.#first = this.#drawFirst(location.places);
    this.#askNext();
  }

  /** One of those that serve: to draw among all would favor who stands after one that doesn't. */
  #drawFirst(places: readonly Place[]): number {
    let serving = 0;
    for (const { serves } of places) if (serves) serving++;
    let skip = this.#client.random.below(Math.max(serving, 1));
    return Math.max(
      places.findIndex(({ serves }) => serves && skip-- === 0),
      0,
    );
  }

  /** Those that serve, beginning with the one drawn, then the others; undefined: all were asked. */
  #next(): NodeId | undefined {
    const { places } = this.#location as Location;
    const { length } = places;
    while (this.#turns < 2 * length) {
      const { node, serves } = places[(this.#first + this.#turns) % length] as Place;
      const isTurnOfServing = this.#turns++ < length;
      if (serves === isTurnOfServing && node !== 0 && node !== this.#range.without) return node;
    }
    return undefined;
  }

  #askNext(): void {
    const node = this.#next();
    const { calls, nowTicks, timeoutTicks } = this.#client;
    if (node === undefined) {
      this.#askedAll();
      return;
    }
    calls.ask(nowTicks, timeoutTicks, {
      message: (request) => this.#message(request),
      to: () => node,
      answer: (reply) => this.#answered(reply),
      refused: () => false,
      giveUp: () => this.#askNext(),
    });
  }

  #message(request: number): DatabaseMessage {
    const { reverse, limit, form = 'value' } = this.#range;
    const { start, end } = within(this.#location as Location, this.#range);
    const { version, timeMs } = this.#moment;
    return { type: 'read', request, version, timeMs, start, end, reverse, limit, form };
  }

  #answered(reply: DatabaseMessage): boolean {
    if (reply.type !== 'page') return false;
    if (reply.outcome === 'ok') this.#finish(reply);
    else {
      this.#isTooOld ||= reply.outcome === 'too old';
      if (reply.outcome === 'moved') this.#noteMoved();
      this.#askNext();
    }
    return true;
  }

  /** Who was said to serve doesn't: another one does, and the next read is to find it. */
  #noteMoved(): void {
    const location = this.#location as Location;
    if (this.#turns <= location.places.length) this.#client.locations.forget(location);
  }

  /** Nobody who is known to have it could answer: the map has changed, or is about to. */
  #askedAll(): void {
    const { calls, locations, nowTicks } = this.#client;
    locations.forget(this.#location as Location);
    if (this.#isTooOld) this.#done({ outcome: 'too old' });
    else if (nowTicks >= this.#giveUpAtTicks) this.#done({ outcome: 'no answer' });
    else calls.later(nowTicks, () => this.#locate());
  }

  #finish(page: MessageOf<'page'>): void {
    this.#done(resultOf(page, this.#range, this.#location as Location));
  }
}

/** What a server's page says of a range, of which it was asked for the part that lies in `asked`. */
export function resultOf(
  { entries, more }: MessageOf<'page'>,
  range: PageRange,
  asked: KeySpan,
): PageResult {
  const own = copyOf(entries);
  return { outcome: 'ok', entries: own, rest: restAfter(own, more, range, asked) };
}

function restAfter(
  entries: Uint8Array,
  more: boolean,
  range: PageRange,
  { start, end }: KeySpan,
): PageRange | undefined {
  if (!more && isOneKey(range)) return undefined;
  let last: Uint8Array | undefined;
  const { count } = readBatch(entries, (_kind, key) => {
    last = key;
  });
  const limit = range.limit - count;
  if (limit <= 0) return undefined;
  if (range.reverse) {
    const to = more && last !== undefined ? last : start;
    return isBefore(range.start, to) ? { ...range, end: to, limit } : undefined;
  }
  const from = more && last !== undefined ? successor(last) : end;
  if (from === undefined || !isBefore(from, range.end)) return undefined;
  return { ...range, start: from, limit };
}

/** The part of the range that lies there. */
export function within(location: KeySpan, { start, end }: KeySpan): KeySpan {
  return {
    start: isBefore(start, location.start) ? location.start : start,
    end:
      location.end === undefined || (end !== undefined && isBefore(end, location.end))
        ? end
        : location.end,
  };
}
