// Sentences that explain the purpose of a message, instead of naming its type.

import { isClient, letterOf } from '../text/nodes.ts';
import type { EventContext, WorldEventOf } from './description.ts';

type Sentence = (from: string, to: string, note: string) => string;

/** What happens when a message is sent, and when it arrives. */
const SENTENCES: Readonly<Record<string, readonly [sent: Sentence, delivered: Sentence]>> = {
  begin: [
    (from, to) => `${from} asks ${to} for the latest version, which only the leader can provide`,
    (from, to) => `${to} must confirm that it is the leader before it can give ${from} a version`,
  ],
  begun: [
    (from, to, note) => `${from} confirms that it is the leader, and gives ${to} ${note}`,
    (from, to) => `${to} now knows the latest version, and that ${from} is the leader`,
  ],
  refused: [
    (from, to, note) => `${from} rejects the request from ${to} (${note})`,
    (from, to) => `${to} has to retry, because ${from} rejected its request`,
  ],
  locate: [
    (from, to) => `${from} asks ${to} which storage servers hold a key`,
    (from, to) => `${to} looks up the key in the range map for ${from}`,
  ],
  located: [
    (from, to) => `${from} tells ${to} which storage servers hold the key`,
    (_, to) => `${to} caches the key’s location, so later reads can skip the lookup`,
  ],
  read: [
    (from, to) => `${from} sends its read directly to ${to}, which has a replica of the data`,
    (from, to) =>
      `${to} can serve ${from} once it has applied as much of the log as the read requires`,
  ],
  page: [
    (from, to, note) =>
      note === 'ok'
        ? `${from} returns the requested data to ${to}`
        : `${from} cannot serve the read from ${to} (${note})`,
    (from, to, note) =>
      note === 'ok'
        ? `${to} has the data that it requested from ${from}`
        : `${to} did not get its data from ${from} (${note})`,
  ],
  propose: [
    (from, to) => `${from} asks ${to} to add one entry to the log, which will apply atomically`,
    (from, to) => `${to} has the whole request from ${from}, and can append it if it is the leader`,
  ],
  decided: [
    (from, to, note) => `${from} reports the outcome to ${to} (${note})`,
    (_, to, note) => `${to} learns the outcome of its request (${note})`,
  ],
  append: [
    (from, to) => `${from} replicates its log to ${to}, because a commit requires a majority`,
    (from, to) => `${to} must sync the entries from ${from} to disk before it acknowledges them`,
  ],
  'append-reply': [
    (from, to) => `${from} tells ${to} how much of the log it has stored`,
    (from, to) => `${to} learns how much of the log ${from} has, which counts toward a majority`,
  ],
  heartbeat: [
    (from, to) => `${from} sends ${to} a heartbeat, to show that it is still running`,
    (from, to) =>
      `${to} has heard from ${from}, so it has no reason to suspect that ${from} has failed`,
  ],
  pull: [
    (from, to) => `${from} asks ${to} for new log entries, to keep its replicas up to date`,
    (from, to) => `${to} will send ${from} the next committed writes for its ranges`,
  ],
  versions: [
    (from, to) => `${from} sends ${to} any newly committed writes for its ranges`,
    (from, to) => `${to} catches up with the log of ${from}, so it can serve newer reads`,
  ],
};

/** Returns undefined for a message that has no sentence of its own. */
export function purposeOf(
  { from, to, name, note }: WorldEventOf<'net.send'>,
  stage: 'sent' | 'delivered',
  { nodeName }: EventContext,
): string | undefined {
  const named = (node: number) =>
    isClient(node) && nodeName(node) === letterOf(node)
      ? `client ${letterOf(node)}`
      : nodeName(node);
  const sentence = SENTENCES[name]?.[stage === 'sent' ? 0 : 1](named(from), named(to), note);
  return sentence && `${sentence.replace(/^c/, 'C')}.`;
}
