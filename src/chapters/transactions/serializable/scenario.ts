// Scenario: commit validation. It shows a transaction's read set as key ranges, and the concurrent
// commits inside or outside them.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, listOf, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import {
  clock,
  HOURS,
  type HourSpan,
  hourAt,
  hourSpan,
  READ_NAMES,
  spanText,
  WANTED_HOUR,
} from './reads.ts';
import { runPlan, type ValidationAction, type ValidationEvent } from './world.ts';

export interface ValidationState {
  readonly plan: ValidationAction;
  /** The read version. Undefined before the transaction begins. */
  readonly since?: number;
  readonly spans: readonly HourSpan[];
  readonly others: readonly { readonly hour: number; readonly version: number }[];
  readonly hasAsked: boolean;
  readonly result?: 'committed' | 'refused';
  /** The hour in the read set that another transaction wrote. */
  readonly conflictHour?: number;
}

export type ValidationScenario = Scenario<
  Context<ValidationEvent>,
  ValidationAction,
  ValidationState,
  ValidationEvent
>;

const SCRIPT: ValidationAction = { do: 'run', read: 'scan 9:00 to 12:00', others: [15, 11] };

export const validation: ValidationScenario = {
  id: 'validation',
  version: 1,
  seed: 1,
  script: [SCRIPT],
  create: (context) => context,
  apply: runPlan,
  initial: planned(SCRIPT),
  project,
  opening: ['Ann is about to check a room’s calendar and book 10:00.'],
  narrate,
  caption,
  mark: ({ event }) =>
    event.type === 'client.other'
      ? { kind: 'write', label: `${clock(event.hour)} is booked` }
      : event.type === 'transaction.conflict'
        ? { kind: 'error', label: 'aborted' }
        : undefined,
  label: ({ read, others }) => `${read}; others: ${others.map(clock).join(', ') || 'none'}`,
  // The figure's controls replace the run instead of extending it.
  buttons: () => [],
  parse,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.ask') + 1,
  prompt: () => [
    'Ann found the morning free, but Bob has since booked two hours. Press “Commit” to see whether her booking succeeds.',
  ],
};

/** Returns the text and the style of Ann's booking. */
export function annsBooking({ result }: ValidationState) {
  if (result === 'committed') return { status: 'committed', concept: 'version' };
  if (result === 'refused') return { status: 'aborted', concept: 'lost' };
  return { status: 'not committed', concept: 'volatile' };
}

function planned(plan: ValidationAction): ValidationState {
  return { plan, spans: [], others: [], hasAsked: false };
}

function project(state: ValidationState, { event }: Recorded<ValidationEvent>): ValidationState {
  switch (event.type) {
    case 'client.begin':
      return { ...planned(event.plan), since: event.since };
    case 'client.read':
      return { ...state, spans: event.spans };
    case 'client.other': {
      const { hour, version } = event;
      return { ...state, others: [...state.others, { hour, version }] };
    }
    case 'client.ask':
      return { ...state, hasAsked: true };
    case 'transaction.check':
      return event.changed ? { ...state, conflictHour: hourAt(event.changed) } : state;
    case 'transaction.commit':
      return { ...state, result: 'committed' };
    case 'transaction.conflict':
      return { ...state, result: 'refused' };
  }
}

function narrate(passage: Passage<ValidationAction, ValidationState, ValidationEvent>): StepDrafts {
  const { after } = passage;
  const { others } = passage.action;
  const read = passage.find('client.read');
  const ask = passage.find('client.ask');
  const check = passage.all('transaction.check').at(-1);
  const decision = passage.entries.at(-1);
  const conflict = after.conflictHour;
  return [
    read && { caption: caption(read, after), at: read, focus: 'read-set' },
    others.length > 0 && {
      caption: `Bob books ${others.length > 3 ? plural(others.length, 'hour') : listText(others.map(clock))} and commits. He does not wait for Ann, because she holds no locks.`,
      at: passage.all('client.other').at(-1),
      focus: others.map((hour) => `bob-${hour}`),
    },
    ask && { caption: caption(ask, after), at: ask, focus: 'ann' },
    check && {
      caption: `The database looks for newer writes in the hours that Ann read, and finds ${conflict === undefined ? 'none' : `Bob’s booking at ${clock(conflict)}`}.`,
      at: check,
      focus: conflict === undefined ? 'read-set' : `bob-${conflict}`,
    },
    decision && { caption: caption(decision, after), focus: 'ann' },
  ];
}

function caption({ event }: Recorded<ValidationEvent>, state: ValidationState): Caption {
  switch (event.type) {
    case 'client.begin':
      return [
        `Ann’s transaction begins. It reads at version ${event.since} and does not see later writes.`,
      ];
    case 'client.read': {
      if (event.spans.length === 0) return ['Ann reads nothing before she writes.'];
      const found = event.found === 0 ? 'no bookings' : plural(event.found, 'booking');
      const what = event.spans.map(spanText).join(' and ');
      return [`Ann finds ${found}. Her read set now covers ${what}, including free hours.`];
    }
    case 'client.other':
      return [
        `Bob books ${clock(event.hour)} and commits at version ${event.version}. He does not wait for Ann, because she holds no locks.`,
      ];
    case 'client.ask':
      return [`Ann books ${clock(WANTED_HOUR)} and asks to commit, so her read set is validated.`];
    case 'transaction.check': {
      const read = spanText(hourSpan(event.start, event.end));
      return event.changed
        ? [
            `In the range ${read}, ${clock(hourAt(event.changed))} was written after version ${event.since}.`,
          ]
        : [`In the range ${read}, nothing was written after version ${event.since}.`];
    }
    case 'transaction.commit':
      return ['Ann’s booking is ', { concept: 'committed' }, whyCommitted(state)];
    case 'transaction.conflict':
      return [
        'Ann’s transaction is ',
        { concept: 'aborted' },
        `, because Bob booked ${clock(hourAt(event.key))} after she read it. `,
        hourAt(event.key) === WANTED_HOUR
          ? 'Bob’s booking stays, and Ann must retry.'
          : 'She must retry, even though she booked a different hour.',
      ];
  }
}

function whyCommitted({ spans, others }: ValidationState): string {
  if (others.some(({ hour }) => hour === WANTED_HOUR))
    return '. It overwrites Bob’s, because Ann never read that hour.';
  return spans.length === 0
    ? '. She read nothing, so there is nothing to validate.'
    : ', because none of the hours that she read has changed.';
}

const parseFields = actionParser<ValidationAction>({
  run: { read: oneOf(READ_NAMES), others: listOf(oneOf(HOURS), HOURS.length) },
});

function parse(given: unknown): ValidationAction | undefined {
  const plan = parseFields(given);
  return plan && new Set(plan.others).size === plan.others.length ? plan : undefined;
}
