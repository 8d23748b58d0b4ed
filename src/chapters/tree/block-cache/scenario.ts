// The scenario of the block cache figure, in which a scan passes through two caches.

import { defineScenario } from '../../../kit/play/scenario.ts';
import { OPEN, READ_MEMBERS, whenOpen } from '../../../systems/store/reads/members.ts';
import type { ReadState } from '../../../systems/store/reads/projection.ts';
import {
  CACHE_EVENT_TYPES,
  type ReadAction,
  type ReadEvent,
  ReadWorld,
} from '../../../systems/store/reads/world.ts';
import { narrate } from './story.ts';

export const SCAN: ReadAction = { do: 'scan' };
export const GET_HOT: ReadAction = { do: 'get-hot' };
/** Gives each hot block two hits, and then scans. */
export const SCANNED = [OPEN, GET_HOT, GET_HOT, GET_HOT, SCAN];

export const blockCache = defineScenario<ReadWorld, ReadAction, ReadState, ReadEvent>({
  ...READ_MEMBERS,
  id: 'block-cache',
  setupCount: 1,
  script: [...SCANNED, GET_HOT],
  create: (context) => new ReadWorld(context, CACHE_EVENT_TYPES),
  opening: 'A store is about to open with a cache that holds a third of its blocks.',
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.scan'),
  prompt:
    'Both caches hold every hot block, so every get is a hit. Scan everything once, or press a block to get its first key.',
  narrate,
  buttons: (state) =>
    whenOpen(state, [
      { action: SCAN },
      { action: GET_HOT, isSuggested: state.reading?.keys !== undefined },
    ]),
});
