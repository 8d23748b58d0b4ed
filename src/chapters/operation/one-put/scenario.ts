// Two scenarios that follow one put: its full lifecycle, and the exercise in which the reader
// chooses when to acknowledge it.

import { matching, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { PHASES, type PutEvent } from './phases.ts';
import { NO_PUT, type PutState, projectPut } from './projection.ts';
import { narrate, PUT_EVENTS } from './story.ts';
import { type PutAction, PutWorld } from './world.ts';

export const KEY = /^[a-z0-9]{1,8}$/;
export const FIRST_KEY = 'crab';
export const SEND = { do: 'send', key: FIRST_KEY } as const;
export const SETTLE = { do: 'settle' } as const;

export const whenToAnswer = defineScenario<PutWorld, PutAction, PutState, PutEvent>({
  id: 'when-to-answer',
  version: 2,
  seed: 7,
  actions: {
    send: { label: ({ key }) => `Put ${key}`, fields: { key: matching(KEY) } },
    settle: 'Run the background work',
    answer: {
      label: ({ piece }) => `Acknowledge in phase ${PHASES.indexOf(piece) + 1}`,
      fields: { key: matching(KEY), piece: oneOf(PHASES) },
    },
  },
  create: (context) => new PutWorld(context),
  initial: NO_PUT,
  project: projectPut,
  opening: 'Client k is about to send a put. Choose when to acknowledge it.',
  narrate,
  events: PUT_EVENTS,
  buttons: () => [],
});

export const onePut: typeof whenToAnswer = {
  ...whenToAnswer,
  id: 'one-put',
  script: [SEND, SETTLE],
  opening: 'Three coordinators and three storage servers are waiting for your put.',
  poster: () => 0,
  prompt:
    'Press “Put” to follow one write through six servers. How much of their work does the client wait for?',
};
