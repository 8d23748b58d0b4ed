// Follows the events of a live run, and builds its views and samples on demand.
//
// The reader's servers are black boxes. A server counts as a leader from its call of `node.leads`
// until it crashes or saves a later term. If its saved state has no recognizable term, it counts
// until another server wins a later term.

import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import type { Sample } from '../../../../systems/database/meter.ts';
import { shortened } from '../../../../tools/runner/harness.ts';
import { callText, nodeName, resultText } from '../../judge/explain/text.ts';
import { type ClusterEvent, isClient, type Message } from '../../sim/events.ts';
import type { Scheduler } from '../../sim/scheduler.ts';
import { cargoOf } from './cargo.ts';
import type { ClientView, ClusterView, FlightView, ServerView } from './cluster-view.ts';
import { type SavedSummary, summaryOf } from './saved-state.ts';
import { CLIENTS, type Link } from './setup.ts';

const ENTRIES_KEPT = 3;
const OUTPUT_LINES_KEPT = 30;
/** The page draws fewer messages than this. */
const MESSAGES_MAX = 60;
/** Shorter timers are ticks or heartbeats, and would only flicker. */
const TIMER_MS_MIN = 101;

/** The observations of one server since its latest start. */
interface ServerRecord {
  ledTerm?: number;
  /** Set once another server has won a later term. */
  isDeposed?: boolean;
  applied: ServerView['applied'];
  readonly timerSetMs: Map<string, number>;
  /** Cached, because it requires parsing the whole log. */
  summary?: SavedSummary | undefined;
}

export class Observer {
  readonly #scheduler: Scheduler;
  readonly #servers = new Map<number, ServerRecord>();
  readonly #clients = new Map<number, ClientView & { readonly calledMs: number }>();
  readonly #flights = new Map<Message, { readonly sentMs: number; readonly arrivesMs: number }>();
  #output: readonly string[] = [];
  #callCount = 0;
  /** The latencies of the calls that have returned since the last sample. */
  #latenciesMs: number[] = [];
  #view: ClusterView | undefined;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
    scheduler.ondepart = (message, arrivesMs) =>
      this.#flights.set(message, { sentMs: scheduler.nowMs, arrivesMs });
  }

  /** Returns the same object until the cluster changes. */
  get view(): ClusterView {
    this.#view ??= this.#build();
    return this.#view;
  }

  /** Reports a change that has no event, such as a cut link. */
  invalidate(): void {
    this.#view = undefined;
  }

  observe(event: ClusterEvent): void {
    this.invalidate();
    if (event.type === 'receive' || event.type === 'lose') this.#flights.delete(event.message);
    else if (event.type === 'log') {
      const line = `${(event.atMs / 1_000).toFixed(3)} ${nodeName(event.node)}: ${shortened(event.text)}`;
      this.#output = [...this.#output.slice(1 - OUTPUT_LINES_KEPT), line];
    } else if (isClient(event.node)) this.#observeClient(event);
    else this.#observeServer(event);
  }

  /** Returns the sample that ends now, and starts the next one. */
  takeSample(): Sample {
    const latenciesMs = this.#latenciesMs.splice(0);
    const committed = latenciesMs.length;
    const sumTicks = latenciesMs.reduce((sum, ms) => sum + ms * TICKS_PER_MS, 0);
    const latencyTicks = committed === 0 ? undefined : sumTicks / committed;
    return { atTicks: this.#scheduler.nowMs * TICKS_PER_MS, committed, aborted: 0, latencyTicks };
  }

  #observeServer(event: ClusterEvent): void {
    if (event.type === 'start' || event.type === 'crash') this.#servers.delete(event.node);
    const record = this.#recordOf(event.node);
    if (event.type === 'save') record.summary = undefined;
    else if (event.type === 'timer') record.timerSetMs.set(event.name, event.atMs);
    else if (event.type === 'fire') record.timerSetMs.delete(event.name);
    else if (event.type === 'leads') {
      record.ledTerm = event.term;
      record.isDeposed = false;
      for (const other of this.#servers.values())
        other.isDeposed ||= (other.ledTerm ?? event.term) < event.term;
    } else if (event.type === 'applied') {
      const text = event.request?.call ? callText(event.request.call) : 'empty';
      record.applied = [...record.applied.slice(1 - ENTRIES_KEPT), { index: event.index, text }];
    }
  }

  #observeClient(event: ClusterEvent): void {
    const { node: id, atMs } = event;
    if (event.type === 'call') {
      const call = callText(event.call);
      this.#clients.set(id, { ...idleClient(id), call, calledMs: atMs });
    }
    const client = this.#clients.get(id);
    if (client === undefined) return;
    if (event.type === 'send')
      this.#clients.set(id, { ...client, server: event.message.to, attempts: client.attempts + 1 });
    else if (event.type === 'return') {
      this.#clients.set(id, { ...client, result: resultText(event.result) });
      this.#callCount++;
      this.#latenciesMs.push(atMs - client.calledMs);
    }
  }

  #recordOf(id: number): ServerRecord {
    const record = this.#servers.get(id) ?? { applied: [], timerSetMs: new Map() };
    this.#servers.set(id, record);
    return record;
  }

  #build(): ClusterView {
    const { ids, links } = this.#scheduler;
    const servers = ids.map((id) => this.#serverView(id));
    const leaders = servers.filter(({ isLeader }) => isLeader);
    const leaderIds = leaders.sort((a, b) => (b.term ?? 0) - (a.term ?? 0)).map(({ id }) => id);
    const nodes = [...ids, ...CLIENTS];
    return {
      servers,
      clients: CLIENTS.map((id) => this.#clients.get(id) ?? idleClient(id)),
      messages: this.#flightViews(leaderIds),
      severed: nodes.flatMap((a) =>
        nodes.filter((b) => links.isCut(a, b)).map((b): Link => [a, b]),
      ),
      leader: leaderIds[0],
      callCount: this.#callCount,
      output: this.#output,
    };
  }

  #serverView(id: number): ServerView {
    const { isUp, saved, timers } = this.#scheduler.cluster.server(id);
    const record = this.#recordOf(id);
    if (saved !== undefined) record.summary ??= summaryOf(saved);
    const { ledTerm, isDeposed, summary, applied, timerSetMs } = record;
    const isLeader =
      ledTerm !== undefined && (summary?.term === undefined ? !isDeposed : summary.term <= ledTerm);
    const [timer] = [...timers]
      .map(([name, dueMs]) => ({ setMs: timerSetMs.get(name) ?? dueMs, dueMs }))
      .filter(({ setMs, dueMs }) => dueMs - setMs >= TIMER_MS_MIN)
      .sort((a, b) => b.dueMs - a.dueMs);
    const term = isLeader ? ledTerm : summary?.term;
    return { id, isUp, isLeader, term, applied, saved: summary?.text, timer };
  }

  #flightViews(leaders: readonly number[]): FlightView[] {
    return [...this.#flights].slice(0, MESSAGES_MAX).map(([message, { sentMs, arrivesMs }]) => {
      const { from, to } = message;
      const sentAtTicks = sentMs * TICKS_PER_MS;
      const isBlocked = this.#scheduler.links.isCut(from, to);
      return {
        ...cargoOf(message, leaders),
        from,
        to,
        sentAtTicks,
        arrivesAtTicks: arrivesMs * TICKS_PER_MS,
        fate: 'flying',
        reason: isBlocked ? 'severed' : undefined,
        endedAtTicks: isBlocked ? sentAtTicks : undefined,
      };
    });
  }
}

function idleClient(id: number): ClientView {
  return { id, call: '', result: undefined, server: 1, attempts: 0 };
}
