// Pure layout for SpaceTime.svelte: a lane for each node, with messages drawn between lanes. The
// notation is from Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System"
// (1978).
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━━━━━━      thick: it leads
//            \        /                   a message takes time, so its line is slanted
//     B ──────●──────○───────?━━━         an outline: it stands for election
//                      \
//     C ────────────────✕── ✂             a cross: lost, or the server is down
//
// 1. Positions on the time axis are absolute (time x scale), so existing shapes stay fixed while
//    the whole sheet is translated.
// 2. Shapes are cached by message object, so an unchanged message keeps an identical shape.
// 3. Shapes are grouped by message ID. Inserting an element restyles its siblings, so each parent
//    is kept small.

import { range, tickStep } from 'd3';
import type { MessageView } from '../projection/network.ts';
import type { NodeSpan, NodeView } from '../projection/node.ts';

export interface Sheet {
  /** Direction of the time axis: horizontal, or vertical on a phone. */
  readonly direction: 'across' | 'down';
  /** Pixels per tick. */
  readonly scale: number;
  /** Maximum length of the visible past. */
  readonly pastTicks: number;
  /** Pixels between two lanes, and before the first. */
  readonly gap: number;
  readonly margin: number;
  /** Nodes in the order of their lanes. */
  readonly lanes: readonly number[];
}

export interface MessageShape {
  readonly key: number;
  readonly message: MessageView;
  /** The line, with its arrow or its cross. */
  readonly d: string;
  /** The part of the path still to be traveled. */
  readonly rest: string;
}

/** The shapes of messages with nearby IDs. */
export interface ShapeGroup {
  readonly key: number;
  readonly shapes: readonly MessageShape[];
}

export interface BandShape {
  readonly key: string;
  readonly node: number;
  readonly role: NodeSpan['role'];
  readonly machine: NodeSpan['machine'];
  /** Start and length along the time axis. */
  readonly at: number;
  readonly length: number;
  readonly lane: number;
  /** The term if it has just changed, and otherwise empty. */
  readonly label: string;
}

const GROUP_MESSAGES = 12;
const ARROW = 5;
const CROSS = 4.5;
/** Fraction of the path drawn for a message dropped on sending, to show its direction. */
const LOST_PART = 0.3;
/** Minimum distance that keeps labels from overlapping. */
const LABEL_GAP = 30;
/** Space for the ruler, below or to the right of the last lane. */
export const RULER = { across: 20, down: 60 } as const;

export function lanePlace({ gap, margin, lanes }: Sheet, node: number): number {
  return margin + gap * lanes.indexOf(node);
}

/** Returns the sheet's size perpendicular to the time axis, including the ruler. */
export function sheetSize({ direction, gap, margin, lanes }: Sheet): number {
  return 2 * margin + gap * Math.max(lanes.length - 1, 0) + RULER[direction];
}

type Along = readonly [along: number, lane: number];

