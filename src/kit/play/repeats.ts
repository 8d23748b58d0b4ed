// Remembers the steps that the reader has been shown, so that a repeated press can play them in brief.
//
// A step is familiar if the reader has seen one with the same kind and nearly the same words:
//
// 1. The kind consists of the action, the settings and the breakpoint, which names the path that the
//    engine took. It omits the action's operands, so a put of another key is a repeat.
// 2. One breakpoint can serve several outcomes, such as a write that survived and one that was lost.
//    The words tell those apart, but may differ a little, as they do in a plural.

import type { Caption } from '../text/caption.ts';
import type { History } from './history.ts';
import type { AnyAction } from './scenario.ts';
import type { Step } from './steps.ts';

/** The fields that select what an action applies to, or its random outcome, and not a setting. */
const OPERANDS = new Set(
  'key value start end from to node server between via client write number piece offset bit height scrolls luck isLucky after afterTicks events'.split(
    ' ',
  ),
);
/** The share of a familiar sentence's words that may be new. */
const NEW_WORDS_MAX = 1 / 4;
/** The time that the steps before the last one share, if all are familiar. */
const LEADING_STEPS_MS = 2200;
/** The longest motion of the last step. Its sentence then stays. */
const LAST_STEP_MS = 1400;

/** The steps of one press that play without their sentences. */
export interface Brief {
  /** The time that each may take. */
  readonly steps: ReadonlyMap<Step, number>;
  /** The caption in the meantime. */
  readonly label: Caption;
}

export class Repeats {
  /** The words that the reader has seen in each kind of step. */
  readonly #words = new Map<string, Set<string>>();

  note(settings: string, history: History<AnyAction>, step: Step): void {
    const kind = kindOf(settings, history, step);
    this.#words.set(kind, new Set([...(this.#words.get(kind) ?? []), ...wordsOf(step)]));
  }

  /** @param steps all steps that the press will play */
  plan(
    settings: string,
    history: History<AnyAction>,
    steps: readonly Step[],
    label: Caption,
  ): Brief {
    const familiar = steps.filter((step) => {
      const seen = this.#words.get(kindOf(settings, history, step));
      const words = wordsOf(step);
      return seen && words.filter((word) => !seen.has(word)).length <= words.length * NEW_WORDS_MAX;
    });
    const msOf = (step: Step): number =>
      step === steps.at(-1) ? LAST_STEP_MS : LEADING_STEPS_MS / (steps.length - 1);
    return { steps: new Map(familiar.map((step) => [step, msOf(step)])), label };
  }
}

/** Returns actions as text, without their operands. */
export function settingsText(actions: readonly (AnyAction | undefined)[]): string {
  return JSON.stringify(actions, (field, value) => (OPERANDS.has(field) ? undefined : value));
}

function kindOf(settings: string, { actions }: History<AnyAction>, step: Step): string {
  return `${settings} ${settingsText([actions[step.action]])} ${breakpointOf(step)}`;
}

function breakpointOf({ code, at }: Step): string {
  const named = code ?? at;
  if (typeof named !== 'object') return typeof named === 'string' ? named : '';
  return 'name' in named ? named.name : (named.event as { type: string }).type;
}

/** Omits code, numbers and the letters of servers, which vary between repeats. */
function wordsOf({ caption }: Step): string[] {
  const prose = caption.map((part) =>
    typeof part === 'string' ? part : Reflect.get(part, 'concept'),
  );
  return (
    prose
      .join(' ')
      .toLowerCase()
      .match(/\p{L}{3,}/gu) ?? []
  );
}
