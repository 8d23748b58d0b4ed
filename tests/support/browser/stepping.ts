// Presses Step or Back until it is disabled, and reports what the figure shows after each press.

import type { Locator } from '@playwright/test';
import type { Hooked } from './figure.ts';

export interface Shown {
  readonly caption: string;
  /** A hash of the drawing's markup. */
  readonly picture: number;
  readonly state: string;
  readonly isAtPrompt: boolean;
  readonly isAtEnd: boolean;
  readonly isScript: boolean;
  /** The slider's name or number of the step. */
  readonly label: string | undefined;
  /** The thumb's place on the slider, from 0 to 1. */
  readonly thumb: number;
  /** The slider's kind of scale, and the places of its line and its segments. */
  readonly scale: string;
  readonly actions: string;
  /** True if the next step belongs to the same action. */
  readonly isUnfinished: boolean;
  /** The label of the suggested button. */
  readonly suggested: string | undefined;
  /** The position of each action's button in the figure. */
  readonly places: readonly string[];
  readonly cutPlace: string | undefined;
}

/** A story of more steps has probably entered a cycle. */
const STEPS_MAX = 80;

/** @throws if the button is still enabled after STEPS_MAX presses */
export function walk(figure: Locator, control: 'forward' | 'back', until?: 'prompt') {
  return figure.evaluate(pressAndLook, { control, until, stepsMax: STEPS_MAX });
}

export async function shownBy(figure: Locator): Promise<Shown> {
  return (await figure.evaluate(pressAndLook, {}))[0]!;
}

/** Runs in the page, because a round trip for each press would take most of the time. */
async function pressAndLook(
  root: Element,
  { control, until, stepsMax }: { control?: string; until?: string | undefined; stepsMax?: number },
): Promise<Shown[]> {
  const player = (root as Hooked).ferrisFigure;
  const slider = root.querySelector<HTMLInputElement>('[data-control="scrubber"]')!;
  const buttons = () =>
    [...root.querySelectorAll(':is(.figure-view, .figure-side) .action')].filter((one) =>
      one.checkVisibility(),
    );
  const placeOf = (button: Element): string => {
    const [box, origin] = [button.getBoundingClientRect(), root.getBoundingClientRect()];
    return `${Math.round(box.x - origin.x)}, ${Math.round(box.y - origin.y)}`;
  };
  const look = (): Shown => ({
    caption: root.querySelector('.figure-caption')!.textContent.trim(),
    picture: [...root.querySelector('.figure-stage')!.innerHTML].reduce(
      (hash, sign) => (Math.imul(hash, 31) + sign.charCodeAt(0)) | 0,
      0,
    ),
    state: player.stateHash(),
    isAtPrompt: player.isAtPrompt,
    isAtEnd: player.isAtEnd,
    isScript: JSON.stringify(player.run.history.actions) === JSON.stringify(player.scenario.script),
    label: root.querySelector('.scrubber-label, .scrubber-name[aria-current]')?.textContent,
    thumb:
      (slider.valueAsNumber - Number(slider.min)) / (Number(slider.max) - Number(slider.min) || 1),
    scale: `${slider.ariaLabel} ${slider.offsetWidth} ${root.querySelector<HTMLElement>('.scrubber-action')!.style.cssText}`,
    actions: JSON.stringify(player.run.history.actions),
    isUnfinished: !player.isAtPrompt && !player.isAtEnd && (player.nextStep?.index ?? 0) > 0,
    suggested: buttons()
      .find((one) => one.matches('[data-primary]'))
      ?.textContent.trim(),
    places: buttons().map(placeOf),
    cutPlace: buttons()
      .filter((one) => one.textContent.trim() === 'Cut the power')
      .map(placeOf)[0],
  });
  const button = root.querySelector<HTMLElement>(`[data-control="${control}"]`);
  if (!button) return [look()];
  const steps: Shown[] = [];
  while (button.ariaDisabled !== 'true' && !(until && steps.at(-1)?.isAtPrompt)) {
    if (steps.length === stepsMax)
      throw new Error(`No end: ${steps.slice(-9).map(({ caption }) => `\n${caption}`)}`);
    button.click();
    do await new Promise(requestAnimationFrame);
    while (player.isMoving || player.isPreloading);
    steps.push(look());
  }
  return steps;
}