function point({ direction }: Sheet, [along, lane]: Along): string {
  const [x, y] = direction === 'across' ? [along, lane] : [lane, along];
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

/** Lays out messages, reusing the shapes of unchanged ones. */
export class MessageLayout {
  readonly #sheet: Sheet;
  readonly #known = new WeakMap<MessageView, MessageShape>();

  constructor(sheet: Sheet) {
    this.#sheet = sheet;
  }

  shapeOf(message: MessageView): MessageShape {
    const known = this.#known.get(message);
    if (known) return known;
    const shape = { key: message.id, message, ...pathsOf(this.#sheet, message) };
    this.#known.set(message, shape);
    return shape;
  }

  /** Returns the grouped shapes of messages in a time interval whose endpoints both have lanes. */
  groups(messages: readonly MessageView[], fromTicks: number, toTicks: number): ShapeGroup[] {
    const { lanes } = this.#sheet;
    const groups: { key: number; shapes: MessageShape[] }[] = [];
    for (const message of messages) {
      const { id, from, to, sentAtTicks, arrivesAtTicks, endedAtTicks } = message;
      const isSeen =
        sentAtTicks <= toTicks &&
        Math.max(endedAtTicks ?? arrivesAtTicks, arrivesAtTicks) >= fromTicks &&
        lanes.includes(from) &&
        lanes.includes(to);
      if (!isSeen) continue;
      const key = Math.floor(id / GROUP_MESSAGES);
      let group = groups.findLast((one) => one.key === key);
      if (!group) groups.push((group = { key, shapes: [] }));
      group.shapes.push(this.shapeOf(message));
    }
    return groups;
  }
}

function pathsOf(sheet: Sheet, message: MessageView): { d: string; rest: string } {
  const { scale } = sheet;
  const from: Along = [message.sentAtTicks * scale, lanePlace(sheet, message.from)];
  const due: Along = [message.arrivesAtTicks * scale, lanePlace(sheet, message.to)];
  if (message.fate === 'flying') return { d: '', rest: line(sheet, from, due) };
  const endedAt = (message.endedAtTicks ?? message.arrivesAtTicks) * scale;
  if (message.fate === 'delivered') {
    const end: Along = [endedAt, due[1]];
    return { d: line(sheet, from, end) + arrow(sheet, from, end), rest: '' };
  }
  const way = (endedAt - from[0]) / (due[0] - from[0] || 1);
  const part = Math.min(1, Math.max(way, LOST_PART));
  const end: Along = [from[0] + (due[0] - from[0]) * part, from[1] + (due[1] - from[1]) * part];
  return { d: line(sheet, from, end) + cross(sheet, end), rest: '' };
}

function line(sheet: Sheet, from: Along, to: Along): string {
  return `M${point(sheet, from)}L${point(sheet, to)}`;
}

function arrow(sheet: Sheet, from: Along, to: Along): string {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]) || 1;
  const along = ((to[0] - from[0]) / length) * ARROW;
  const lane = ((to[1] - from[1]) / length) * ARROW;
  const left: Along = [to[0] - along - lane * 0.6, to[1] - lane + along * 0.6];
  const right: Along = [to[0] - along + lane * 0.6, to[1] - lane - along * 0.6];
  return `M${point(sheet, left)}L${point(sheet, to)}L${point(sheet, right)}`;
}

function cross(sheet: Sheet, [along, lane]: Along): string {
  const a = line(sheet, [along - CROSS, lane - CROSS], [along + CROSS, lane + CROSS]);
  return a + line(sheet, [along - CROSS, lane + CROSS], [along + CROSS, lane - CROSS]);
}

/** Returns the bands of a server's lane in an interval. The last band ends at `toTicks`. */
export function bandsOf(
  sheet: Sheet,
  { id, spans }: NodeView,
  fromTicks: number,
  toTicks: number,
): BandShape[] {
  let labelledAt = Number.NEGATIVE_INFINITY;
  let term = -1;
  return spans.flatMap((span, i) => {
    const endTicks = spans[i + 1]?.fromTicks ?? toTicks;
    const at = span.fromTicks * sheet.scale;
    const isNew = span.term !== term && at - labelledAt > LABEL_GAP;
    term = isNew ? span.term : term;
    if (isNew) labelledAt = at;
    if (endTicks < fromTicks || span.fromTicks > toTicks) return [];
    const { role, machine } = span;
    return [
      {
        key: `${id}-${span.fromTicks}`,
        node: id,
        role,
        machine,
        at,
        length: Math.max(0, (endTicks - span.fromTicks) * sheet.scale),
        lane: lanePlace(sheet, id),
        label: isNew && span.term > 0 ? `term ${span.term}` : '',
      },
    ];
  });
}

/** Returns round times for the ruler in an interval, at least about `stepPx` apart. */
export function ticksOf(sheet: Sheet, fromTicks: number, toTicks: number, stepPx = 90): number[] {
  const step = tickStep(0, (Math.SQRT2 * stepPx) / sheet.scale, 1);
  return range(Math.max(0, Math.ceil(fromTicks / step)) * step, toTicks + 1, step);
}
