// Explains two different entries applied at one index, by following the earlier one through the
// run: which servers received it, and where it was lost.

import type { ClusterEvent } from '../../sim/events.ts';
import type { Request } from '../../solutions/api.ts';
import { campaignOf, minority } from './election.ts';
import { type Entry, entryOf } from './entry.ts';
import { type Breach, firstBreach, unelectedLeader } from './rules.ts';
import type { EventOf, Explanation, Note, Story } from './story.ts';
import { entryText, namesText, nodeName } from './text.ts';

type Applied = EventOf<'applied'>;

/** An applied entry, its trace, and a later event that shows that the entry was lost. */
interface Conflict {
  readonly story: Story;
  readonly first: Applied;
  readonly second: ClusterEvent;
  readonly entry: Entry;
}

/** A reason for which an entry did not survive. */
interface Cause extends Explanation {
  readonly divergence: ClusterEvent;
}

export function explainLog(story: Story, first: Applied, second: Applied): Explanation {
  const [one, other] = entryTexts(first.request, second.request);
  const next = second.node === first.node ? 'later' : nodeName(second.node);
  const message =
    `State machine safety is violated: ${nodeName(first.node)} applied ${one} at index ` +
    `${first.index}, but ${next} applied ${other} there.`;
  const commit = {
    event: first,
    message: `${nodeName(first.node)} applies ${one}, so index ${first.index} must never change.`,
  };
  const entry = entryOf(story, first, one);
  const conflict = entry && { story, first, second, entry };
  const causes = [
    unelectedLeader(story) ??
      breachAt(story, first, conflict && leaderWithout(conflict)?.divergence),
    leftoverEntry(story, first),
    ...(conflict ? causesOf(conflict) : []),
    leftoverEntry(story, second),
  ].filter((cause) => cause !== undefined);
  const [cause] = causes;
  return {
    divergence: second,
    ...cause,
    message: cause ? `${message} ${cause.message}` : message,
    notes: [commit, ...causes.flatMap(({ notes }) => notes)],
  };
}

/** Explains a response that lacks an applied entry, if a leader was elected without that entry. */
export function lostEntry(
  story: Story,
  first: Applied,
  reply: ClusterEvent,
): Explanation | undefined {
  const entry = entryOf(story, first, entryText(first.request));
  const conflict = entry && { story, first, second: reply, entry };
  const successor = conflict && leaderWithout(conflict);
  if (!successor) return undefined;
  const causes = [breachAt(story, first, successor.divergence), ...causesOf(conflict)].filter(
    (cause) => cause !== undefined,
  );
  return { ...(causes[0] ?? successor), notes: causes.flatMap(({ notes }) => notes) };
}

/**
 * Finds a broken rule that affects the entry, or a later one whose term protected it in elections.
 * Once the entry is applied and a leader has been elected without it, other breaches are effects.
 */
function breachAt(
  story: Story,
  first: Applied,
  election: ClusterEvent | undefined,
): Explanation | undefined {
  const end = election && story.compare(election, first) < 0 ? first : election;
  const isRelevant = ({ to, divergence = first }: Breach): boolean =>
    first.index <= to && (!end || story.compare(divergence, end) <= 0);
  return (
    firstBreach(story, (one) => isRelevant(one) && one.from <= first.index) ??
    firstBreach(story, isRelevant)
  );
}

/** Two requests may make the same call, and then need their clients and numbers. */
function entryTexts(a: Request | undefined, b: Request | undefined): [string, string] {
  if (!a || !b || entryText(a) !== entryText(b)) return [entryText(a), entryText(b)];
  const text = (request: Request) =>
    `${entryText(request)} (request #${request.seq} of ${nodeName(request.client)})`;
  return [text(a), text(b)];
}

/** Returns the causes that the run may show, the most fundamental first. */
function causesOf(conflict: Conflict): (Cause | undefined)[] {
  const { story, second } = conflict;
  const removal = removed(conflict);
  const successor = leaderWithout(conflict);
  const isEarly = removal && story.compare(removal.divergence, successor?.divergence ?? second) < 0;
  return [
    tooFewCopies(conflict) ?? committedWithLater(conflict),
    forgotten(conflict),
    isEarly ? removal : undefined,
    earlierTerm(conflict),
    successor,
    isEarly ? undefined : removal,
  ];
}

