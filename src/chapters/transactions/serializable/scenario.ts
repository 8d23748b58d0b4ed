// Scenario: commit validation. A transaction's reads cover a rectangle of keys and time, and other
// commits fall inside or outside it.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { listOf, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import {
  ALL_READ_NAMES,
  BOOKED_HOUR,
  clock,
  covers,
  HOURS,
  type HourSpan,
  hourAt,
  spanText,
  WANTED_HOUR,
} from './reads.ts';
import {
  BOOKING_METHODS,
  type BookingEvent,
  hoursAt,
  runPlan,
  TIMES,
  type ValidationAction,
  type ValidationEvent,
} from './world.ts';

export interface ValidationState {
  readonly stage: 'new' | 'begun' | 'read' | 'asked' | 'checked' | 'left';
  readonly spans: readonly HourSpan[];
  /** The hours that Bob has booked, in order. */
  readonly booked: readonly number[];
  /** Those that he booked during Ann's transaction. */
  readonly others: readonly number[];
  /** The booked hours in the read set, at the time of the read. */
  readonly seen: readonly number[];
  readonly result?: 'committed' | 'aborted' | 'gave up';
  /** The hour in the read set that another transaction wrote. */
  readonly conflictHour?: number | undefined;
}

type Booking = Passage<ValidationAction, ValidationState, ValidationEvent>;

const INITIAL: ValidationState = { stage: 'new', spans: [], booked: [], others: [], seen: [] };
const WANTED = clock(WANTED_HOUR);

const EVENTS: Descriptions<BookingEvent> = {
  'client.begin': ({ since }) =>
    `Ann’s transaction begins. It reads at version ${since} and does not see later writes.`,
  'client.read': ({ found, spans }) =>
    spans.length === 0
      ? 'Ann reads nothing before she writes.'
      : `Ann finds ${found === 0 ? 'no bookings' : plural(found, 'booking')}. Her read set now covers ${spans.map(spanText).join(' and ')}, ${spans.some(({ from, to }) => to - from > 1) ? 'including free hours' : 'whether booked or free'}.`,
  'client.other': ({ hour, version }) =>
    `Bob books ${clock(hour)} and commits at version ${version}.`,
  'client.ask': () => `Ann books ${WANTED} and asks to commit, so her read set must be validated.`,
  'client.leave': () => 'Ann found a booking in the morning, so she writes nothing.',
};

export const validation = defineScenario<
  Context<ValidationEvent>,
  ValidationAction,
  ValidationState,
  ValidationEvent
>({
  id: 'validation',
  script: [{ do: 'run', read: 'scan 9:00 to 12:00', others: [15, 11] }],
  actions: {
    run: {
      label: ({ read, others, by }) =>
        `Ann reads (${read}), and Bob books ${listText(others.map(clock)) || 'nothing'}${by ? ` by ${by}` : ''}`,
      fields: {
        read: oneOf(ALL_READ_NAMES),
        others: areDistinctHours,
        times: optional(listOf(oneOf(TIMES), HOURS.length)),
        by: optional(oneOf(BOOKING_METHODS)),
      },
    },
  },
  create: (context) => context,
  apply: runPlan,
  initial: INITIAL,
  project,
  opening: `Ann is about to check a room’s calendar and book ${WANTED}.`,
  narrate,
  events: EVENTS,
  poster: () => 0,
  prompt: `Ann will book ${WANTED} if the morning looks free. Bob is about to make bookings too, shown as outlines. Press “Run”.`,
});

function areDistinctHours(given: unknown): given is number[] {
  return listOf(oneOf(HOURS), HOURS.length)(given) && new Set(given).size === given.length;
}

function project(state: ValidationState, { event }: Recorded<ValidationEvent>): ValidationState {
  switch (event.type) {
    case 'client.begin':
      return { ...INITIAL, stage: 'begun', booked: hoursAt(event.plan, 'before') };
    case 'client.read': {
      const { spans } = event;
      const seen = [...new Set([...state.booked, BOOKED_HOUR])].filter((one) => covers(spans, one));
      return { ...state, stage: 'read', spans, seen };
    }
    case 'client.other': {
      const booked = [...state.booked, event.hour];
      const others = state.stage === 'read' ? [...state.others, event.hour] : state.others;
      return { ...state, booked, others };
    }
    case 'client.ask':
      return { ...state, stage: 'asked' };
    case 'client.leave':
      return { ...state, stage: 'left', result: 'gave up' };
    case 'transaction.check':
      return { ...state, stage: 'checked', conflictHour: event.changed && hourAt(event.changed) };
    case 'transaction.commit':
      return { ...state, result: 'committed' };
    case 'transaction.conflict':
      return { ...state, result: 'aborted' };
  }
}

