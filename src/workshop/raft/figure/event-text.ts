// Text for each event of the reader's cluster: a sentence for the caption, and a few words for
// the diagram.

import type { Caption } from '../../../kit/text/caption.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  callText,
  clipped,
  entryText,
  messageText,
  nodeName,
  resultText,
} from '../judge/explain/text.ts';
import type { ClusterEvent, Message } from '../sim/events.ts';
import { type Servers, type ServerView, savedFields } from './frames.ts';

const CHIP_CHARACTERS_MAX = 160;

/** `servers` is the state after the event. */
export function sentenceOf(event: ClusterEvent, servers: Servers): Caption {
  const name = nodeName(event.node);
  const server = servers[event.node - 1] as ServerView;
  switch (event.type) {
    case 'start':
      if (!server.hasCrashed) return [`${name} starts.`];
      return [`${name} restarts with ${event.json ? 'only its saved state' : 'nothing saved'}.`];
    case 'crash':
      return [
        `${name} crashes${event.unsaved === undefined ? '' : ' just before a save'}. `,
        ...['Its variables and timers are ', { concept: 'lost' } as const, '.'],
      ];
    case 'send':
      return sentence`${name} sends ${named(event.message)} to ${nodeName(event.message.to)}.`;
    case 'receive':
      return sentence`${name} receives ${named(event.message)} from ${nodeName(event.message.from)}.`;
    case 'lose':
      return sentence`${name} never receives ${named(event.message)} from ${nodeName(event.message.from)}.`;
    case 'timer':
      return [`${name} sets the timer `, { code: event.name }, '.'];
    case 'fire':
      return ['The timer ', { code: event.name }, ` fires on ${name}.`];
    case 'save':
      return sentence`${name} saves ${changes(server) ? code(changes(server)) : 'the same state again'}.`;
    case 'leads':
      return [`${name} becomes the `, { concept: 'leader' }, ` of term ${event.term}.`];
    case 'applied':
      return [`${name} applies ${entryText(event.request)} at index ${event.index}.`];
    case 'call':
      return [`${name} calls `, { code: callText(event.call) }, '.'];
    case 'return':
      return [{ code: callText(event.call) }, ` returns ${resultText(event.result)} to ${name}.`];
    case 'log':
      return [`${name} prints `, { code: clipped(event.text, 200) }, '.'];
    case 'error':
      return [`${name} fails: ${event.text}`];
  }
}

function named(message: Message): Caption {
  const { label, details } = messageText(message);
  if (message.kind !== 'peer') return [`${label} `, { code: details }];
  return [label === 'message' ? 'a message' : { code: label }];
}

function changes(server: ServerView): string {
  const changed = savedFields(server, 2).filter(({ isChanged }) => isChanged);
  return clipped(changed.map(({ text }) => text).join(', '), CHIP_CHARACTERS_MAX);
}

/** Returns the words that follow a node's name on its lane, or undefined for a message. */
export function chipOf(event: ClusterEvent, servers: Servers): string | undefined {
  const server = servers[event.node - 1] as ServerView;
  switch (event.type) {
    case 'start':
      return server.hasCrashed ? 'restarts' : 'starts';
    case 'crash':
      return event.unsaved === undefined ? 'crashes' : 'crashes before saving';
    case 'fire':
      return `timer "${clipped(event.name, 24)}" fires`;
    case 'save':
      return `saves ${changes(server) || 'the same state'}`;
    case 'leads':
      return `leads term ${event.term}`;
    case 'applied':
      return `applies ${entryText(event.request)} at ${event.index}`;
    case 'call':
      return `calls ${callText(event.call)}`;
    case 'return':
      return `finishes with ${resultText(event.result)}`;
    case 'log':
      return `prints ${clipped(event.text, CHIP_CHARACTERS_MAX)}`;
    case 'error':
      return `fails: ${clipped(event.text, CHIP_CHARACTERS_MAX)}`;
    default:
      return undefined;
  }
}
