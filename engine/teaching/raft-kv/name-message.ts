// Short labels for the messages of the replicated key-value store, shown in figures and traces.

import { show } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import {
  type MessageName,
  nameDamaged,
  nameEncodedAppend,
  nameRaftMessage,
} from '../../replication/name-message.ts';
import { peekMessage } from './codec.ts';
import { decodeCommand } from './commands.ts';

/** Labels a message. Bytes that cannot be decoded are labeled 'damaged'. */
export function nameMessage(bytes: Uint8Array): MessageName {
  const message = peekMessage(bytes);
  if (message === undefined) return nameDamaged(bytes);
  const name = message.type;
  switch (message.type) {
    case 'request':
      return { name, note: commandNote(message.command) };
    case 'configure':
      return { name, note: `voters ${message.change.voters}` };
    case 'transfer':
      return { name, note: `to ${message.to}` };
    case 'reply': {
      const { request, outcome, value } = message;
      return { name, note: `${request}: ${outcome}${value === null ? '' : ` ${show(value)}`}` };
    }
    case 'propose':
      return { name, note: `term ${message.term}, ${commandNote(message.data)}` };
    default:
      return nameRaftMessage(message);
  }
}

/** A faster `nameMessage` for a message that was just sent. Used as a world's `describe`. */
export function nameSent(bytes: Uint8Array): MessageName {
  return nameEncodedAppend(bytes) ?? nameMessage(bytes);
}

function commandNote(bytes: Uint8Array): string {
  try {
    const { call, key, value } = decodeCommand(bytes);
    return `${call} ${show(key, 16)}${value === null ? '' : ` = ${show(value, 16)}`}`;
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    return 'no command';
  }
}
