// Explains two different entries applied at one index, by following the first entry through the
// run: which servers received it, and where it was lost.

import type { ClusterEvent } from '../sim/events.ts';
import type { Request } from '../solutions/api.ts';
import {
  contains,
  type EventOf,
  type Explanation,
  type Note,
  type Story,
} from './explain-story.ts';
import { entryText, namesText, nodeName } from './explain-text.ts';

type Applied = EventOf<'applied'>;

/** A reason for which an entry did not survive. */
interface Cause extends Explanation {
  readonly divergence: ClusterEvent;
}

export function explainLog(story: Story, first: Applied, second: Applied): Explanation {
  const [one, other] = entryTexts(first.request, second.request);
  const say =
    `State machine safety is violated: ${nodeName(first.node)} applied ${one} at index ` +
    `${first.index}, but ${nodeName(second.node)} applied ${other} there.`;
  const commit = {
    event: first,
    say: `${nodeName(first.node)} applies ${one}, so index ${first.index} must never change.`,
  };
  const entry = first.request && new Entry(story, first.request, one);
  const causes = entry?.isTraceable ? causesOf(story, entry, first, second) : [];
  const [cause = deposedEntry(story, second)] = causes;
  const notes = [cause, ...causes.slice(1)].flatMap((each) => each?.notes ?? []);
  return {
    say: cause ? `${say} ${cause.say}` : say,
    notes: [commit, ...notes],
    divergence: cause?.divergence ?? second,
  };
}

/** Two requests may make the same call, and then need their clients and numbers. */
function entryTexts(a: Request | undefined, b: Request | undefined): [string, string] {
  if (!a || !b || entryText(a) !== entryText(b)) return [entryText(a), entryText(b)];
  const text = (request: Request) =>
    `${entryText(request)} (request #${request.seq} of ${nodeName(request.client)})`;
  return [text(a), text(b)];
}

/** The places at which a request appears. */
class Entry {
  readonly request: Request;
  readonly text: string;
  /** The messages with the request that servers received, from its client or from each other. */
  readonly receipts: readonly EventOf<'receive'>[];
  /** False if the reader's messages encode requests in a way that cannot be recognized. */
  readonly isTraceable: boolean;

  constructor(story: Story, request: Request, text: string) {
    this.request = request;
    this.text = text;
    const carries = ({ message }: EventOf<'send' | 'receive'>) => contains(message.json, request);
    this.receipts = story
      .all('receive')
      .filter(carries)
      .filter((event) => !story.handlerOf(event).some(isRefusal));
    this.isTraceable = story
      .all('send')
      .some((event) => event.message.kind === 'peer' && carries(event));
  }
}

const isRefusal = (event: ClusterEvent) =>
  event.type === 'send' && event.message.kind === 'refusal';

/** Returns the causes that the run shows, the most specific first. */
function causesOf(story: Story, entry: Entry, first: Applied, second: Applied): Cause[] {
  const holders = new Set(
    entry.receipts.filter((event) => story.compare(event, first) < 0).map(({ node }) => node),
  );
  const removal = removed(story, entry, second);
  const successor = leaderWithout(story, entry, first, second);
  const isEarly = removal && story.compare(removal.divergence, successor?.divergence ?? second) < 0;
  return [
    story.isMajority(holders.size) ? undefined : tooFewCopies(story, first, [...holders]),
    forgotten(story, entry, second),
    isEarly ? removal : undefined,
    earlierTerm(story, entry, first, second),
    successor,
    isEarly ? undefined : removal,
  ].filter((cause) => cause !== undefined);
}

function tooFewCopies(story: Story, first: Applied, holders: number[]): Cause {
  const count = `${holders.length} of ${story.servers} servers`;
  return {
    say: `The first entry had reached only ${count} when it was applied.`,
    notes: [
      { event: first, say: `But only ${namesText(holders)} received it, which is ${count}.` },
    ],
    divergence: first,
  };
}

/** Finds a server that responded to the entry, and then restarted without it. */
function forgotten(story: Story, entry: Entry, before: Applied): Cause | undefined {
  for (const receipt of entry.receipts) {
    const { node } = receipt;
    const send = story.handlerOf(receipt).find(({ type }) => type === 'send');
    const [start] = story.all('start', { node, after: receipt, before });
    if (!send || !start || contains(start.json, entry.request)) continue;
    const saves = story.all('save', { node, after: receipt, before: start });
    if (saves.some(({ json }) => contains(json, entry.request))) continue;
    const name = nodeName(node);
    return {
      say: `${name} received the first entry, but restarted without having saved it.`,
      notes: [
        { event: send, say: `${name} sends this although it has not saved ${entry.text}.` },
        ...story.restartNotes({ node, after: receipt, before }),
      ],
      divergence: send,
    };
  }
  return undefined;
}

