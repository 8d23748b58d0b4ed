// Knows the plan of each cue on the page, and marks the cues whose steps a figure is showing.

import type { AnyPlayer } from '../play/player.svelte.ts';
import type { CuePlan } from './cue.ts';

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

const plans = new WeakMap<Element, CuePlan>();

export function planOf(cue: HTMLElement): CuePlan {
  if (!plans.has(cue)) plans.set(cue, JSON.parse(cue.dataset['plan'] ?? ''));
  return plans.get(cue) as CuePlan;
}

/** A translator may split a cue into several elements, which keep its attributes. */
export function isSameCue(one: HTMLElement, other: HTMLElement): boolean {
  return one.dataset['index'] === other.dataset['index'];
}

/** Marks exactly these cues, and the list items that have them. */
export function markOnly(marked: readonly HTMLElement[]): void {
  for (const cue of document.querySelectorAll<HTMLElement>('.cue')) {
    const isMarked = marked.some((one) => isSameCue(one, cue));
    // Setting the same value again would still restyle the cue.
    const current = isMarked ? 'step' : 'false';
    if (cue.ariaCurrent !== current) cue.setAttribute('aria-current', current);
    const stage = cue.closest('ol > li');
    stage?.toggleAttribute(
      'data-current-stage',
      marked.some((one) => stage.contains(one)),
    );
  }
}

export function markSteps(figureId: string | undefined, player: AnyPlayer): void {
  const own = [...document.querySelectorAll<HTMLElement>(`.cue[data-of="${figureId}"]`)];
  const stages = own.filter((cue) => cue.closest('ol') && isShowing(player, planOf(cue), true));
  // If the reader's action resembles several stages, none of them is marked.
  const stageCount = new Set(stages.map(({ dataset }) => dataset['index'])).size;
  const isStage = (cue: HTMLElement) => cue.closest('ol') !== null && stageCount === 1;
  markOnly(own.filter((cue) => isShowing(player, planOf(cue), isStage(cue))));
}

/**
 * Reports whether the figure shows one of the cue's steps. A stage also matches the reader's own
 * action of the same kind, except in virtual time, where an action's steps vary.
 */
export function isShowing(player: AnyPlayer, plan: CuePlan, isStage: boolean): boolean {
  const { step, cursor, scenario, isCued } = player;
  const { actions } = player.run.history;
  const isUntouched = !isCued && isSame(actions, scenario.script) && cursor === player.posterCursor;
  if (player.isEdited || plan.isName || isUntouched) return false;
  if (plan.steps.length === 0)
    return cursor === plan.cursor && isSame(actions, plan.history.actions);
  return plan.steps.some(({ action, index, count }) => {
    if (step?.index !== index || step.count !== count) return false;
    if (isSame(actions.slice(0, step.action + 1), plan.history.actions.slice(0, action + 1)))
      return true;
    if (!isStage || scenario.isInVirtualTime) return false;
    const [shown, planned] = [actions[step.action], plan.history.actions[action]];
    return isCued ? isSame([shown], [planned]) : shown?.do === planned?.do;
  });
}
