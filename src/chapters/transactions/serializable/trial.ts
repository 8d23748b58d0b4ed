// The trial of the validation figure, in which the reader edits the check of the read set.
//
// Only outcomes are judged. A commit fails the trial if the history is not serializable, and an
// abort only if no other transaction ran, because a needless abort is safe.

import { checkSerializable, type Recorded, type TransactionRecord } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import type { Failure, Trial } from '../../../kit/play/trial.ts';
import { ALL_READ_NAMES, clock, HOURS, keyOf, WANTED_HOUR } from './reads.ts';
import { type ValidationState, validation } from './scenario.ts';
import { BOOKING_METHODS, type ValidationAction, type ValidationEvent } from './world.ts';

export const trial: Trial<
  Context<ValidationEvent>,
  ValidationAction,
  ValidationState,
  ValidationEvent
> = {
  scenario: validation,
  editable: { path: 'engine/txn/committer.ts', symbol: 'Committer.#conflictOf' },
  experiments: [
    { label: 'Omit the read check', mutant: 'reads are not checked' },
    { label: 'Check only a range’s first key', mutant: 'only the first key of a range is checked' },
  ],
  checks: 'the history is serializable, and a transaction that runs alone commits',
  candidate(attempt, random) {
    const others = HOURS.filter((hour) => random.chance(hour === WANTED_HOUR ? 3 : 1, 4));
    const plan = FIRST_TRIED[attempt] ?? {
      read: random.pick(ALL_READ_NAMES),
      others,
      ...(random.chance(1, 3) && { by: random.pick(BOOKING_METHODS) }),
    };
    return { seed: validation.seed, actions: [{ do: 'run', ...plan }] };
  },
  check({ entries }) {
    let state = validation.initial;
    for (const entry of entries) {
      state = validation.project(state, entry);
      const failure = doubleBooking(state, entry) ?? needlessAbort(state, entry);
      if (failure) return failure;
    }
    return undefined;
  },
};

const SIMPLE_READS = ['scan 9:00 to 12:00', 'get 10:00'] as const;
/** Shrinking cannot simplify a single action, so the simplest plans come first. */
const FIRST_TRIED = [
  ...[...new Set([...SIMPLE_READS, ...ALL_READ_NAMES])].map((read) => ({
    read,
    others: [WANTED_HOUR],
  })),
  ...SIMPLE_READS.map((read) => ({ read, others: [] })),
  ...BOOKING_METHODS.flatMap((by) =>
    SIMPLE_READS.map((read) => ({ read, others: [WANTED_HOUR], by })),
  ),
];

function doubleBooking(
  state: ValidationState,
  { event, index }: Recorded<ValidationEvent>,
): Failure | undefined {
  if (event.type !== 'transaction.commit') return undefined;
  if (checkSerializable(recordsOf(state)).verdict !== 'not serializable') return undefined;
  // Bob reads nothing, so every cycle passes through the hour that both of them write.
  const hour = clock(WANTED_HOUR);
  const bob = `bob-${WANTED_HOUR}`;
  return {
    broken: {
      cursor: index,
      sentence: `Validation finds no conflict, although Bob booked ${hour} after Ann read that it was free.`,
      focus: ['read-set', bob],
    },
    harm: {
      cursor: index + 1,
      sentence: `Ann and Bob are both told that they have the room at ${hour}. The history is not serializable.`,
      focus: ['ann', bob],
    },
  };
}

function needlessAbort(
  { booked }: ValidationState,
  { event, index }: Recorded<ValidationEvent>,
): Failure | undefined {
  if (event.type !== 'transaction.conflict' || booked.length > 0) return undefined;
  const rule = 'Validation reports a conflict, although nothing has been written since Ann began.';
  const harm = `Ann can’t book ${clock(WANTED_HOUR)}, even though she is the only user of the calendar.`;
  return {
    broken: { cursor: index, sentence: rule, focus: ['read-set'] },
    harm: { cursor: index + 1, sentence: harm, focus: ['ann'] },
  };
}

/** Returns the bookings in commit order. Earlier bookings conflict with none, and are omitted. */
function recordsOf({ spans, others }: ValidationState): TransactionRecord[] {
  const write = (hour: number, value: string) =>
    ({ do: 'write', key: keyOf(hour), value }) as const;
  const scans = spans.map(
    ({ from, to }) => ({ do: 'scan', from: keyOf(from), to: keyOf(to), found: [] }) as const,
  );
  const bookings = [
    ...others.map((hour, at) => ({
      client: 'Bob',
      steps: [write(hour, 'bob')],
      beganOrder: 2 * at + 1,
    })),
    { client: 'Ann', steps: [...scans, write(WANTED_HOUR, 'ann')], beganOrder: 0 },
  ];
  return bookings.map((booking, id) => ({
    ...booking,
    id,
    outcome: 'ok',
    endedOrder: 2 * id + 2,
    version: id + 1,
  }));
}