/** Finds the first save that removes the entry from a server for good. */
function removed(story: Story, entry: Entry, before: Applied): Cause | undefined {
  const holders = new Set<number>();
  const removals = new Map<number, ClusterEvent>();
  for (const save of story.all('save', { before })) {
    if (contains(save.json, entry.request)) {
      holders.add(save.node);
      removals.delete(save.node);
    } else if (holders.delete(save.node)) removals.set(save.node, save);
  }
  const [event] = removals.values();
  if (!event) return undefined;
  const name = nodeName(event.node);
  const late = isLate(story, event) ? ' The message was delayed, and a newer one came first.' : '';
  return {
    say: `${name} had saved the first entry, and then removed it.`,
    notes: [{ event, say: `${name} removes ${entry.text} from its saved state.${late}` }],
    divergence: event,
  };
}

/** Reports whether an event was caused by a message that a later one on its link overtook. */
function isLate(story: Story, event: ClusterEvent): boolean {
  const [cause] = story.handlerOf(event);
  if (cause?.type !== 'receive') return false;
  return story
    .heard({ node: event.node, before: cause })
    .some(({ message }) => message.from === cause.message.from && message.id > cause.message.id);
}

/** Finds a later leader that never received the entry. */
function leaderWithout(
  story: Story,
  entry: Entry,
  first: Applied,
  second: Applied,
): Cause | undefined {
  const termThen = Math.max(...story.all('leads', { before: first }).map(({ term }) => term));
  const event = story
    .all('leads', { before: second })
    .find(
      (leads) =>
        leads.term > termThen &&
        !entry.receipts.some((one) => one.node === leads.node && story.compare(one, leads) < 0),
    );
  if (!event) return undefined;
  const name = nodeName(event.node);
  return {
    say: `${name} won term ${event.term} without the first entry, which was already committed.`,
    notes: [{ event, say: `${name} wins term ${event.term}, but never received ${entry.text}.` }],
    divergence: event,
  };
}

/** Recognizes Figure 8: a leader commits an old entry, and a rival has one from a term between. */
function earlierTerm(
  story: Story,
  entry: Entry,
  first: Applied,
  second: Applied,
): Cause | undefined {
  const accepted = acceptance(story, entry.request, first);
  const current = story.all('leads', { node: first.node, before: first }).at(-1);
  if (!accepted || !current) return undefined;
  const rival = story
    .all('leads', { before: first })
    .find(({ term }) => term > accepted.term && term < current.term);
  const isBack = (leads: EventOf<'leads'>) =>
    leads.node === rival?.node && leads.term > current.term;
  if (!rival || !story.all('leads', { before: second }).some(isBack)) return undefined;
  const [leader, other] = [nodeName(first.node), nodeName(rival.node)];
  const old = `an entry from term ${accepted.term} while leading term ${current.term}`;
  return {
    say: `${leader} committed ${old}, but ${other}, which led term ${rival.term}, could still win an election.`,
    notes: [
      accepted.note,
      { event: rival, say: `Entries that ${other} adds now have a later term than ${entry.text}.` },
      { event: first, say: `${leader} has committed ${old}.` },
    ],
    divergence: first,
  };
}

/** Finds where a leader first took a request from its client, before it was applied. */
function acceptance(
  story: Story,
  request: Request,
  before: Applied,
): { readonly term: number; readonly node: number; readonly note: Note } | undefined {
  const event = story
    .all('receive', { before })
    .filter(({ message }) => message.kind === 'request' && contains(message.json, request))
    .find((receipt) => !story.handlerOf(receipt).some(isRefusal));
  const leads = event && story.all('leads', { node: event.node, before: event }).at(-1);
  if (!event || !leads) return undefined;
  const { node, term } = leads;
  const say = `${nodeName(node)} accepts ${entryText(request)} in term ${term}.`;
  return { term, node, note: { event, say } };
}

/** Recognizes a follower that applies a leftover entry when a later leader tells it to commit. */
function deposedEntry(story: Story, second: Applied): Cause | undefined {
  const accepted = second.request && acceptance(story, second.request, second);
  const [cause] = story.handlerOf(second);
  if (!accepted || cause?.type !== 'receive') return undefined;
  const leads = story.all('leads', { node: cause.message.from, before: second }).at(-1);
  if (!leads || leads.term <= accepted.term) return undefined;
  const say =
    `${nodeName(second.node)} applies an entry from term ${accepted.term} after a message from ` +
    `${nodeName(leads.node)}, the leader of term ${leads.term}.`;
  return { say, notes: [accepted.note, { event: second, say }], divergence: second };
}
