// Divides the width of a figure's slider among the steps of a run. One action is *open*, and has a
// wide segment for each step. The others are *compressed*, and the nearer ones get more room:
//
//     compressed actions           the open action            compressed
//     ─┬┬─┬──┬───┬────┼──────────┼───────▮··┼··········┼·········┼···┬··┬·
//                        Encode      Write      Sync      Recover
//
// If Step would make a press, an empty segment at the end takes the place of the open action.

import type { AnyPlayer } from '../play/player.svelte.ts';
import { isSameStep, type Step } from '../play/steps.ts';

/** A part of the slider, between two fractions of its width, and the cursor positions at its ends. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly first: number;
  readonly end: number;
}

export interface Slot extends Span {
  readonly action: number;
}

export interface Segment extends Span {
  /** A step, after the details that lead to it. */
  readonly steps: readonly Step[];
}

/** The open action, or the cursor position of the press and the greatest share of the run before it. */
export type Opening =
  { readonly action: number } | { readonly end: number; readonly share: number };

export const PHONE_LINE_PX = 130;
/** The prompt stands this far after the step that ends there, so that the thumb moves between them. */
export const PROMPT = 0.03;
/** A narrower line, as on a phone, has only the current name. */
const NAMES_PX_MIN = 210;
const LETTER_PX = 5.6;
/** The least width of a name, and the space between two names. */
const NAME_PX_MIN = 32;
const NAME_GAP_PX = 6;
/** A narrower segment is hard to tap. */
const TAP_PX = 20;
/** The compressed actions are at most as wide as this many open steps. */
const COMPRESSED_STEPS = 3;
/** The open action may take more: up to the first share for taps and gaps, and the second for names. */
const OPEN_SHARE = 0.75;
const OPEN_SHARE_MAX = 0.88;
/** Narrating takes time, so a more distant action is assumed to have a typical number of steps. */
const COUNTED_DISTANCE_MAX = 5;
const TYPICAL_STEPS = 3;

/** Returns a slot for each action that the playback controls can reach. */
export function slotsOf(player: AnyPlayer, opening: Opening, linePx: number): Slot[] {
  const { start, length, run } = player;
  const isPress = 'end' in opening;
  const last = isPress ? opening.end : Infinity;
  const actions = [{ first: 0, end: run.spans[0]?.first ?? length }, ...run.spans]
    .map((span, nth) => ({ ...span, action: nth - 1 }))
    .filter(({ first, end }) => (end > start || first >= start) && first < last)
    .map(({ action, first, end }) => ({
      action,
      first: Math.max(first, start),
      end: Math.min(end, last),
    }));
  const open = isPress ? (actions.at(-1)?.action ?? 0) + 1 : opening.action;
  const weights = actions.map((slot) => {
    const distance = Math.abs(slot.action - open);
    const count = distance > COUNTED_DISTANCE_MAX ? TYPICAL_STEPS : stepsIn(player, slot).length;
    return distance === 0 ? 0 : Math.max(count, slot.end > slot.first ? 0.5 : 0) / (distance + 3);
  });
  const compressed = sum(weights);
  const played = isPress ? [] : player.stepsOf(open).filter(({ isDetail }) => !isDetail);
  const compressedSteps = Math.min(2 * compressed, COMPRESSED_STEPS);
  const namesMin = namesShare(played, linePx);
  const preferredShare = 1.5 * namesMin || (played.length * TAP_PX) / linePx;
  const openShare = Math.max(namesMin, Math.min(preferredShare, OPEN_SHARE));
  const share = isPress
    ? opening.share * (compressedSteps / COMPRESSED_STEPS)
    : Math.min(compressedSteps / (compressedSteps + played.length || 1), 1 - openShare);
  const widths = weights.map((weight, nth) =>
    actions[nth]?.action === open ? 1 - share : (share * weight) / (compressed || 1),
  );
  return place(actions, widths).filter(({ from, to }) => from < to);
}

/** Returns a segment for each step that playback shows. In the open action, it fits the step's name. */
export function segmentsOf(player: AnyPlayer, slot: Slot, isOpen: boolean): Segment[] {
  const all = stepsIn(player, slot);
  const played = all.filter((step) => !step.isDetail || step === all.at(-1));
  const segments = played.map((step, nth) => ({
    first: played[nth - 1]?.end ?? slot.first,
    end: step.end,
    steps: all.filter(({ index }) => index > (played[nth - 1]?.index ?? -1) && index <= step.index),
  }));
  const weights = isOpen ? namesPx(played) : segments.map(({ steps }) => steps.length);
  const width = slot.to - slot.from;
  const hasPrompt = player.hasPrompt && slot.end === player.openedAt && slot.first < slot.end;
  const room = width - (hasPrompt ? Math.min(PROMPT, width / (all.length + 1)) : 0);
  const widths = weights.map((weight) => (room * weight) / sum(weights));
  return place(segments, widths, slot.from);
}

export function segmentOf(segments: readonly Segment[], step?: Step): Segment | undefined {
  return segments.find(({ steps }) => steps.some((one) => isSameStep(one, step)));
}

export function namesFit(segments: readonly Segment[], linePx: number): boolean {
  const played = segments.map(({ steps }) => steps.at(-1) as Step);
  const share = namesShare(played, linePx);
  return share > 0 && sum(segments.map(({ from, to }) => to - from)) * linePx + 1 > share * linePx;
}

/** A step that ends at the start belongs to the setup, unless its action begins there. */
function stepsIn(player: AnyPlayer, { action, first, end }: Omit<Slot, 'from' | 'to'>): Step[] {
  const isWhole = first === (player.run.spans[action]?.first ?? 0);
  return player.stepsOf(action).filter((step) => (isWhole || step.end > first) && step.end <= end);
}

/** Returns the share of the line that the names need, or 0 if it cannot show them. */
function namesShare(steps: readonly Step[], linePx: number): number {
  const share = sum(namesPx(steps)) / linePx;
  const isNamed = steps.every(({ name }) => name);
  return isNamed && linePx >= NAMES_PX_MIN && share <= OPEN_SHARE_MAX ? share : 0;
}

function namesPx(steps: readonly Step[]): number[] {
  const isNamed = steps.every(({ name }) => name);
  return steps.map(({ name = '' }) =>
    Math.max(isNamed ? name.length * LETTER_PX + NAME_GAP_PX : 0, NAME_PX_MIN),
  );
}

/** Lays items side by side. */
function place<T>(
  items: readonly T[],
  widths: readonly number[],
  edge = 0,
): (T & Pick<Span, 'from' | 'to'>)[] {
  return items.map((item, nth) => ({ ...item, from: edge, to: (edge += widths[nth] as number) }));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
