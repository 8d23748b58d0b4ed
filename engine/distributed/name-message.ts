// Short labels for the messages of the distributed database, shown in figures and traces.

import { show } from '../base/bytes.ts';
import {
  type MessageName,
  nameDamaged,
  nameEncodedAppend,
  nameRaftMessage,
} from '../replication/name-message.ts';
import { DATABASE_CODEC, isDatabaseMessage, isOfRaft } from './codec.ts';
import type { DatabaseMessage } from './messages.ts';
import { BOOTSTRAP, decodeRecord, type LogRecord, REGISTER } from './records.ts';

const KEY_BYTES = 16;

/** Labels a message that a program has just sent. Used as a world's `describe`. */
export function nameDatabaseMessage(bytes: Uint8Array): MessageName {
  // Most messages are Raft's appends, which can be labeled without decoding them.
  const name = isOfRaft(bytes) ? nameEncodedAppend(bytes) : undefined;
  if (name !== undefined) return name;
  const message = DATABASE_CODEC.peek(bytes);
  if (message === undefined) return nameDamaged(bytes);
  if (!isDatabaseMessage(message)) return nameRaftMessage(message);
  return { name: message.type, note: noteOf(message) };
}

function noteOf(message: DatabaseMessage): string {
  switch (message.type) {
    case 'begun':
      return `version ${message.version}`;
    case 'locate':
      return message.key === undefined ? 'the end' : show(message.key, KEY_BYTES);
    case 'located':
      return `${rangeNote(message)} on ${message.places.map(({ node }) => node).join(', ')}`;
    case 'read':
      return `${rangeNote(message)} as of ${message.version}`;
    case 'page':
    case 'changed':
      return message.outcome;
    case 'watch':
      return show(message.key, KEY_BYTES);
    case 'watch range':
    case 'watch writes':
      return `${rangeNote(message)} after ${message.version}`;
    case 'hold':
      return `${message.isWanted ? '' : 'no longer '}version ${message.version}`;
    case 'held':
      return `${message.parts.length} ranges`;
    case 'propose':
      return recordNote(decodeRecord(message.record).record);
    case 'decided':
      return `${message.decision.outcome} at ${message.decision.version}`;
    case 'coordinate':
      return message.nodes.join(', ');
    case 'assigned':
      return `follow ${message.feeder}`;
    case 'use proxy':
      return `${message.node}`;
    case 'batch decided':
      return `at ${message.version}`;
    case 'pull':
    case 'follow':
      return `after ${message.after}`;
    case 'versions':
    case 'feed':
      return `${message.after} to ${message.upTo}`;
    case 'trimmed':
      return `up to ${message.version}`;
    case 'refused':
      return message.leader === 0 ? message.reason : `${message.reason}, ask ${message.leader}`;
    default:
      return '';
  }
}

function rangeNote({
  start,
  end,
}: {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}) {
  return `${show(start, KEY_BYTES)} to ${end === undefined ? 'the end' : show(end, KEY_BYTES)}`;
}

/** Returns a short label for a log record. */
export function recordNote(record: LogRecord): string {
  switch (record.type) {
    case 'commit':
      return record.readVersion === 0 ? 'commit' : `commit, read as of ${record.readVersion}`;
    case 'batch':
      return `batch of ${record.commits.length}${record.stored ? ', keys only' : ''}`;
    case 'path':
      return `commit path ${record.path}`;
    case 'retain':
      return record.retention ? 'retain changes' : 'discard the change log';
    case 'floor':
    case 'trim':
      return `${record.type} ${record.version}`;
    case REGISTER:
      return `enlist node ${record.node}`;
    case BOOTSTRAP:
      return `found on ${record.servers.join(', ')}`;
    case 'join':
    case 'serve':
    case 'leave':
      return `${record.type} ${record.server}, ${show(record.start, KEY_BYTES)}`;
    case 'split':
    case 'merge':
      return `${record.type} at ${show(record.at, KEY_BYTES)}`;
    case 'drain':
      return `drain ${record.server}`;
    case 'roster':
      return `roster of ${Object.keys(record.membership.members).length}`;
    case 'open':
      return 'open a session';
    case 'time':
      return 'the time';
  }
}
