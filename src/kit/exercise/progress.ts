// The reader's progress as an immutable map, with pure update functions and JSON serialization.
// progress-keeper.ts stores the serialized text.
//
//     { "format": "ferrisdb progress", "version": 1,
//       "exercises": { "recovery/replay-twice": { "attempts": 2, "hints": 1, "solved": "2026-03-14" } } }
//
// 1. Parsing never throws. Invalid entries are dropped individually, because browser storage is
//    shared with everything else on the origin.
// 2. Data with a later version number is left untouched.
// 3. Progress files never carry code: drafts stay in the browser where they were typed.

/** The stored record for one exercise or prediction. */
export interface ExerciseProgress {
  /** Number of attempts, up to the first correct one. */
  readonly attempts: number;
  /** Hints opened. */
  readonly hints: number;
  /** The day it was first solved, as YYYY-MM-DD. */
  readonly solved?: string;
  /** The choice that the reader committed to. */
  readonly answer?: string;
  /** The most recent code in the editor. */
  readonly draft?: string;
  /** Drafts that were replaced by a tab that had not loaded them, newest first. */
  readonly displaced?: readonly string[];
}

/** Keyed by exercise ID: the last segment of the page's URL, a slash, and the exercise name. */
export type Progress = ReadonlyMap<string, ExerciseProgress>;

export const NO_PROGRESS: Progress = new Map();
export const UNTOUCHED: ExerciseProgress = { attempts: 0, hints: 0 };

const FORMAT = 'ferrisdb progress';
const VERSION = 1;

/** Limits on untrusted input. */
export const TEXT_CHARACTERS_MAX = 4_000_000;
const EXERCISES_MAX = 1_000;
const COUNT_MAX = 1_000_000;
const ANSWER_CHARACTERS_MAX = 60;
export const DRAFT_CHARACTERS_MAX = 100_000;
const DISPLACED_MAX = 5;

const ID = /^[a-z0-9-]{1,60}\/[a-z0-9-]{1,60}$/;
const DAY = /^\d{4}-\d{2}-\d{2}$/;

/** Reports whether `id` is a valid exercise ID. */
export function isExerciseId(id: string): boolean {
  return ID.test(id);
}

export function progressOf(progress: Progress, id: string): ExerciseProgress {
  return progress.get(id) ?? UNTOUCHED;
}

function withEntry(progress: Progress, id: string, change: Partial<ExerciseProgress>): Progress {
  return new Map([...progress, [id, { ...progressOf(progress, id), ...change }]]);
}

/** Records an attempt. Has no effect once the exercise is solved. */
export function withAttempt(
  progress: Progress,
  id: string,
  right: boolean,
  today: string,
): Progress {
  const { attempts, solved } = progressOf(progress, id);
  if (solved !== undefined) return progress;
  const more = Math.min(attempts + 1, COUNT_MAX);
  return withEntry(progress, id, { attempts: more, ...(right && { solved: today }) });
}

/** Records that the first `count` hints have been opened. */
export function withHints(progress: Progress, id: string, count: number): Progress {
  return progressOf(progress, id).hints >= count
    ? progress
    : withEntry(progress, id, { hints: count });
}

export function withAnswer(progress: Progress, id: string, answer: string): Progress {
  return withEntry(progress, id, { answer });
}

/**
 * Records a draft that is an edit of the draft `base`. If the current draft is a different one, it
 * moves to `displaced`. A draft over the size limit is not recorded.
 */
export function withDraft(progress: Progress, id: string, draft: string, base?: string): Progress {
  if (!isDraft(draft)) return progress;
  const { draft: current, displaced = [] } = progressOf(progress, id);
  const others = current === undefined || current === base ? displaced : [current, ...displaced];
  return withoutDisplaced(withEntry(progress, id, { draft, displaced: others }), id, draft);
}

/** Removes a text from an exercise's displaced drafts. */
export function withoutDisplaced(progress: Progress, id: string, text: string): Progress {
  const { displaced = [], ...entry } = progressOf(progress, id);
  const left = [...new Set(displaced)].filter((other) => other !== text).slice(0, DISPLACED_MAX);
  return new Map([...progress, [id, left.length > 0 ? { ...entry, displaced: left } : entry]]);
}

/**
 * Merges unsaved progress into the stored progress. Both derive from `base`, which shows whose
 * drafts have changed. If both changed a draft, the stored one is displaced.
 */
export function rebased(base: Progress, unsaved: Progress, stored: Progress): Progress {
  let result = merged(stored, withoutDrafts(unsaved));
  for (const [id, { draft, displaced = [] }] of unsaved) {
    const before = progressOf(base, id);
    const { displaced: known = [] } = before;
    const { displaced: kept = [] } = progressOf(stored, id);
    const added = displaced.filter((text) => !known.includes(text));
    const left = kept.filter((text) => displaced.includes(text) || !known.includes(text));
    if (displaced.length + kept.length > 0)
      result = withEntry(result, id, { displaced: [...added, ...left] });
    if (draft !== undefined && draft !== before.draft)
      result = withDraft(result, id, draft, before.draft);
  }
  return result;
}

