// Finds the sentence for an event. Every event type of the engine is described once, in this
// directory. A figure describes only the event types that it defines itself (`Scenario.events`).

import type { Recorded, WorldEvent } from '../engine.ts';
import { type Caption, type CaptionSource, captionOf } from '../text/caption.ts';
import { letterOf } from '../text/nodes.ts';
import { DATABASE_EVENTS, SQL_CLIENT_EVENTS } from './database.ts';
import type { Descriptions, EventContext } from './description.ts';
import { FILE_EVENTS } from './files.ts';
import { RAFT_EVENTS, REPLICA_EVENTS } from './raft.ts';
import { SIMULATOR_EVENTS } from './simulator.ts';
import { STORE_EVENTS, TABLE_EVENTS } from './store.ts';
import { B_TREE_EVENTS, HASH_EVENTS } from './structures.ts';
import { TWO_PHASE_EVENTS } from './two-phase.ts';

/** The type annotation makes a new engine event without a description a compile error. */
const ENGINE_EVENTS: Descriptions<WorldEvent> = {
  ...FILE_EVENTS,
  ...HASH_EVENTS,
  ...B_TREE_EVENTS,
  ...STORE_EVENTS,
  ...TABLE_EVENTS,
  ...SIMULATOR_EVENTS,
  ...RAFT_EVENTS,
  ...REPLICA_EVENTS,
  ...TWO_PHASE_EVENTS,
  ...DATABASE_EVENTS,
  ...SQL_CLIENT_EVENTS,
};

type AnyEntry = Recorded<{ readonly type: string }>;
type AnyDescriptions = Readonly<
  Partial<Record<string, (event: unknown, context: EventContext) => CaptionSource>>
>;

/** The members of a scenario that affect the sentence for an event. */
export interface Describer<Entry> {
  readonly events?: object;
  nodeName?(node: number): string;
  systemOf?(entry: Entry): string | undefined;
}

/**
 * Returns the sentence for `entry`, which is one of `entries`.
 * @throws if the event's type has no description
 */
export function describeEvent<Entry extends AnyEntry>(
  entry: Entry,
  entries: readonly Entry[],
  { events, nodeName = letterOf, systemOf }: Describer<Entry> = {},
  stateAfter?: () => unknown,
): Caption {
  const { event, node, timeTicks, index } = entry;
  const description =
    (events as AnyDescriptions | undefined)?.[event.type] ??
    (ENGINE_EVENTS as AnyDescriptions)[event.type];
  if (!description) throw new Error(`The event type ${event.type} has no description in “events”.`);
  const context: EventContext = {
    node,
    who: nodeName(node),
    nodeName,
    timeTicks,
    get state() {
      return stateAfter?.();
    },
    findEarlier: (type, matches) =>
      entries.findLast(
        (other) =>
          other.index < index &&
          other.event.type === type &&
          matches(other.event as never, other.node) &&
          systemOf?.(other) === systemOf?.(entry),
      )?.event as never,
  };
  return captionOf(description(event, context));
}
