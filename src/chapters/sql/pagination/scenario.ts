// Scenario: OFFSET beside a cursor, while new orders arrive.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { CaptionSource } from '../../../kit/text/caption.ts';
import { grouped, listText, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { idOf, type ShownKey } from '../../../systems/sql/events.ts';
import { ordersText } from '../../../systems/sql/shop.ts';
import {
  DELETED_ID,
  LARGE_SIZES,
  type Method,
  nextOrder,
  PAGES_MAX,
  type PageEvent,
  type PaginationAction,
  type PaginationEvent,
  PaginationWorld,
} from './world.ts';

export interface PaginationState {
  readonly keys: readonly ShownKey[];
  /** The IDs of the orders that were inserted after the first page. */
  readonly inserted: readonly string[];
  /** The pages that each client has received, in order. */
  readonly pages: Readonly<Record<Method, readonly PageEvent[]>>;
  /** True from a write until the next page, when the ranges that were read are out of date. */
  readonly hasChanged: boolean;
}

/** The step of OFFSET lasts longer for each key that it reads, up to a limit. */
const [OFFSET_KEY_MS, OFFSET_MS_MAX] = [800, 7000];

const INITIAL: PaginationState = {
  keys: [],
  inserted: [],
  pages: { offset: [], cursor: [] },
  hasChanged: false,
};

export const pagination = defineScenario<
  PaginationWorld,
  PaginationAction,
  PaginationState,
  PaginationEvent
>({
  id: 'pagination',
  script: [{ do: 'next' }],
  actions: {
    next: 'Next page',
    insert: 'Insert an order',
    shift: 'Insert, then next page',
    delete: 'Delete, then next page',
    last: { label: 'Last page', fields: { orders: oneOf(LARGE_SIZES) } },
  },
  create: (context) => new PaginationWorld(context),
  initial: INITIAL,
  project,
  opening: 'Two clients are about to page through the same orders.',
  prompt:
    'Both clients have page 1. Insert an order before they ask for page 2, and compare what they get.',
  narrate,
  events: {
    'shop.create': ({ keys }) => `The table has ${grouped(keys.length)} orders.`,
    'shop.insert': (_, { state }) =>
      `Order ${state.inserted.at(-1)} arrives, and every older order moves back one position.`,
    'shop.delete': () =>
      `Order ${DELETED_ID} is deleted, and every older order moves forward one position.`,
    'shop.page': describePage,
  },
  buttons,
});

/** Returns the IDs on the last of the pages that an earlier page also had. */
export function repeatedIds(pages: readonly PageEvent[]): string[] {
  const earlier = pages.slice(0, -1).flatMap(({ ids }) => ids);
  return pages.at(-1)?.ids.filter((id) => earlier.includes(id)) ?? [];
}

/** Returns the IDs that the cursor has received, and that fall between OFFSET's last two pages. */
export function skippedIds({ offset, cursor }: PaginationState['pages']): string[] {
  const [before, after] = [Number(offset.at(-2)?.ids.at(-1)), Number(offset.at(-1)?.ids[0])];
  return cursor.flatMap(({ ids }) => ids).filter((id) => after < Number(id) && Number(id) < before);
}

function project(state: PaginationState, { event }: Recorded<PaginationEvent>): PaginationState {
  if (event.type === 'shop.page') {
    const pages = [...state.pages[event.method].slice(0, event.number - 1), event];
    const inserted = event.number === 1 ? [] : state.inserted;
    return {
      ...state,
      inserted,
      pages: { ...state.pages, [event.method]: pages },
      hasChanged: false,
    };
  }
  if (event.type === 'shop.create') return { ...INITIAL, keys: event.keys };
  if (event.type === 'shop.delete') return { ...state, keys: event.keys, hasChanged: true };
  const id = event.keys.at(-1)?.values[0] ?? '';
  return { ...state, keys: event.keys, inserted: [...state.inserted, id], hasChanged: true };
}

function buttons({ keys, pages }: PaginationState): ActionButton<PaginationAction>[] {
  const number = pages.offset.at(-1)?.number ?? 0;
  const isLast = number >= PAGES_MAX;
  const whyNoInsert = nextOrder(keys) ? undefined : 'The figure is full.';
  const isDeleted = !keys.some((key) => idOf(key) === DELETED_ID);
  const whyNoDelete = isDeleted ? `Order ${DELETED_ID} is already deleted.` : undefined;
  const whyNoPage = isLast ? 'The figure ends at this page.' : undefined;
  return [
    { action: { do: 'shift' }, unavailable: whyNoPage ?? whyNoInsert },
    { action: { do: 'next' }, label: isLast ? 'First page' : undefined, isSuggested: number > 1 },
    { action: { do: 'delete' }, unavailable: whyNoPage ?? whyNoDelete },
  ];
}

function narrate(passage: Passage<PaginationAction, PaginationState, PaginationEvent>): StepDrafts {
  const steps = passage.entries
    .filter(({ event }) => event.type !== 'shop.create')
    .map((at) => ({
      caption: passage.describe(at),
      at,
      isContinuous: true,
      ...motionOf(at.event),
    }));
  const [offset, cursor] = passage.all('shop.page').map(({ event }) => event);
  if (!offset || !cursor) return steps;
  if (cursor.number === 1)
    return [
      { ...steps.at(-1)!, name: 'Page 1', phrase: 'Both start at the newest order', focus: 'page' },
    ];
  return [...steps, { ...resultOf(passage.after, offset, cursor), name: 'Pages', code: 'summary' }];
}

function motionOf(event: PaginationEvent): Omit<StepDraft, 'caption'> {
  const write = { motionMs: 2000, focus: ['offset', 'cursor'] };
  if (event.type === 'shop.delete')
    return { ...write, name: 'Delete', phrase: 'A delete pulls the older orders forward' };
  if (event.type !== 'shop.page')
    return { ...write, name: 'Insert', phrase: 'A new order pushes the others back' };
  if (event.method === 'cursor')
    return {
      name: 'Cursor',
      phrase: 'The cursor jumps, and reads from there',
      motionMs: 4000,
      focus: 'cursor',
    };
  const motionMs = Math.min(event.keyCount * OFFSET_KEY_MS, OFFSET_MS_MAX);
  return { name: 'OFFSET', phrase: 'OFFSET counts rows from the start', motionMs, focus: 'offset' };
}

function resultOf({ pages }: PaginationState, offset: PageEvent, cursor: PageEvent) {
  const [repeated, skipped] = [repeatedIds(pages.offset), skippedIds(pages)];
  const byKey = 'The cursor continues from a key, which does not move.';
  if (repeated.length > 0) {
    const caption = `OFFSET returned ${ordersText(repeated)} twice, because the insert shifted the positions. ${byKey}`;
    return { caption, focus: 'duplicate' };
  }
  if (skipped.length > 0) {
    const caption = `OFFSET never returned ${ordersText(skipped)}, because the delete shifted the positions. ${byKey}`;
    return { caption, focus: 'offset' };
  }
  const caption = `For page ${grouped(offset.number)}, OFFSET read ${grouped(offset.keyCount)} keys, including every earlier page. The cursor read only ${cursor.keyCount}.`;
  return { caption, focus: 'client' };
}

function describePage({ method, number, keyCount, ids, clause }: PageEvent): CaptionSource {
  if (number === 1)
    return `Page 1 starts at the newest order, so the query reads only ${plural(keyCount, 'key')}.`;
  return method === 'offset'
    ? `OFFSET reads and discards the first ${grouped(keyCount - ids.length)} orders, and returns ${listText(ids)}.`
    : sentence`The cursor jumps to ${code(clause.replace('WHERE ', ''))}, and reads only ${listText(ids)}.`;
}
