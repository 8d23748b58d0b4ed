// The scenario of the read path figure, which follows single gets.

import { defineScenario } from '../../../kit/play/scenario.ts';
import { OPEN, READ_MEMBERS, whenOpen } from '../../../kit/worlds/reads/members.ts';
import type { ReadState } from '../../../kit/worlds/reads/projection.ts';
import {
  COUNTER,
  orderKey,
  type ReadAction,
  type ReadEvent,
  ReadWorld,
} from '../../../kit/worlds/reads/world.ts';
import { narrate } from './story.ts';

/** Keys that the page refers to. */
export const KEYS = {
  /** Present only in level 2. */
  deep: orderKey(44),
  missing: orderKey(83),
  fresh: orderKey(54),
  /** Present in level 0, with older versions below. */
  rewritten: orderKey(60),
  /** Has merge operands in two levels and its base value in a third. */
  counter: COUNTER,
} as const;

export const get = (key: string): ReadAction => ({ do: 'get', key });

export const readPath = defineScenario<ReadWorld, ReadAction, ReadState, ReadEvent>({
  ...READ_MEMBERS,
  id: 'read-path',
  script: [OPEN, get(KEYS.deep)],
  create: (context) => new ReadWorld(context),
  opening: 'A store with data on every level is about to open.',
  poster: () => 1,
  prompt: ({ layout }) =>
    `A key could be in either memtable or in any of ${layout.tables.length} tables. Each box on disk is one block. Press “Get an old key”.`,
  narrate,
  buttons: (state) =>
    whenOpen(state, [
      { action: get(KEYS.deep), label: 'Get an old key' },
      { action: get(KEYS.fresh), label: 'Get a recent key' },
      { action: get(KEYS.missing), label: 'Get a missing key' },
    ]),
});
