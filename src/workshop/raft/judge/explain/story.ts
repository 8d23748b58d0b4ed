// The events of a run, with the queries that explanations need.
//
// The judge does not know the reader's formats, so an explanation may state only what these queries
// show: who sent what to whom, what was saved, whether some JSON contains a client's request, and
// the variables that were recognized.

import type { Program } from '../../../../tools/runner/harness.ts';
import type { Cluster } from '../../sim/cluster.ts';
import type { ClusterEvent, Message } from '../../sim/events.ts';
import type { Run } from '../../sim/moves.ts';
import type { Request } from '../../solutions/api.ts';
import { healthyRun } from '../state/healthy-run.ts';
import { StateHistory } from '../state/history.ts';
import type { State } from '../state/layout.ts';
import { type Detail, Recorder, type Recording, type Step } from '../state/recorder.ts';
import { traceMoves } from '../state/trace.ts';
import { isFields, jsonText, nodeName } from './text.ts';
import { skipWrappers } from './wrappers.ts';

export type EventOf<Type> = Extract<ClusterEvent, { type: Type }>;

/** The events of one move. The first is its cause, such as `receive` or `fire`. */
export type Handler = readonly ClusterEvent[];

export interface Note {
  readonly event: ClusterEvent;
  readonly message: string;
}

export interface Explanation {
  readonly message: string;
  readonly notes: readonly Note[];
  readonly divergence: ClusterEvent | undefined;
  /** Returns the line to mark, if it is not that of the divergence. It may repeat the run. */
  readonly findLine?: (() => number | undefined) | undefined;
  /** Events without a note that the replay must show. */
  readonly context?: readonly ClusterEvent[];
}

export interface Cause extends Explanation {
  /** Equal for two runs that fail for the same reason. */
  readonly kind: string;
}

/** Returns a cause that one event shows. */
export function causeAt(kind: string, event: ClusterEvent, message: string): Cause {
  return { kind, message, notes: [{ event, message }], divergence: event };
}

/** The situation at the end of a handler. */
interface Aftermath {
  /** The time on each server's clock. */
  readonly clocks: readonly number[];
  /** Whether the handler set a timer, and the number of its node's pending timers. */
  readonly timers: { readonly isSet: boolean; readonly count: number };
}

/** Restricts a query to one node, or to the events strictly between two others. */
interface Scope {
  readonly node?: number;
  readonly after?: ClusterEvent | undefined;
  readonly before?: ClusterEvent | undefined;
}

export class Story {
  readonly servers: number;
  /** One handler for each move. It is empty if the move was impossible. */
  readonly handlers: readonly Handler[];
  readonly events: readonly ClusterEvent[];
  readonly states: StateHistory;
  /** The servers whose code read the clock. */
  readonly clockReaders: readonly number[];
  /** Whether the program calls `node.applied`, in this run or in one without faults. */
  readonly reportsApplied: boolean;
  /** The cluster at the end of the run. */
  readonly cluster: Cluster;
  readonly #run: Run;
  readonly #aftermaths = new Map<Handler, Aftermath>();
  readonly #places = new Map<ClusterEvent, { index: number; handler: Handler }>();
  readonly #sends = new Map<number, EventOf<'send'>>();
  readonly #receipts = new Map<number, EventOf<'receive'>>();

