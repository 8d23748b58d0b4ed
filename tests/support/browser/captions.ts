// Expects a caption in a run whose exact actions a spec should not repeat, because the figure chose
// a tower's height or the event of a power cut. Elsewhere, use `captionFor` directly.

import { expect, type Locator } from '@playwright/test';
import type { AnyAction, AnyScenario } from '../../../src/kit/play/scenario.ts';
import { captionFor } from '../captions.ts';
import type { Hooked } from './figure.ts';

/**
 * Expects the run of the caption's figure to end with actions that match `last`, and the caption to
 * be that of the given step of the last action, by default its result.
 */
export async function expectCaptionAfter(
  caption: Locator,
  scenario: AnyScenario,
  last: readonly Record<string, unknown>[],
  step = -1,
): Promise<void> {
  const actions = (): Promise<readonly AnyAction[]> =>
    caption.evaluate(
      (element) =>
        element.closest<Hooked>('[data-figure]')?.ferrisFigure?.run.history.actions ?? [],
    );
  await expect.poll(async () => (await actions()).slice(-last.length)).toMatchObject([...last]);
  await expect(caption).toHaveText(captionFor(scenario, { given: await actions(), step }));
}
