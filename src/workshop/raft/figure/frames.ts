// The state of the servers after each event of a replay.

import { isFields, valueText } from '../judge/explain-text.ts';
import type { Replay } from '../judge/replay.ts';
import type { ClusterEvent } from '../sim/events.ts';

export interface ServerView {
  readonly id: number;
  readonly isUp: boolean;
  /** Set if the server has ever crashed, which makes its next start a restart. */
  readonly hasCrashed: boolean;
  /** The saved state as JSON. */
  readonly saved: string | undefined;
  /** The saved state before the latest save. */
  readonly savedBefore: string | undefined;
  /** The last term that the server won since it started. The judge does not see it step down. */
  readonly term: number | undefined;
  /** The last index that the server applied since it started. */
  readonly applied: number | undefined;
}

export type Servers = readonly ServerView[];

export function initialServers({ servers, earlier }: Replay): Servers {
  const fresh = Array.from({ length: servers }, (_, index) => ({
    id: index + 1,
    isUp: true,
    hasCrashed: false,
    saved: undefined,
    savedBefore: undefined,
    term: undefined,
    applied: undefined,
  }));
  return earlier.reduce<Servers>(serversAfter, fresh);
}

export function serversAfter(servers: Servers, event: ClusterEvent): Servers {
  return servers.map((server) => (server.id === event.node ? after(server, event) : server));
}

function after(server: ServerView, event: ClusterEvent): ServerView {
  switch (event.type) {
    case 'start':
      return { ...server, isUp: true, term: undefined, applied: undefined };
    case 'crash':
      return { ...server, isUp: false, hasCrashed: true };
    case 'save':
      return { ...server, saved: event.json, savedBefore: server.saved };
    case 'leads':
      return { ...server, term: event.term };
    case 'applied':
      return { ...server, applied: event.index };
    default:
      return server;
  }
}

/** Reports whether a server is up and has won the latest term that any server has won. */
export function isLeader(servers: Servers, { isUp, term }: ServerView): boolean {
  return isUp && term !== undefined && servers.every((other) => (other.term ?? term) <= term);
}

export interface SavedField {
  readonly text: string;
  /** Set if the latest save changed the field. */
  readonly isChanged: boolean;
}

/** Returns the top-level fields of a server's saved state. */
export function savedFields({ saved, savedBefore }: ServerView, itemsMax = 3): SavedField[] {
  if (saved === undefined) return [];
  const [now, before] = [JSON.parse(saved), JSON.parse(savedBefore ?? 'null')];
  if (!isFields(now)) return [{ text: valueText(now), isChanged: saved !== savedBefore }];
  return Object.entries(now).map(([name, value]) => ({
    text: `${name}: ${valueText(value, itemsMax)}`,
    isChanged: JSON.stringify(value) !== JSON.stringify(before?.[name]),
  }));
}
