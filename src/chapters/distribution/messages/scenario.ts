// Scenarios for the failure detector figure: three servers exchange heartbeats, and one goes
// silent.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { type Recorded, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { shortenCluster } from '../../../kit/worlds/raft/actions.ts';
import { labelMessages, type MessagesAction, parseMessages } from './actions.ts';
import { messagesCaption } from './caption.ts';
import { type MessagesEvent, MessagesMachine } from './machine.ts';
import { type MessagesState, NOTHING_SENT, projectMessages } from './projection.ts';
import { narrate } from './story.ts';

export type MessagesScenario = Scenario<
  MessagesMachine,
  MessagesAction,
  MessagesState,
  MessagesEvent
>;

/** Virtual ticks per millisecond of playback, so that a heartbeat period lasts one second. */
const TICKS_PER_PLAYED_MS = 50;
/** The virtual time that runs after a button press. */
export const FOR_TICKS = 300 * TICKS_PER_MS;

export const messages: MessagesScenario = {
  id: 'messages',
  version: 1,
  seed: 20,
  script: [
    { do: 'run', ticks: 240 * TICKS_PER_MS },
    { do: 'pause', node: 3, forTicks: 200 * TICKS_PER_MS },
    { do: 'resume', node: 3, forTicks: 160 * TICKS_PER_MS },
  ],
  create: (context) => new MessagesMachine(context),
  apply: (machine, action) => machine.apply(action),
  shorten: shortenCluster,
  atOnce: (action) => action.do !== 'run',
  ticksPerMs: TICKS_PER_PLAYED_MS,
  initial: NOTHING_SENT,
  project: projectMessages,
  opening: ['Three servers are about to start sending heartbeats to each other.'],
  caption: messagesCaption,
  narrate,
  mark,
  label: labelMessages,
  buttons: () => [{ action: { do: 'run', ticks: FOR_TICKS } }],
  parse: parseMessages,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'node.pause'),
  prompt: () => [
    'A and B know about C only through its heartbeats. Press “Pause C” to see what they conclude.',
  ],
};

/** The scenario of the false-suspicion exercise, which starts without faults. */
export const falseSuspicion: MessagesScenario = {
  ...messages,
  id: 'false-suspicion',
  seed: 21,
  script: [{ do: 'run', ticks: FOR_TICKS }],
  opening: ['All three servers are healthy. Make one of them suspect another.'],
  poster: (entries) => entries.length,
  prompt: () => falseSuspicion.opening,
};

/** A copy of that scenario for the disagreement exercise. */
export const twoOpinions: MessagesScenario = {
  ...falseSuspicion,
  id: 'two-opinions',
  opening: ['All three servers are healthy. Make A suspect a server that B trusts.'],
  prompt: () => twoOpinions.opening,
};

function mark({ event, node }: Recorded<MessagesEvent>): Mark | undefined {
  const who = letterOf(node);
  switch (event.type) {
    case 'peer.suspect':
      return { kind: 'error', label: `${who} suspects ${letterOf(event.peer)}` };
    case 'peer.trust':
      return { kind: 'sync', label: `${who} trusts ${letterOf(event.peer)} again` };
    case 'node.crash':
      return { kind: 'crash', label: `${who} is down` };
    case 'node.pause':
      return { kind: 'fork', label: `${who} is paused` };
    case 'node.resume':
      return { kind: 'fork', label: `${who} resumes` };
    default:
      return undefined;
  }
}
