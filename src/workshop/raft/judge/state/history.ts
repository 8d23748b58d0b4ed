// The recognized state of each server throughout a run.

import type { ClusterEvent } from '../../sim/events.ts';
import { isSameRequest } from '../explain/text.ts';
import type { Replay } from '../replay.ts';
import type { Capture } from './capture.ts';
import { type LogEntry, type State, stateReader } from './layout.ts';
import type { Recording } from './recorder.ts';

/** The effect of one handler on the state of its server. */
export interface Change {
  /** The handler's first event. */
  readonly cause: ClusterEvent;
  readonly before: State;
  readonly after: State;
}

export class StateHistory {
  readonly changes: Change[] = [];
  readonly read: (capture: Capture) => State;
  /** The state of every server when an event has happened. */
  readonly #states = new Map<ClusterEvent, readonly State[]>();

  /** The recordings of a healthy run help to recognize the variables. */
  constructor(servers: number, recordings: readonly Recording[], healthy: readonly Recording[]) {
    this.read = stateReader([...healthy, ...recordings]);
    let states = new Array<State>(servers).fill({});
    for (const { events, capture } of recordings) {
      const [cause] = events;
      const after = capture && this.read(capture);
      if (cause && after) {
        this.changes.push({ cause, before: states[cause.node - 1] ?? {}, after });
        states = states.with(cause.node - 1, after);
      }
      for (const event of events) this.#states.set(event, states);
    }
  }

  /** Returns a server's state at the end of an event's handler, or its last state if it is down. */
  at(event: ClusterEvent, node = event.node): State {
    return this.#states.get(event)?.[node - 1] ?? {};
  }

  /** Returns the first events of the handlers that added an entry to a log. */
  arrivalsOf(entry: LogEntry): ClusterEvent[] {
    return this.changes
      .filter(({ before, after }) => holds(after, entry) && !holds(before, entry))
      .map(({ cause }) => cause);
  }

  /** Returns the changes among the events that a replay shows, which follow `previous`. */
  shownAt(events: readonly ClusterEvent[], previous: ClusterEvent | undefined): ShownState[] {
    const shown: ShownState[] = [];
    const latest = new Map<number, string>();
    for (const [index, event] of [previous, ...events].entries())
      for (const [server, full] of (event && this.#states.get(event)?.entries()) ?? []) {
        const { matchIndex: _, ...state } = full;
        const json = JSON.stringify(state);
        if (json !== (latest.get(server) ?? '{}'))
          shown.push({ event: index - 1, node: server + 1, state });
        latest.set(server, json);
      }
    return shown;
  }
}

type ShownState = NonNullable<Replay['states']>[number];

export function entryAt({ log = [] }: State, index: number): LogEntry | undefined {
  return log[index - (log[0]?.index ?? 0)];
}

/** Compares the index and the term too, because a retry can put a request in the log again. */
export function holds(state: State, entry: LogEntry | undefined): boolean {
  const own = entry && entryAt(state, entry.index);
  if (!own || own.term !== entry.term) return false;
  return own.request === entry.request || isSameRequest(own.request, entry.request);
}
