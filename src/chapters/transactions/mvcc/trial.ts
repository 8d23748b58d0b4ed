// The trial of the snapshot read figure, in which the reader edits the scan's visibility rule.
// Every scan is compared with the version model (versions.ts).

import type { Failure, Trial } from '../../../kit/play/trial.ts';
import { listText } from '../../../kit/text/format.ts';
import {
  type AsOfAction,
  type AsOfEvent,
  type AsOfState,
  type AsOfWorld,
  asOf,
} from './as-of-scenario.ts';
import { KEYS, type Misread, misreadOf, VERSIONS_MAX } from './versions.ts';

export const trial: Trial<AsOfWorld, AsOfAction, AsOfState, AsOfEvent> = {
  scenario: asOf,
  editable: { path: 'engine/lsm/scan.ts', symbol: 'Scan.#forward' },
  experiments: [
    { label: 'Ignore the snapshot', mutant: 'a scan ignores its snapshot' },
    { label: 'Change > to >=', mutant: 'a scan misses the last write of its snapshot' },
  ],
  checks: 'every reader sees the newest version of each key in its snapshot and range',
  candidate: (attempt, random) => ({
    seed: asOf.seed,
    actions: Array.from({ length: VERSIONS_MAX }, () => ({
      do: random.chance(1, 4) ? 'delete' : 'put',
      key: random.pick(KEYS),
      // The first history uses neither option, so that a simple bug has a simple replay.
      ...(attempt > 0 && random.chance(1, 4) && { flushes: true }),
      ...(attempt > 1 && random.chance(1, 3) && { only: random.pick(KEYS) }),
    })),
  }),
  check({ entries }) {
    let state = asOf.initial;
    for (const entry of entries) {
      state = asOf.project(state, entry);
      const misread = misreadOf(state.versions, state.found, state.only);
      if (misread) return failureOf(misread, entry.index + 1, state.only);
    }
    return undefined;
  },
};

function failureOf({ at, key, expected, seen }: Misread, cursor: number, only = key): Failure {
  const wrong = seen.find((version) => version !== expected);
  const version = wrong ?? expected;
  const hidden = only === key ? `write ${expected?.sequence} has replaced` : 'is outside its range';
  const rule = wrong
    ? `returns write ${wrong.sequence}, which ${wrong.sequence > at ? 'came after its snapshot' : hidden}`
    : `${seen.length > 0 ? 'repeats' : 'skips'} write ${version?.sequence}, which is in its snapshot`;
  const result =
    seen.length > 2
      ? `${key} ${seen.length} times`
      : listText(seen.map(({ value }) => `${key} at $${value}`)) || `no ${key}`;
  const price = expected?.value ? `${key} cost $${expected.value}` : `there was no ${key}`;
  const truth = only === key ? `${price} at that time` : `it asked only for ${only}`;
  return {
    values: { 'entries.sequence': `${version?.sequence}`, 'this.#view.sequence': `${at}` },
    broken: {
      cursor,
      sentence: `A scan at sequence number ${at} ${rule}.`,
      focus: [`version-${version?.sequence}`],
    },
    harm: {
      cursor,
      sentence: `The reader that started after write ${at} sees ${result}, although ${truth}.`,
      focus: ['results'],
    },
  };
}
