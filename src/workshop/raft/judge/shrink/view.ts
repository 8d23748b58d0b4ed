// Chooses the events of a run that the replay shows. It hides timers that do nothing, saves that
// the next event replaces, lost messages that don't matter, and the repetitions in a stalled run.

import type { ClusterEvent } from '../../sim/events.ts';
import type { Handler, Story } from '../explain/story.ts';

/** The faults of a stalled run are left out if they have more messages than this. */
const FAULT_MESSAGES_MAX = 20;
/** Enough of a stalled run's ending to show what the servers keep doing. */
const ENDING_MESSAGES_MAX = 16;
/** The faults and the ending together. */
const STALL_MESSAGES_MAX = 30;
/** Showing a handler twice is enough to show that it repeats. */
const REPEATS_MAX = 2;
const ENDING_HANDLERS_MAX = 80;
/** The number of handlers shown before evidence that comes late in a run, as in a flood. */
const LEAD_IN_HANDLERS = 8;
/** Enough for a request, the message that replicates it, and the acknowledgment. */
const CHAIN_MESSAGES_MAX = 3;
/** Keeps a handler with a loop from filling the replay. */
const HANDLER_EVENTS_MAX = 30;

export interface View {
  /** The events that determine the state before the first one that is shown. */
  readonly earlier: readonly ClusterEvent[];
  readonly events: readonly ClusterEvent[];
}

/** Shows a shrunk run. The events in `needed` are never hidden. */
export function shrunkView(story: Story, needed: ReadonlySet<ClusterEvent>): View {
  const { handlers } = story;
  const events = visibleEvents(handlers, needed, new Set(relevantLosses(story, handlers)));
  const last = events.findLastIndex((event) => needed.has(event));
  return { earlier: [], events: events.slice(0, last + 1) };
}

/**
 * Shows the faults of a stalled run, which are its first `faultMoves` moves, and the start of its
 * ending. If the evidence comes later than that, the view begins shortly before it.
 */
export function stalledView(
  story: Story,
  faultMoves: number,
  evidence: readonly ClusterEvent[],
): View {
  const { handlers } = story;
  const faults = handlers.slice(0, faultMoves);
  const count = faults.filter(([cause]) => cause?.type === 'receive').length;
  const first = count <= FAULT_MESSAGES_MAX ? 0 : faultMoves;
  const [sign] = evidence;
  const target = sign ? handlers.indexOf(story.handlerOf(sign)) : -1;
  const call = sign?.type === 'call' ? sign : sign && story.all('call', { before: sign }).at(-1);
  const room = Math.min(ENDING_MESSAGES_MAX, STALL_MESSAGES_MAX - (first === 0 ? count : 0));
  const isShown = (from: number) =>
    opening(handlers.slice(from), room, handlers[target]).includes(handlers[target] ?? []);
  const candidates = [faultMoves, call ? handlers.indexOf(story.handlerOf(call)) : -1];
  const from =
    target < faultMoves
      ? faultMoves
      : (candidates.find((index) => index >= faultMoves && isShown(index)) ??
        Math.max(target - LEAD_IN_HANDLERS, faultMoves));
  const before = from === faultMoves ? faults.slice(first) : [];
  const ending = opening(handlers.slice(from), room, handlers[target]);
  const losses = [
    ...relevantLosses(story, before),
    ...before.flat().filter(isClientLoss),
    ...ending.flat().filter(({ type }) => type === 'lose'),
  ];
  return {
    earlier: stateEvents(handlers.slice(0, from - before.length)),
    events: visibleEvents([...before, ...ending], new Set(evidence), new Set(losses)),
  };
}

/**
 * Shows the events that explain a failure, with the messages that led to each, and the faults if they
 * are short. Crashes and starts in between are kept, so that the diagram's lanes stay right.
 */
