// The network of LogMap.svelte. Each link is an arc to the left of the servers, which bulges more the
// further apart its ends are. Positions are percentages of the network's box.
//
//       ╭── client
//     ╭─┴┬─ A
//     │  ╰─ B
//     ╰──── C

import { isClient } from '../../../../kit/text/nodes.ts';
import { ms } from '../../../../kit/text/time.ts';
import { type Contents, contentsOf, contentsOfRequest, mainEntry } from '../../entries.ts';
import type { LogEntry } from '../../projection/log.ts';
import { appendOf, type MessageView } from '../../projection/network.ts';
import { leadersOf, nodeOf, type RaftState } from '../../projection/state.ts';
import { progressOf, type Spot } from '../raft-layout.ts';
import type { Link } from '../raft-view.ts';
import { shortLabel } from '../view.ts';
import { rowsBySide, type Stretch } from './layout.ts';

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
  readonly entry?: LogEntry | undefined;
  /** The number of entries besides the one that is drawn. */
  readonly moreCount: number;
  readonly isRefusal: boolean;
  /** A message on a cut link is dropped as it is sent, but drawn on its way to the cut. */
  readonly lostAtTicks: number;
  /** The fraction of the link after which a partition stops the message. */
  readonly barrier: number | undefined;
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

/** Returns where a link leaves its sender's cut-off rows, or else enters its receiver's. */
function barrierOf({ from, to }: MessageView, rows: readonly Stretch[]): number | undefined {
  const [own, other] = [from, to].map((id) => rows.find(({ last }) => id - 1 <= last));
  if (!own || !other || own.value === other.value) return undefined;
  const [upper, lower] = from < to ? [own, other] : [other, own];
  const cutOff = own.value > 0 ? own : other;
  const edge = cutOff === upper ? upper.last + 1 : lower.first;
  return (edge - (from - 0.5)) / (to - from);
}

/** Returns the fraction of its link that a message has covered. */
export function partOf(parcel: Parcel, nowTicks?: number, margin = MARGIN): number {
  const { message, lostAtTicks, barrier } = parcel;
  const { sentAtTicks, arrivesAtTicks } = message;
  if (nowTicks === undefined) return barrier ?? 0.5;
  if (barrier)
    return barrier * progressOf(sentAtTicks, Math.min(arrivesAtTicks, lostAtTicks), nowTicks);
  const progress = progressOf(sentAtTicks, arrivesAtTicks, Math.min(nowTicks, lostAtTicks));
  return margin + (1 - 2 * margin) * progress;
}

/** Returns the position of a message. Without a time, it is the barrier or the link's middle. */
export function spotOf(parcel: Parcel, servers: number, nowTicks?: number): Spot {
  const { fromY, toY, bulge } = arcOf([parcel.message.from, parcel.message.to], servers);
  const part = partOf(parcel, nowTicks);
  return [100 - 2 * bulge * Math.sqrt(part * (1 - part)), fromY + (toY - fromY) * part];
}

/** Returns the messages in flight, and those that have just been lost. */
export function parcelsOf(state: RaftState): Parcel[] {
  const rows = rowsBySide(state);
  return state.network.messages.flatMap((message) => {
    const { fate, sentAtTicks, arrivesAtTicks, endedAtTicks = Infinity, isReply, note } = message;
    const isBlocked = endedAtTicks === sentAtTicks && message.reason !== 'dropped by hand';
    const lostAtTicks = isBlocked ? (sentAtTicks + arrivesAtTicks) / 2 : endedAtTicks;
    if (fate === 'delivered' || state.nowTicks > lostAtTicks + CROSS_TICKS) return [];
    // A staged story cuts the client's links only to steer its request.
    if (isBlocked && message.request) return [];
    const isRefusal = isReply && /^term \d+, no|^\d+: refused/.test(note);
    const barrier = barrierOf(message, rows);
    return { message, isRefusal, lostAtTicks, barrier, ...cargoOf(state, message, isRefusal) };
  });
}

function cargoOf(
  state: RaftState,
  message: MessageView,
  isRefusal: boolean,
): Pick<Parcel, 'contents' | 'entry' | 'moreCount'> {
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
  return { contents: entry ? contentsOf(state, entry) : 'entry', entry, moreCount: last - first };
}

/** Returns the link of the latest request, unless its client is searching for the leader. */
export function clientLink({ operations, network }: RaftState): Link | undefined {
  const { client = 0, attempts = [] } = operations.at(-1) ?? {};
  const [first, second] = attempts;
  const isCut = network.severed.some(([from, to]) => from === client && to === first?.to);
  return first && !second && !isCut ? [client, first.to] : undefined;
}

/** Reports whether the latest request is pending on a server that has crashed or been deposed. */
export function isUnanswered(state: RaftState): boolean {
  const link = clientLink(state);
  const { outcome, invokedAtTicks } = state.operations.at(-1) ?? {};
  if (!link || outcome !== 'open' || invokedAtTicks === state.nowTicks) return false;
  const last = state.network.messages.findLast(({ from, to }) => [from, to].includes(link[0]));
  const isInFlight = last && (last.endedAtTicks ?? Infinity) >= state.nowTicks;
  return !isInFlight && !leadersOf(state).some(({ id }) => id === link[1]);
}

/** Returns the links that are drawn: the client's, each leader's, and any other that is in use. */
export function linksOf(state: RaftState, parcels: readonly Parcel[]): Link[] {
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