const hoursText = (hours: readonly number[]): string =>
  hours.length > 3 ? plural(hours.length, 'hour') : listText(hours.map(clock));

function moving(name: string, motionMs: number, phrase: string): Omit<StepDraft, 'caption'> {
  return { name, motionMs, phrase, isContinuous: true };
}

function narrate(passage: Booking): StepDrafts {
  const { others, conflictHour } = passage.after;
  const { read } = passage.action;
  const reading = passage.stepAt('client.read', read === 'nothing' ? 'transaction' : 'read-set');
  const asking = passage.stepAt('client.ask', 'ann');
  const check = passage.all('transaction.check').at(-1);
  return [
    reading && {
      ...reading,
      ...moving('Read', 2400, openingPhrase(passage.action)),
      code: read === 'scan to the first booking' ? 'partial scan' : read.split(' ')[0],
    },
    others.length > 0 && {
      ...moving('Meanwhile', 3200, 'Time passes, and Bob commits without waiting'),
      caption: `Bob books ${hoursText(others)} and commits. He does not wait for Ann, because she holds no locks.`,
      at: passage.find('client.other', ({ event }) => event.hour === others.at(-1)),
      focus: others.map((hour) => `bob-${hour}`),
    },
    asking && { ...asking, ...moving('Request', 2000, `Ann books ${WANTED}, and asks to commit`) },
    check && {
      ...moving('Validate', 3000, 'Validation looks for writes inside the rectangle'),
      caption: `Validation looks for writes in the rectangle: the hours that Ann read, since she read them. It finds ${conflictHour === undefined ? 'none' : `Bob’s booking at ${clock(conflictHour)}`}.`,
      at: check,
      focus: 'read-set',
    },
    endingOf(passage),
  ];
}

function openingPhrase(plan: ValidationAction): string {
  if (hoursAt(plan, 'before').length > 0) return 'Bob books first, and then Ann begins';
  return plan.read === 'nothing' ? 'Ann begins without reading' : 'Ann reads which hours are free';
}

/** Time still runs in the last step if Ann makes no request, or if Bob books after her. */
function endingOf(passage: Booking): StepDraft {
  const { action, after } = passage;
  const leaving = passage.find('client.leave');
  const late = hoursAt(action, 'after');
  const phrase = late.length > 0 ? 'Bob books after Ann has finished' : 'Ann ends her transaction';
  return {
    ...(leaving || late.length > 0 ? moving('Result', 1500, phrase) : { name: 'Result' }),
    caption: resultOf(after, late),
    focus: after.conflictHour === undefined ? 'transaction' : ['ann', `bob-${after.conflictHour}`],
    code: leaving ?? 'validate',
  };
}

function resultOf(state: ValidationState, late: readonly number[]): Caption {
  const { result, conflictHour, spans, booked, seen } = state;
  if (conflictHour !== undefined)
    return sentence`Ann’s transaction is ${{ concept: 'aborted' }}, because Bob booked ${clock(conflictHour)} after she read it. A write to any hour that she read conflicts, so she must retry.`;
  if (result === 'gave up')
    return sentence`Bob booked ${clock(Math.min(...seen))} before Ann began, so she sees his booking and makes none. A transaction that only reads needs no validation.`;
  const committed = sentence`Ann’s booking is ${{ concept: 'committed' }}`;
  if (late.includes(WANTED_HOUR))
    return sentence`${committed} first. Bob then overwrites it, because he books ${WANTED} without reading it.`;
  if (booked.includes(WANTED_HOUR))
    return sentence`${committed}. It overwrites Bob’s, because Ann never read that hour.`;
  if (spans.length === 0)
    return sentence`${committed}. She read nothing, so there is nothing to validate.`;
  const missed = late.filter((hour) => covers(spans, hour));
  if (missed.length > 0)
    return sentence`${committed} before Bob books ${hoursText(missed)}, so what she read was still true at her commit.`;
  const known = seen.filter((hour) => booked.includes(hour) && !late.includes(hour));
  return known.length > 0
    ? sentence`${committed}. Bob booked ${hoursText(known)} before she began, so she saw it, and the morning was still free.`
    : sentence`${committed}, because none of the hours that she read has changed.`;
}