/** Merges two records, taking the higher counts and the earlier date. `here` wins ties. */
export function merged(here: Progress, there: Progress): Progress {
  const ids = new Set([...here.keys(), ...there.keys()]);
  return new Map([...ids].map((id) => [id, mergedEntry(here.get(id), there.get(id))]));
}

function mergedEntry(
  here: ExerciseProgress = UNTOUCHED,
  there: ExerciseProgress = UNTOUCHED,
): ExerciseProgress {
  const [solved] = [here.solved, there.solved].filter((day) => day !== undefined).sort();
  return {
    ...there,
    ...here,
    attempts: Math.max(here.attempts, there.attempts),
    hints: Math.max(here.hints, there.hints),
    ...(solved !== undefined && { solved }),
  };
}

/** Counts solved exercises, attempted exercises and answered predictions. */
export function countOf(progress: Progress): { solved: number; tried: number; predicted: number } {
  const all = [...progress.values()];
  const solved = all.filter((entry) => entry.solved !== undefined).length;
  const attempted = all.filter((entry) => entry.attempts > 0).length;
  const predicted = all.filter((entry) => entry.answer !== undefined).length;
  return { solved, tried: attempted - solved, predicted };
}

// Serialization.

/** Serializes progress for browser storage, including drafts. */
export function progressText(progress: Progress): string {
  return JSON.stringify({
    format: FORMAT,
    version: VERSION,
    exercises: Object.fromEntries(progress),
  });
}

/** Serializes progress for export: indented, and without drafts. */
export function progressFile(progress: Progress): string {
  const exercises = Object.fromEntries(withoutDrafts(progress));
  return `${JSON.stringify({ format: FORMAT, version: VERSION, exercises }, null, 2)}\n`;
}

function withoutDrafts(progress: Progress): Progress {
  return new Map([...progress].map(([id, { draft: _, displaced: __, ...rest }]) => [id, rest]));
}

export type ProgressText =
  | { readonly kind: 'progress'; readonly progress: Progress }
  /** Corrupt, or not a progress record. */
  | { readonly kind: 'unreadable' }
  /** Written by a later version of the site. */
  | { readonly kind: 'newer' };

/** Parses untrusted text. Never throws. */
export function parseProgress(text: string): ProgressText {
  const root = text.length > TEXT_CHARACTERS_MAX ? undefined : parseObject(text);
  if (root === undefined || root['format'] !== FORMAT) return { kind: 'unreadable' };
  const { version, exercises } = root;
  if (typeof version === 'number' && version > VERSION) return { kind: 'newer' };
  if (version !== VERSION || !isObject(exercises)) return { kind: 'unreadable' };
  return { kind: 'progress', progress: parseExercises(exercises) };
}

/** Parses an untrusted progress file and discards any drafts in it. Never throws. */
export function parseProgressFile(text: string): ProgressText {
  const parsed = parseProgress(text);
  if (parsed.kind !== 'progress') return parsed;
  return { kind: 'progress', progress: withoutDrafts(parsed.progress) };
}

function parseExercises(exercises: Record<string, unknown>): Progress {
  const known = new Map<string, ExerciseProgress>();
  for (const [id, value] of Object.entries(exercises).slice(0, EXERCISES_MAX))
    if (isExerciseId(id) && isObject(value)) known.set(id, parseEntry(value));
  return known;
}

function parseEntry(value: Record<string, unknown>): ExerciseProgress {
  const { attempts, hints, solved, answer, draft, displaced } = value;
  const others = Array.isArray(displaced) ? displaced.filter(isDraft) : [];
  return {
    attempts: countOrZero(attempts),
    hints: countOrZero(hints),
    ...(isDay(solved) && { solved }),
    ...(isTextUpTo(answer, ANSWER_CHARACTERS_MAX) && { answer }),
    ...(isDraft(draft) && { draft }),
    ...(others.length > 0 && { displaced: others.slice(0, DISPLACED_MAX) }),
  };
}

function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function countOrZero(value: unknown): number {
  const isCount = Number.isSafeInteger(value) && (value as number) >= 0;
  return isCount ? Math.min(value as number, COUNT_MAX) : 0;
}

function isDay(value: unknown): value is string {
  return typeof value === 'string' && DAY.test(value) && !Number.isNaN(Date.parse(value));
}

function isDraft(value: unknown): value is string {
  return isTextUpTo(value, DRAFT_CHARACTERS_MAX);
}

function isTextUpTo(value: unknown, charactersMax: number): value is string {
  return typeof value === 'string' && value.length <= charactersMax;
}
