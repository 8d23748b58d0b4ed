// Scenario: commit validation. It shows a transaction's read set as key ranges, and the concurrent
// commits inside or outside them.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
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
import { type ValidationAction, type ValidationEvent, ValidationWorld } from './world.ts';

export interface ValidationState {
  readonly plan: ValidationAction;
  /** The read version. Undefined before the transaction begins. */
  readonly since: number | undefined;
  readonly spans: readonly HourSpan[];
  readonly others: readonly { readonly hour: number; readonly version: number }[];
  readonly hasAsked: boolean;
  readonly result: 'committed' | 'refused' | undefined;
  /** The hour in the read set that another transaction wrote. */
  readonly conflictHour: number | undefined;
}

export type ValidationScenario = Scenario<
  ValidationWorld,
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
  create: (context) => new ValidationWorld(context),
  apply: (world, action) => world.run(action),
  initial: planned(SCRIPT),
  project,
  opening: ['Ann is about to check a room’s calendar and book 10:00.'],
  caption,
  mark: ({ event }) =>
    event.type === 'client.other'
      ? { kind: 'write', label: `${clock(event.hour)} is booked` }
      : event.type === 'transaction.conflict'
        ? { kind: 'error', label: 'aborted' }
        : undefined,
  label: ({ read, others }) => `${read}; others: ${others.map(clock).join(', ') || 'none'}`,
  // The controls are on the stage, because they replace the whole run.
  buttons: () => [],
  parse,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.ask') + 1,
  posed: () => [
    'Ann found the morning free, but Bob has since booked two hours. Can her transaction commit?',
  ],
};

function planned(plan: ValidationAction): ValidationState {
  return {
    plan,
    since: undefined,
    spans: [],
    others: [],
    hasAsked: false,
    result: undefined,
    conflictHour: undefined,
  };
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

function caption({ event }: Recorded<ValidationEvent>, state: ValidationState): Caption {
  switch (event.type) {
    case 'client.begin':
      return [
        `Ann’s transaction begins. It reads at version ${event.since} and does not see later writes.`,
      ];
    case 'client.read': {
      if (event.spans.length === 0) return ['Ann reads nothing before she writes.'];
      const found = event.found === 1 ? '1 booking' : `${event.found || 'no'} bookings`;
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
        { concept: 'corrupt', text: 'Aborted' },
        `: Bob booked ${clock(hourAt(event.key))} after Ann read it, so her decision was based on stale data. She must retry.`,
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

function parse(given: unknown): ValidationAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const { do: verb, read, others } = given as Record<string, unknown>;
  const name = READ_NAMES.find((one) => one === read);
  if (verb !== 'run' || !name || !Array.isArray(others)) return undefined;
  const isKnown =
    others.every((hour) => HOURS.includes(hour)) && new Set(others).size === others.length;
  return isKnown ? { do: verb, read: name, others: [...others] } : undefined;
}
