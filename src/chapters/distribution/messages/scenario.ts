// Scenarios for the failure detector figures: three servers exchange heartbeats, and one goes
// silent.

import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { ms } from '../../../kit/text/time.ts';
import { shortenRaft } from '../../../systems/raft/actions.ts';
import { FOR_TICKS, labelMessages, type MessagesAction, parseMessages } from './actions.ts';
import { type MessagesState, NOTHING_SENT, projectMessages } from './projection.ts';
import { DETECTOR_EVENTS, narrate } from './story.ts';
import { C, type MessagesEvent, MessagesWorld } from './world.ts';

const ON_C = { node: C, forTicks: FOR_TICKS };

export const PAUSE: MessagesAction = { do: 'pause', ...ON_C };
export const CRASH: MessagesAction = { do: 'crash', ...ON_C };
/** Each step of C takes too long for it to keep up with its peers' heartbeats. */
export const SLOW: MessagesAction = {
  do: 'slow',
  node: C,
  stepTicks: ms(60),
  forTicks: 2 * FOR_TICKS,
};

export function buttonsOfC({ cluster }: MessagesState): ActionButton<MessagesAction>[] {
  const { machine, slowTicks = 0 } = cluster.nodes.find(({ id }) => id === C) ?? {};
  const fault = {
    kind: 'fault',
    unavailable: machine === 'down' ? 'The server is down.' : undefined,
  } as const;
  return [
    machine === 'paused' ? { action: { do: 'resume', ...ON_C } } : { action: PAUSE, ...fault },
    slowTicks > 0
      ? { action: { do: 'slow', stepTicks: 0, ...ON_C }, isSuggested: machine === 'up' }
      : { action: SLOW, ...fault },
    machine === 'down'
      ? { action: { do: 'restart', ...ON_C }, isSuggested: true }
      : { action: CRASH, ...fault, isSuggested: machine === 'paused' },
  ];
}

export const messages = defineScenario<MessagesWorld, MessagesAction, MessagesState, MessagesEvent>(
  {
    id: 'messages',
    setupCount: 1,
    seed: 20,
    script: [
      { do: 'run', ticks: ms(240) },
      { do: 'pause', node: C, forTicks: ms(200) },
      { do: 'resume', node: C, forTicks: ms(160) },
    ],
    create: (context) => new MessagesWorld(context),
    actions: { parse: parseMessages, label: labelMessages },
    shorten: shortenRaft,
    atOnce: (action) => action.do !== 'run',
    isInVirtualTime: true,
    initial: NOTHING_SENT,
    project: projectMessages,
    opening: 'Three servers are about to start sending heartbeats to each other.',
    narrate,
    events: DETECTOR_EVENTS,
    buttons: buttonsOfC,
    poster: (entries) => entries.findIndex(({ event }) => event.type === 'node.pause'),
    prompt:
      'A and B know about C only through its heartbeats. Press “Pause C” to see what they conclude.',
  },
);

/** The exercises start without faults, and add their own buttons (SuspectC.svelte). */
function exerciseScenario(id: string, task: string): typeof messages {
  const action = { do: 'run', ticks: FOR_TICKS } as const;
  const opening = `All three servers are healthy. ${task}`;
  return {
    ...messages,
    id,
    seed: 21,
    script: [action],
    opening,
    buttons: () => [{ action }],
    poster: (entries) => entries.length,
    prompt: opening,
  };
}

export const falseSuspicion = exerciseScenario(
  'false-suspicion',
  'Make one of them suspect another.',
);
export const twoOpinions = exerciseScenario(
  'two-opinions',
  'Select a heartbeat to drop or delay it.',
);