function tooFewCopies({ story, first, entry }: Conflict): Cause | undefined {
  const end = story.handlerOf(first).at(-1) ?? first;
  const arrivals = entry.arrivals.filter((event) => story.compare(event, end) <= 0);
  const holders = [...new Set([first.node, ...arrivals.map(({ node }) => node)])];
  if (story.isMajority(holders.length)) return undefined;
  const count = `${holders.length} of ${story.servers} servers`;
  return {
    message: `When it was applied, ${entry.text} had reached only ${count}.`,
    notes: [
      { event: first, message: `The entry has reached only ${namesText(holders)}, or ${count}.` },
    ],
    divergence: first,
  };
}

/** Recognizes an entry that was committed through a later one, which had too few replicas. */
function committedWithLater(conflict: Conflict): Cause | undefined {
  const { story, first } = conflict;
  const last = story.handlerOf(first).findLast((event) => event.type === 'applied') ?? first;
  const entry = entryOf(story, last, '');
  const text = `the entry at index ${last.index}`;
  return entry && tooFewCopies({ ...conflict, first: last, entry: { ...entry, text } });
}

/** Finds a server that sent a message after it received the entry, and restarted without it. */
function forgotten({ story, second, entry }: Conflict): Cause | undefined {
  const { isIn } = entry;
  if (!isIn) return undefined;
  for (const arrival of entry.arrivals) {
    const { node } = arrival;
    const [start] = story.all('start', { node, after: arrival, before: second });
    if (!start || isIn(start.json)) continue;
    const scope = { node, after: arrival, before: start };
    const [send] = story.all('send', scope).filter((one) => story.receiptOf(one));
    if (!send || story.all('save', scope).some(({ json }) => isIn(json))) continue;
    const name = nodeName(node);
    const to = nodeName(send.message.to);
    return {
      message: isIn(story.unsavedAfter(send))
        ? `${name} received ${entry.text}, sent a message to ${to}, and crashed before saving the entry.`
        : `${name} received ${entry.text}, but restarted without having saved it.`,
      notes: [
        {
          event: send,
          message: `${name} sends a message to ${to} without having saved ${entry.text}.`,
        },
        ...story.restartNotes({ node, after: arrival, before: second }),
      ],
      divergence: send,
    };
  }
  return undefined;
}

/** Finds the first save that permanently removes the entry from a server. */
function removed({ story, first, second, entry }: Conflict): Cause | undefined {
  const { isIn } = entry;
  if (!isIn) return undefined;
  const holders = new Set<number>();
  const removals = new Map<number, ClusterEvent>();
  for (const save of story.all('save', { before: second })) {
    if (isIn(save.json)) {
      holders.add(save.node);
      removals.delete(save.node);
    } else if (holders.delete(save.node)) removals.set(save.node, save);
  }
  const [event] = removals.values();
  if (!event) return undefined;
  const name = nodeName(event.node);
  const why = occasionOf(story, event, first);
  return {
    message: `${name} had saved ${entry.text}, but removed it${why}.`,
    notes: [{ event, message: `${name} removes ${entry.text} from its saved state.` }],
    divergence: event,
  };
}

/** Describes the message that caused a removal, if it was out of date. */
function occasionOf(story: Story, removal: ClusterEvent, first: Applied): string {
  const [cause] = story.handlerOf(removal);
  if (cause?.type !== 'receive') return '';
  const { from } = cause.message;
  const termOf = (node: number) => story.all('leads', { node, before: cause }).at(-1)?.term;
  const [theirs, committed] = [termOf(from), termOf(first.node)];
  if (theirs !== undefined && committed !== undefined && theirs < committed)
    return ` on a message from ${nodeName(from)}, the leader of the earlier term ${theirs}`;
  return story.isLate(cause) ? ' when a late message arrived' : '';
}

