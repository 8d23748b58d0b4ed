// Lays out a replay as a sequence diagram, with a lane for each node and time running downward.
//
//        S1          S2          S3
//     [timer]        |           |       a chip: what a node does, on its lane
//        |--Vote---->|           |       a message, in the row where it arrives
//        |:       [saves]        |       a message that is still in flight
//        |:--Vote--------------->|
//
// A shrunk run has no meaningful times, so the rows show only the order of events.

import { type ClusterEvent, isClient, type Message } from '../sim/events.ts';
import { chipOf } from './event-text.ts';
import { initialServers, serversAfter } from './frames.ts';
import type { Recording } from './recording.ts';

interface ChipRow {
  readonly kind: 'chip';
  readonly event: number;
  readonly node: number;
  readonly type: ClusterEvent['type'];
  readonly text: string;
}

export interface MessageRow {
  readonly kind: 'message';
  readonly event: number;
  readonly message: Message;
  /** The event that sent the message, and the number of rows before it. */
  readonly sent: { readonly event: number; readonly rows: number };
  readonly remark: 'lost' | 'duplicate' | 'delayed' | undefined;
}

interface TextRow {
  readonly kind: 'note' | 'verdict';
  readonly event: number;
  readonly message: string;
  readonly isDivergence?: boolean;
}

/** `event` is the index of the event at which the row appears. */
export type Row = MessageRow | ChipRow | TextRow;

/** Returns the IDs of the servers and of the clients that take part. */
export function lanesOf({ servers, events }: Recording): number[] {
  const nodes = events.flatMap((event) =>
    'message' in event ? [event.message.from, event.message.to] : [event.node],
  );
  const clients = [...new Set(nodes.filter(isClient))].sort((a, b) => a - b);
  return [...clients, ...Array.from({ length: servers }, (_, index) => index + 1)];
}

export function rowsOf(replay: Recording): Row[] {
  const rows: Row[] = [];
  const sends = new Map<number, MessageRow['sent']>();
  const notes = new Map(replay.notes.map(({ event, message }) => [event, message]));
  /** The note on a send, which waits for its message if that arrives next. */
  let waiting: TextRow | undefined;
  let servers = initialServers(replay);
  for (const [index, event] of replay.events.entries()) {
    servers = serversAfter(servers, event);
    if (event.type === 'send') sends.set(event.message.id, { event: index, rows: rows.length });
    else if (event.type === 'receive' || event.type === 'lose') {
      const { message } = event;
      const sent = sends.get(message.id) ?? { event: index, rows: rows.length };
      const remark = event.type === 'lose' ? 'lost' : remarkOn(message, rows);
      const appears = sent.rows === rows.length ? sent.event : index;
      rows.push({ kind: 'message', event: index, message, sent, remark });
      if (waiting) rows.push({ ...waiting, event: appears });
      waiting = undefined;
    } else {
      const time = index >= (replay.timedFrom ?? Number.POSITIVE_INFINITY) && event.type === 'fire';
      const text = `${chipOf(event, servers)}${time ? ` at ${Math.round(event.atMs)} ms` : ''}`;
      rows.push({ kind: 'chip', event: index, node: event.node, type: event.type, text });
    }
    const message = notes.get(index);
    if (!message) continue;
    const note: TextRow = {
      kind: 'note',
      event: index,
      message,
      isDivergence: index === replay.divergence,
    };
    if (arrivesNext(replay.events.slice(index))) waiting = note;
    else rows.push(note);
  }
  return [...rows, { kind: 'verdict', event: replay.events.length, message: replay.message }];
}

/** Reports whether the first event is a send whose message arrives as soon as its handler ends. */
function arrivesNext([send, ...later]: readonly ClusterEvent[]): boolean {
  const causes = ['receive', 'lose', 'fire', 'start', 'call'];
  const next = later.find(({ type, node }) => node !== send?.node || causes.includes(type));
  return (
    send?.type === 'send' && !!next && 'message' in next && next.message.id === send.message.id
  );
}

function remarkOn({ id, from, to }: Message, rows: readonly Row[]): MessageRow['remark'] {
  const arrived = rows.flatMap((row) =>
    row.kind === 'message' && row.remark !== 'lost' ? row.message : [],
  );
  if (arrived.some((other) => other.id === id)) return 'duplicate';
  const isOvertaken = arrived.some(
    (other) => other.from === from && other.to === to && other.id > id,
  );
  return isOvertaken ? 'delayed' : undefined;
}

/** The rows from a server's crash to its restart, or to the end. */
interface Outage {
  readonly event: number;
  readonly node: number;
  readonly from: number;
  readonly to: number;
}

export function outagesOf(rows: readonly Row[]): Outage[] {
  return rows.flatMap((row, from) => {
    if (row.kind !== 'chip' || row.type !== 'crash') return [];
    const { event, node } = row;
    const to = rows.findIndex(
      (next, at) => at > from && next.kind === 'chip' && next.node === node,
    );
    return { event, node, from, to: to < 0 ? rows.length : to };
  });
}