  /** Repeats a run. Its events have no lines until `findLines` is called. */
  constructor(program: Program, run: Run) {
    const recorder = new Recorder(program, run.options);
    this.#run = run;
    this.cluster = recorder.cluster;
    const { servers } = this.cluster;
    const recordings = run.moves.map((move) => this.#add(recorder.apply(move, 'state')));
    this.servers = servers.length;
    this.handlers = recordings.map(({ events }) => events);
    this.events = this.handlers.flat();
    this.clockReaders = servers.filter((one) => one.hasReadClock).map(({ id }) => id);
    const healthy = this.#healthyRun('state');
    this.states = new StateHistory(this.servers, recordings, healthy);
    this.reportsApplied = [...healthy, ...recordings].some(({ events }) =>
      events.some((event) => event.type === 'applied' && event.request),
    );
  }

  #add(recording: Recording): Recording {
    const { events: handler, setsTimer = false } = recording;
    this.#aftermaths.set(handler, {
      clocks: this.cluster.servers.map(({ clockMs }) => clockMs),
      timers: { isSet: setsTimer, count: this.cluster.host(handler[0]?.node ?? 1).timers.size },
    });
    for (const event of handler) {
      this.#places.set(event, { index: this.#places.size, handler });
      if (event.type === 'send') this.#sends.set(event.message.id, event);
      if (event.type === 'receive' && !this.#receipts.has(event.message.id))
        this.#receipts.set(event.message.id, event);
    }
    return recording;
  }

  #healthyRun(detail: Detail): Recording[] {
    // An error would probably occur again, and an infinite loop is slow to detect.
    if (this.all('error').length > 0) return [];
    return healthyRun(this.cluster.program, this.#run.options, this.all('call').length > 0, detail);
  }

  #trace(events: readonly ClusterEvent[], detail: Detail): Map<number, Recording> {
    const moves = new Set(events.map((event) => this.handlers.indexOf(this.handlerOf(event))));
    return traceMoves(this.cluster.program, this.#run, moves, detail);
  }

  /** Adds the reader's lines to the handlers of some events. */
  findLines(events: readonly ClusterEvent[]): void {
    for (const [move, traced] of this.#trace(events, 'lines'))
      for (const [index, { line, stack }] of traced.events.entries())
        Object.assign(this.handlers[move]?.[index] ?? {}, { line, stack });
    skipWrappers(
      this.events,
      this.#healthyRun('lines').flatMap((one) => one.events),
    );
  }

  /** Steps through the handler of an event. This repeats the run. */
  stepsOf(event: ClusterEvent): (Step & { readonly state: State })[] {
    const [recording] = this.#trace([event], 'steps').values();
    return (recording?.steps ?? []).map((step) => ({
      ...step,
      state: step.capture ? this.states.read(step.capture) : {},
    }));
  }

  timersAfter(event: ClusterEvent): Aftermath['timers'] {
    return (this.#aftermaths.get(this.handlerOf(event)) as Aftermath).timers;
  }

  /** Finds the events of another execution of the same run. */
  ownEvents(events: readonly ClusterEvent[]): ClusterEvent[] {
    const textOf = (event: ClusterEvent): string =>
      JSON.stringify({ ...event, line: undefined, stack: undefined });
    return events.flatMap(
      (event) =>
        this.events.findLast((own) => own.atMs === event.atMs && textOf(own) === textOf(event)) ??
        [],
    );
  }

  indexOf(event: ClusterEvent): number {
    return this.#places.get(event)?.index ?? -1;
  }

  /** Orders events for `sort`. */
  readonly compare = (a: ClusterEvent, b: ClusterEvent): number =>
    this.indexOf(a) - this.indexOf(b);

  handlerOf(event: ClusterEvent): Handler {
    return this.#places.get(event)?.handler ?? [];
  }

  /** Returns the time that passed on a server's clock between two events. */
  elapsedMs(server: number, from: ClusterEvent, to: ClusterEvent): number {
    const at = (event: ClusterEvent) =>
      this.#aftermaths.get(this.handlerOf(event))?.clocks[server - 1] ?? 0;
    return Math.round(at(to) - at(from));
  }

  /** Returns the state that a server was about to save when it crashed later in a send's handler. */
  unsavedAfter(send: ClusterEvent): string | undefined {
    const crash = this.handlerOf(send).find((event) => event.type === 'crash');
    const saved = crash && this.all('save', { node: send.node, before: crash }).at(-1)?.json;
    return crash?.unsaved === saved ? undefined : crash?.unsaved;
  }

  sendOf({ id }: Message): EventOf<'send'> | undefined {
    return this.#sends.get(id);
  }

  all<Type extends ClusterEvent['type']>(type: Type, scope: Scope = {}): EventOf<Type>[] {
    const { node, after, before } = scope;
    return this.events
      .slice(after ? this.indexOf(after) + 1 : 0, before && this.indexOf(before))
      .filter(
        (event): event is EventOf<Type> =>
          event.type === type && (node === undefined || event.node === node),
      );
  }

  /** Returns the messages from other servers that were received in a scope. */
  heard(scope: Scope): EventOf<'receive'>[] {
    return this.all('receive', scope).filter(({ message }) => message.kind === 'peer');
  }

  /** Returns the first arrival of a message, if it was delivered. */
  receiptOf({ message }: EventOf<'send'>): EventOf<'receive'> | undefined {
    return this.#receipts.get(message.id);
  }

  /** Reports whether a later message from the same server had already arrived. */
  isLate(receipt: EventOf<'receive'>): boolean {
    const { id, from, to } = receipt.message;
    return this.heard({ node: to, before: receipt }).some(
      ({ message }) => message.from === from && message.id > id,
    );
  }

  /** Returns the messages to other servers in the handler of an event. */
  peerSendsIn(event: ClusterEvent): EventOf<'send'>[] {
    return this.handlerOf(event)
      .filter((one) => one.type === 'send')
      .filter(({ message }) => message.kind === 'peer');
  }

  /** Returns the send of the message that an event's handler was handling. */
  triggerOf(event: ClusterEvent): EventOf<'send'> | undefined {
    const [cause] = this.handlerOf(event);
    return cause?.type === 'receive' ? this.sendOf(cause.message) : undefined;
  }

  /** Returns the election that was won in the handler of an event. */
  wonIn(event: ClusterEvent): EventOf<'leads'> | undefined {
    return this.handlerOf(event).find((one) => one.type === 'leads');
  }

  /** Reports whether a server refused a request as soon as it arrived. */
  isRefused(arrival: EventOf<'receive'>): boolean {
    return (
      arrival.message.kind === 'request' &&
      this.handlerOf(arrival).some((one) => one.type === 'send' && one.message.kind === 'refusal')
    );
  }

  isMajority(count: number): boolean {
    return 2 * count > this.servers;
  }

  /** Returns notes on the first crash and restart in a scope. */
  restartNotes(scope: Scope): Note[] {
    const [crash] = this.all('crash', scope);
    const [start] = crash ? this.all('start', { ...scope, node: crash.node, after: crash }) : [];
    if (!crash || !start) return [];
    const name = nodeName(crash.node);
    // The call to node.save chooses what is saved, even if it is inside a wrapper.
    const line = this.all('save', { node: crash.node, before: start }).at(-1)?.stack?.[0];
    const where = line === undefined ? '' : ` (line ${line})`;
    const kept = start.json
      ? `Its saved state is ${jsonText(start.json)}${where}.`
      : 'It had saved nothing.';
    const restart = { event: start, message: `${name} restarts and loses its variables. ${kept}` };
    if (crash.unsaved === undefined || !this.handlerOf(crash).some(({ type }) => type === 'send'))
      return [restart];
    const message = `${name} crashes after sending, but before it saves ${jsonText(crash.unsaved)}.`;
    return [{ event: crash, message }, restart];
  }
}

/** Reports whether JSON contains a request's client and number, in an object or a tuple. */
export function contains(json: string | undefined, { client, seq }: Request): boolean {
  let isFound = false;
  JSON.parse(json ?? 'null', (_, value) => {
    if (isFields(value)) isFound ||= value.client === client && value.seq === seq;
    if (Array.isArray(value))
      isFound ||= value.some((item, index) => item === client && value[index + 1] === seq);
    return value;
  });
  return isFound;
}