/** Finds a leader of a later term that had not obtained the entry when it won. */
function leaderWithout({ story, first, second, entry }: Conflict): Cause | undefined {
  const term = story.all('leads', { node: first.node, before: first }).at(-1)?.term;
  const event = story
    .all('leads', { before: second })
    .filter((leads) => (term === undefined ? story.compare(leads, first) > 0 : leads.term > term))
    .find(
      (leads) =>
        !entry.arrivals.some((one) => one.node === leads.node && story.compare(one, leads) < 0),
    );
  if (!event) return undefined;
  const name = nodeName(event.node);
  const message = `${name} won term ${event.term} although it did not have ${entry.text}.`;
  const won = { event, message: `${name} wins term ${event.term} without ${entry.text}.` };
  const vote = [...campaignOf(story, event).support.values()].find(
    (send) => entry.isHeldAt(send) && (story.states.at(send).votedFor ?? event.node) === event.node,
  );
  const short = minority(story, campaignOf(story, event));
  if (short) return { ...short, notes: [won, ...short.notes], divergence: event };
  if (!vote) return { message, notes: [won], divergence: event };
  const voter = nodeName(vote.node);
  const voted = { event: vote, message: `${voter} has ${entry.text}, but votes for ${name}.` };
  return { message, notes: [voted, won], divergence: vote };
}

/** Recognizes Figure 8: a leader commits an old entry, and a leader from a term between returns. */
function earlierTerm({ story, first, second, entry }: Conflict): Cause | undefined {
  const origin = originOf(story, entry);
  const current = story.all('leads', { node: first.node, before: first }).at(-1);
  if (!origin || !current) return undefined;
  // The commit rule allows an old entry to be committed together with one of the current term.
  const { log = [], term = current.term } = story.states.at(first);
  const last = story.handlerOf(first).findLast((event) => event.type === 'applied') ?? first;
  if (term !== current.term || log.some((one) => one.index <= last.index && one.term === term))
    return undefined;
  const elections = story.all('leads', { before: second });
  const rival = elections.find(
    ({ node, term }) =>
      term > origin.term &&
      term < current.term &&
      elections.some((later) => later.node === node && later.term > current.term),
  );
  if (!rival) return undefined;
  const [leader, other] = [nodeName(first.node), nodeName(rival.node)];
  const old = `an entry from term ${origin.term} while leading term ${current.term}`;
  return {
    message: `${leader} committed ${old}, but ${other}, the leader of term ${rival.term}, could still be reelected.`,
    notes: [
      origin.note,
      {
        event: rival,
        message: `${other}’s new entries will have a later term than ${entry.text}.`,
      },
      {
        event: first,
        message: `But ${leader} now leads term ${current.term}, and the entry is from term ${origin.term}, so counting its replicas is not enough.`,
      },
    ],
    divergence: first,
  };
}

/** Finds the term of the leader that first obtained an entry. */
function originOf(story: Story, entry: Entry): { term: number; note: Note } | undefined {
  if (entry.isRetried) return undefined;
  const [event] = entry.arrivals;
  const leads =
    event && (story.wonIn(event) ?? story.all('leads', { node: event.node, before: event }).at(-1));
  if (!event || !leads || (story.states.at(event).term ?? leads.term) !== leads.term)
    return undefined;
  const message = `${nodeName(event.node)} adds ${entry.text} as the leader of term ${leads.term}.`;
  return { term: leads.term, note: { event, message } };
}

/** Recognizes a follower that applies an entry which its current leader never had. */
function leftoverEntry(story: Story, applied: Applied): Cause | undefined {
  const entry = entryOf(story, applied, entryText(applied.request));
  const [cause] = story.handlerOf(applied);
  const origin = entry && originOf(story, entry);
  if (!entry || !origin || cause?.type !== 'receive') return undefined;
  const { from } = cause.message;
  const termOf = (node: number) => story.all('leads', { node, before: applied }).at(-1)?.term ?? -1;
  if (termOf(from) <= Math.max(origin.term, termOf(applied.node))) return undefined;
  if (entry.arrivals.some(({ node }) => node === from)) return undefined;
  const message =
    `${nodeName(applied.node)} applied an entry from term ${origin.term} that its current leader, ` +
    `${nodeName(from)}, never had.`;
  return { message, notes: [origin.note, { event: applied, message }], divergence: applied };
}
