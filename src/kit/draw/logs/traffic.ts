// The network of LogMap.svelte. Each link is an arc to the left of the servers, which bulges more the
// further apart its ends are. Positions are percentages of the network's box.
//
//       ╭── client
//     ╭─┴┬─ A
//     │  ╰─ B
//     ╰──── C

import { type ClusterState, leadersOf, nodeOf } from '../../worlds/projections/cluster.ts';
import { appendOf, type MessageView } from '../../worlds/projections/cluster-network.ts';
import { shortLabel } from '../../worlds/raft/view.ts';
import { ms } from '../../worlds/time.ts';
import { isClient } from '../nodes.ts';
import { progressOf, type Spot } from '../raft-layout.ts';
import type { Link } from '../raft-view.ts';
import { type Contents, contentsOf, contentsOfRequest, mainEntry } from './layout.ts';

/** The height of the client and the column headings, in rows. */
export const HEAD_ROWS = 1.15;
const CLIENT_MIDDLE_ROWS = 0.38;
/** The bulge of the narrowest and the widest arc. */
const BULGE_MIN = 30;
const BULGE_MAX = 82;
/** The part of an arc at each end that a message skips, so that a broadcast starts spread out. */
const MARGIN = 0.14;
/** The time for which a cross marks a lost message. */
const CROSS_TICKS = ms(20);

export interface Parcel {
  readonly message: MessageView;
  /** A message without contents is drawn as a dot. */
  readonly contents: Contents;
  /** The number of entries besides the one that is drawn. */
  readonly moreCount: number;
  readonly isRefusal: boolean;
  /** A message on a cut link is dropped as it is sent, but drawn on its way to the cut. */
  readonly lostAtTicks: number;
}

function arcOf(link: Link, servers: number): { fromY: number; toY: number; bulge: number } {
  const [from, to] = link.map((id) => (isClient(id) ? 0 : id)) as [number, number];
  const yOf = (row: number): number =>
    (100 * (row === 0 ? CLIENT_MIDDLE_ROWS : HEAD_ROWS + row - 0.5)) / (HEAD_ROWS + servers);
  const share = (Math.abs(to - from) - 1) / Math.max(servers - 1, 1);
  return { fromY: yOf(from), toY: yOf(to), bulge: BULGE_MIN + share * (BULGE_MAX - BULGE_MIN) };
}

export function pathOf(link: Link, servers: number): string {
  const { fromY, toY, bulge } = arcOf(link, servers);
  return `M100 ${fromY}A${bulge} ${Math.abs(toY - fromY) / 2} 0 0 ${fromY < toY ? 0 : 1} 100 ${toY}`;
}

/** Returns the position of a message. Without a time, it is the middle of the link. */
export function spotOf({ message, lostAtTicks }: Parcel, servers: number, nowTicks?: number): Spot {
  const { fromY, toY, bulge } = arcOf([message.from, message.to], servers);
  const progress =
    nowTicks === undefined
      ? 0.5
      : progressOf(message.sentAtTicks, message.arrivesAtTicks, Math.min(nowTicks, lostAtTicks));
  const part = MARGIN + (1 - 2 * MARGIN) * progress;
  return [100 - 2 * bulge * Math.sqrt(part * (1 - part)), fromY + (toY - fromY) * part];
}

/** Returns the messages in flight, and those that have just been lost. */
export function parcelsOf(state: ClusterState): Parcel[] {
  return state.network.messages.flatMap((message) => {
    const { fate, sentAtTicks, arrivesAtTicks, endedAtTicks = Infinity, isReply, note } = message;
    const isBlocked = endedAtTicks === sentAtTicks && message.reason !== 'dropped by hand';
    const lostAtTicks = isBlocked ? (sentAtTicks + arrivesAtTicks) / 2 : endedAtTicks;
    if (fate === 'delivered' || state.nowTicks > lostAtTicks + CROSS_TICKS) return [];
    // A staged story cuts the client's links only to steer its request.
    if (isBlocked && message.request) return [];
    const isRefusal = isReply && /^term \d+, no|^\d+: refused/.test(note);
    return { message, isRefusal, lostAtTicks, ...cargoOf(state, message, isRefusal) };
  });
}

function cargoOf(
  state: ClusterState,
  message: MessageView,
  isRefusal: boolean,
): Pick<Parcel, 'contents' | 'moreCount'> {
  const { name, note, from, request } = message;
  if (request) return { contents: contentsOfRequest(request), moreCount: 0 };
  if (isRefusal || name === 'reply') return { contents: isRefusal ? 'no' : 'OK', moreCount: 0 };
  if (name !== 'append') return { contents: shortLabel(message, state), moreCount: 0 };
  const { term, first, last } = appendOf(note);
  // A deposed sender may have replaced the entries since, with those of a later term.
  const { entries = [] } = nodeOf(state, from)?.log ?? {};
  const entry = mainEntry(
    entries.filter((one) => first <= one.index && one.index <= last && one.term <= term),
  );
  return { contents: entry ? contentsOf(state, entry) : 'entry', moreCount: last - first };
}

/** Returns the link of the latest request, unless its client is searching for the leader. */
export function clientLink({ operations, network }: ClusterState): Link | undefined {
  const { client = 0, attempts = [] } = operations.at(-1) ?? {};
  const [first, second] = attempts;
  const isCut = network.severed.some(([from, to]) => from === client && to === first?.to);
  return first && !second && !isCut ? [client, first.to] : undefined;
}

/** Returns the links that are drawn: the client's, each leader's, and any other that is in use. */
export function linksOf(state: ClusterState, parcels: readonly Parcel[]): Link[] {
  const pairs = [
    ...[clientLink(state)].filter((link) => link !== undefined),
    ...leadersOf(state).flatMap(({ id, peers }) => peers.map(({ peer }) => [id, peer])),
    ...parcels.map(({ message }) => [message.from, message.to]),
  ];
  const links = pairs
    .filter((ends) => ends.every((id) => isClient(id) || nodeOf(state, id)))
    .map((ends): Link => [Math.min(...ends), Math.max(...ends)]);
  return [...new Map(links.map((link) => [link.join(), link])).values()];
}
