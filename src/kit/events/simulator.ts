// Descriptions of the simulator's events: messages, and the faults of nodes and links.

import { DURABLE, LOST } from '../text/concepts.ts';
import { capitalize, plural } from '../text/format.ts';
import { msText, nameOf } from '../text/nodes.ts';
import { code, sentence } from '../text/sentence.ts';
import type { DescriptionsOf, EventContext, WorldEventOf } from './description.ts';
import { purposeOf } from './messages.ts';
import { withLetters } from './violation-text.ts';

const DROPPED: Readonly<Record<WorldEventOf<'net.drop'>['reason'], string>> = {
  loss: 'the network dropped it',
  severed: 'the link is cut',
  'node is down': 'the receiver is down',
  'queue is full': 'the link’s queue is full',
  'dropped by hand': 'it was dropped on purpose',
};

/** Returns the event that sent a message, or the message of which it is a duplicate. */
function sendOf(id: number, at: EventContext): WorldEventOf<'net.send'> | undefined {
  const sent = at.findEarlier('net.send', ({ message }) => message === id);
  const duplicate = sent ? undefined : at.findEarlier('net.duplicate', ({ copy }) => copy === id);
  return duplicate ? sendOf(duplicate.message, at) : sent;
}

const messageCode = (id: number, at: EventContext) => code(sendOf(id, at)?.name ?? `message ${id}`);
const subject = ({ node }: EventContext): string => capitalize(nameOf(node));

export const SIMULATOR_EVENTS: DescriptionsOf<'net' | 'node' | 'sim'> = {
  'net.send'(event, at) {
    const { from, to, name, note } = event;
    return (
      purposeOf(event, 'sent', at) ??
      sentence`${at.nodeName(from)} sends ${code(note ? `${name} (${note})` : name)} to ${at.nodeName(to)}.`
    );
  },
  'net.deliver'({ message, from, to }, at) {
    const sent = sendOf(message, at);
    return (
      (sent && purposeOf(sent, 'delivered', at)) ??
      sentence`${at.nodeName(to)} receives ${messageCode(message, at)} from ${at.nodeName(from)}.`
    );
  },
  'net.drop': ({ message, from, to, reason }, at) =>
    sentence`The message ${messageCode(message, at)} from ${at.nodeName(from)} to ${at.nodeName(to)} is ${LOST} because ${DROPPED[reason]}.`,
  'net.duplicate': ({ message, to }, at) =>
    sentence`${at.nodeName(to)} will receive ${messageCode(message, at)} a second time.`,
  'net.delay': ({ message, arrivesAtTicks }, at) =>
    sentence`${messageCode(message, at)} is delayed until ${msText(arrivesAtTicks)}.`,
  'net.corrupt': ({ message }, at) =>
    sentence`One bit of ${messageCode(message, at)} is ${{ concept: 'corrupt', text: 'flipped' }} in transit.`,
  'net.links'({ severed }) {
    if (severed.length === 0) return 'The network heals, so every link works again.';
    const senders = new Set(severed.map(([from]) => from)).size;
    const links = plural(severed.length, 'one-way link is', 'one-way links are');
    return `${links} cut, so ${plural(senders, 'node')} can’t reach every peer.`;
  },

  'node.start': ({ boot }, at) =>
    boot > 1 ? `${subject(at)} restarts and recovers from its disk.` : `${subject(at)} starts.`,
  'node.crash': (_, at) =>
    sentence`${subject(at)} loses power, and its in-memory state is ${LOST}.`,
  'node.fail': ({ message }, at) => `${subject(at)} stops: ${message}`,
  'node.pause': (_, at) => `${subject(at)} is paused, and its incoming messages are queued.`,
  'node.resume': (_, at) => `${subject(at)} resumes and processes its queued messages.`,
  'node.slow': ({ stepTicks }, at) =>
    stepTicks > 0
      ? `${subject(at)} is slow: each step takes ${msText(stepTicks)}.`
      : `${subject(at)} is back to normal speed.`,
  'node.clock': (event, at) => `${subject(at)}’s clock ${clockText(event)}.`,
  'node.disk'({ lies, stuck, syncTicks }, at) {
    const disk = `${subject(at)}’s disk`;
    if (lies)
      return sentence`${disk} starts to lie: it reports writes as ${DURABLE} without persisting them.`;
    if (stuck) return `${disk} hangs, so no sync completes.`;
    return syncTicks > 0
      ? `${disk} now takes ${msText(syncTicks)} per sync.`
      : `${disk} is healthy again.`;
  },
  'node.disk.replace': ({ files }, at) =>
    `${subject(at)}’s disk is replaced with ${files === 0 ? 'an empty one' : 'an older copy'}.`,

  'sim.violation': ({ invariant, message }) =>
    sentence`${{ concept: 'corrupt', text: 'Violation' }} of ${invariant}: ${withLetters(message)}.`,
};

function clockText({ ratePpm, jumpTicks, wallStepTicks }: WorldEventOf<'node.clock'>): string {
  if (wallStepTicks) return `shifts its time of day by ${msText(wallStepTicks)}`;
  if (jumpTicks) return `jumps by ${msText(jumpTicks)}`;
  if (ratePpm === 0) return 'runs at normal speed again';
  return `runs ${Math.abs(ratePpm) / 10_000}% ${ratePpm > 0 ? 'fast' : 'slow'}`;
}