export function causeView(story: Story, faultMoves: number, needed: readonly ClusterEvent[]): View {
  const { handlers } = story;
  const faults = handlers.slice(0, faultMoves);
  const isShort =
    faults.filter(([cause]) => cause?.type === 'receive').length <= FAULT_MESSAGES_MAX;
  const fates = story.events.filter(({ type }) => type === 'receive' || type === 'lose');
  const arrivals = needed.flatMap((event) =>
    event.type === 'send'
      ? (fates.find((one) => 'message' in one && one.message === event.message) ?? [])
      : [],
  );
  const chosen = new Set([
    ...(isShort ? faults : []),
    ...[...needed, ...story.all('leads').slice(-1)].flatMap((event) => chainTo(story, event)),
    ...arrivals.map((event) => story.handlerOf(event)),
  ]);
  const first = handlers.findIndex((handler) => chosen.has(handler));
  const shown = handlers
    .slice(first)
    .filter(
      (one) => chosen.has(one) || one.some(({ type }) => type === 'crash' || type === 'start'),
    );
  const losses = [...relevantLosses(story, shown), ...shown.flat().filter(isClientLoss)];
  return {
    earlier: stateEvents(handlers.slice(0, first)),
    events: visibleEvents(shown, new Set(needed), new Set(losses)),
  };
}

/** Returns the handler of an event, and those that sent the last few messages that led to it. */
function chainTo(story: Story, event: ClusterEvent, length = CHAIN_MESSAGES_MAX): Handler[] {
  const trigger = length > 0 && story.triggerOf(event);
  return [story.handlerOf(event), ...(trigger ? chainTo(story, trigger, length - 1) : [])];
}

const isClientLoss = (event: ClusterEvent) =>
  event.type === 'lose' && event.message.kind !== 'peer';

/** Returns the first handlers, up to a number of messages, without repetitions except `needed`. */
function opening(
  handlers: readonly Handler[],
  messagesMax: number,
  needed: Handler | undefined,
): Handler[] {
  const counts = new Map<string, number>();
  const shown: Handler[] = [];
  let messages = 0;
  for (const handler of handlers) {
    if (messages >= messagesMax || shown.length >= ENDING_HANDLERS_MAX) break;
    const key = JSON.stringify(handler, (name, value) =>
      ['atMs', 'id', 'line', 'stack'].includes(name) ? undefined : value,
    );
    counts.set(key, (counts.get(key) ?? 0) + 1);
    if ((counts.get(key) as number) > REPEATS_MAX && handler !== needed) continue;
    shown.push(handler);
    if (handler[0]?.type === 'receive' || handler[0]?.type === 'lose') messages++;
  }
  return shown;
}

/**
 * Returns the lost messages that explain something: a response whose request is retried, and
 * anything lost between the servers of a pair.
 */
function relevantLosses(story: Story, handlers: readonly Handler[]): ClusterEvent[] {
  const losses = handlers.flat().filter((event) => event.type === 'lose');
  return losses.filter((event) => {
    const { kind, to, json } = event.message;
    const isLast = story.all('receive', { after: event }).length === 0;
    if (kind === 'peer') return story.servers <= 2 && !isLast;
    if (kind !== 'response') return false;
    const { seq } = JSON.parse(json);
    return story
      .all('send', { node: to, after: event })
      .some(({ message }) => JSON.parse(message.json).seq === seq);
  });
}

function visibleEvents(
  handlers: readonly Handler[],
  needed: ReadonlySet<ClusterEvent>,
  losses: ReadonlySet<ClusterEvent>,
): ClusterEvent[] {
  const messages = new Set<number>();
  for (const event of handlers.flat())
    if ('message' in event && (event.type === 'receive' || needed.has(event) || losses.has(event)))
      messages.add(event.message.id);
  const down = new Set<number>();
  return handlers.flatMap((handler) => {
    const events = handler.filter((event, index) => {
      if ('message' in event) return messages.has(event.message.id);
      const isSuperseded = event.type === 'save' && handler[index + 1]?.type === 'save';
      return (
        needed.has(event) ||
        (!isSuperseded && (index < HANDLER_EVENTS_MAX || event.type === 'crash'))
      );
    });
    const [cause] = events;
    const isRestart = cause?.type === 'start' && (down.has(cause.node) || cause.atMs > 0);
    for (const { type, node } of events) if (type === 'crash') down.add(node);
    const isIdle = events.length === 1 && (cause?.type === 'fire' || cause?.type === 'start');
    return isIdle && !isRestart && !needed.has(cause) ? [] : events;
  });
}

/** Returns the events that a server's displayed state depends on, without those superseded. */
function stateEvents(handlers: readonly Handler[]): ClusterEvent[] {
  const types = ['start', 'crash', 'save', 'leads', 'applied'];
  const latest = new Map<string, ClusterEvent>();
  for (const event of handlers.flat()) {
    const key = `${event.node} ${event.type}`;
    latest.delete(key);
    if (types.includes(event.type)) latest.set(key, event);
  }
  return [...latest.values()];
}
