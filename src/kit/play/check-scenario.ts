// Conformance checks that every scenario must pass. tests/site/pages/scenarios.test.ts runs them on
// each scenario's script, and a figure's own test can run them on other histories.
//
// On failure, each function throws an Error that names the violated property and its position.

import { Fold } from '../engine.ts';
import { captionOf, captionText, GLANCE_MS } from '../text/caption.ts';
import { actionsAt, type History, isCut, type Run, run, scriptOf } from './history.ts';
import { decodeLink, encodeLink } from './link.ts';
import { Motion } from './motion.ts';
import { Narration } from './narration.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';
import { type HashMemory, stateHash } from './state-hash.ts';
import { endOfDraft, STEPS_MAX } from './steps.ts';

/** The length that fits in the three lines that a phone reserves for a caption. */
const SENTENCE_CHARACTERS_MAX = 140;
/** The number of words that can be read at a glance. A key counts as one. */
const PHRASE_WORDS_MAX = 7;
const INCOMPLETE = /^\s*$|NaN|\[object|undefined/;

/**
 * Runs `history` (by default, the script) and checks that it is deterministic, that stepping back
 * reproduces the states seen stepping forward, that the projection mutates no state, that every
 * event has a description, that every action is narrated in readable steps, and that the history
 * round-trips through a share link.
 */
export function checkRewind<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A> = scriptOf(scenario),
): Run<A, E> {
  const result = run(scenario, history);
  if (result.error) fail(scenario, `action ${result.error.action}: ${result.error.message}`);
  if (run(scenario, history).hash !== result.hash) fail(scenario, 'two runs differ');
  checkFold(scenario, result);
  checkRun(scenario, result);
  return result;
}

/** The checks of `checkRewind` that need no second run: descriptions, steps and the share link. */
export function checkRun<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  result: Run<A, E>,
): void {
  checkCaptions(scenario, result);
  checkSteps(scenario, result);
  for (const fault of missingPhrases(scenario, result)) fail(scenario, fault);
  checkLink(scenario, result.history);
}

/**
 * Cuts the power at every `stride`-th event of the script, then tries every action that the figure
 * offers next. Each resulting history must pass `checkRewind`.
 */
export function checkCuts<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  stride = 1,
): void {
  const whole = run(scenario, scriptOf(scenario));
  const fold = new Fold(scenario.initial, scenario.project, whole.entries);
  for (let cursor = 0; cursor <= whole.entries.length; cursor += stride) {
    for (const { action, unavailable } of scenario.buttons(fold.at(cursor))) {
      if (!isCut(action) || unavailable !== undefined) continue;
      checkAfter(scenario, { ...whole.history, actions: actionsAt(whole, cursor, action) });
    }
  }
}

/** Checks that each action has at most five steps, in order, and that each has a short sentence. */
export function checkSteps<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  result: Run<A, E>,
): void {
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  for (let action = -1; action < result.spans.length; action++) {
    const drafts = narration.draftsOf(action);
    const where = `action ${action} ${JSON.stringify(result.history.actions[action])}`;
    const played = drafts.filter(({ isDetail }) => !isDetail);
    if (played.length > STEPS_MAX) fail(scenario, `${where} has ${played.length} steps`);
    const isLast = action === result.spans.length - 1;
    const { first = 0, end = 0 } = result.spans[action] ?? {};
    if (isLast && first < end && drafts.length === 0) fail(scenario, `${where} has no step`);
    const ends = drafts.flatMap((draft) => endOfDraft(draft) ?? []);
    if (ends.some((end, index) => end < (ends[index - 1] ?? 0)))
      fail(scenario, `${where} has steps out of order: ${ends}`);
    for (const { caption, phrase = '' } of drafts) {
      const words = captionOf(phrase).map((part) => (typeof part === 'string' ? part : 'word'));
      if (words.join('').split(' ').length > PHRASE_WORDS_MAX)
        fail(scenario, `${where} has a long phrase: ${captionText(captionOf(phrase))}`);
      const text = captionText(captionOf(caption));
      if (text.length > SENTENCE_CHARACTERS_MAX)
        fail(scenario, `${where} has a step of ${text.length} characters: ${text}`);
      if (INCOMPLETE.test(text)) fail(scenario, `${where} has an incomplete sentence: ${text}`);
    }
  }
}

/** Describes each step that plays its events for longer than a glance, but has no phrase. */
export function missingPhrases<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  result: Run<A, E>,
): string[] {
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  const steps = [-1, ...result.spans.keys()].flatMap((action) => narration.stepsOf(action));
  return steps.flatMap((step) => {
    if (step.phrase || step.isDetail) return [];
    const { motionMs } = new Motion(scenario, result, step, narration.startOf(step), {});
    const remedy = 'Give it a phrase, or “motionMs: 0” if its picture is still.';
    return motionMs > GLANCE_MS ? `“${captionText(step.caption)}” moves. ${remedy}` : [];
  });
}

function checkAfter<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A>,
): void {
  const { entries } = checkRewind(scenario, history);
  const state = new Fold(scenario.initial, scenario.project, entries).at(entries.length);
  for (const { action, unavailable } of scenario.buttons(state)) {
    if (unavailable !== undefined) continue;
    checkRewind(scenario, { ...history, actions: [...history.actions, action] });
  }
}

function checkFold<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  { entries }: Run<A, E>,
): void {
  const memory: HashMemory = new WeakMap();
  const hashes = [stateHash(scenario.initial, memory)];
  const states = [scenario.initial];
  for (const entry of entries) {
    const next = scenario.project(states[states.length - 1] as S, entry);
    states.push(next);
    hashes.push(stateHash(next, memory));
  }
  const fold = new Fold(scenario.initial, scenario.project, entries);
  const afterwards: HashMemory = new WeakMap(); // an empty cache, so mutations are detected
  for (let cursor = entries.length; cursor >= 0; cursor--) {
    if (stateHash(fold.at(cursor), memory) !== hashes[cursor])
      fail(scenario, `state ${cursor} differs going back`);
    if (stateHash(states[cursor], afterwards) !== hashes[cursor])
      fail(scenario, `state ${cursor} was changed in place`);
  }
}

function checkCaptions<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  result: Run<A, E>,
): void {
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  for (const { event, index } of result.entries) {
    const text = captionText(narration.captionAt(index + 1));
    if (INCOMPLETE.test(text)) fail(scenario, `${event.type} at ${index} is described as: ${text}`);
  }
}

function checkLink<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A>,
): void {
  const rejected = history.actions.find((action) => scenario.parse(action) === undefined);
  if (rejected)
    fail(
      scenario,
      `“actions” lacks ${JSON.stringify(rejected)}, or a guard rejects one of its fields`,
    );
  const opened = decodeLink(encodeLink(scenario.id, { history, cursor: 0 }), scenario);
  if (!opened.ok) fail(scenario, `its own link is refused: ${opened.refusal.kind}`);
  else if (stateHash(opened.shared.history) !== stateHash(history))
    fail(scenario, 'its link brings back another history');
}

function fail(scenario: { id: string }, what: string): never {
  throw new Error(`scenario ${scenario.id}: ${what}`);
}
