// Leaves every figure at arbitrary moments, and checks what Back, Step and a link do from there.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { Story } from '../../../../src/kit/play/story.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { Slider } from '../../../../src/kit/ui/slider.svelte.ts';
import { scenarios } from '../../../../src/site/scenarios.ts';
import { settle, useFrames, watch } from '../play/played.ts';

useFrames();

const MOMENTS = 25;
const shownBy = (player: AnyPlayer) => ({
  caption: captionText(player.caption),
  cursor: player.cursor,
  ticks: Math.floor(player.nowTicks),
  progress: player.between && Math.min(Math.round(player.between.progress * 1000), 999),
});

for (const { page, scenario } of scenarios.filter(({ scenario }) => !scenario.preload))
  test(`${page}: ${scenario.id} is predictable from any moment`, async () => {
    const random = new Random(1);
    const player: AnyPlayer = new Player(scenario);
    const story = new Story(player, 0, () => undefined);
    const slider = new Slider(player, story, () => ({ countsEvents: false, beginsPress: false }));
    for (let presses = 0; presses < 2; presses++) {
      const button = player.buttons.find(({ unavailable }) => !unavailable);
      if (button) player.act(button.action);
      void slider.scale;
      settle(player);
    }
    const recipient: AnyPlayer = new Player(scenario);
    for (let nth = 0; nth < MOMENTS; nth++) {
      const value = random.below(slider.scale.max);
      slider.scale.move(value, random.pick(['press', 'drag'] as const));
      if (random.chance(1, 2)) slider.release(value);
      if (random.chance(1, 2)) {
        player.play();
        watch(player, random.below(6000));
        player.pause();
      }
      const sent = shownBy(player);
      await recipient.open(player.share('f'));
      // A linked run is outside the story, so it has no prompt.
      if (!player.isAtPrompt) expect.soft(shownBy(recipient), 'the link').toEqual(sent);

      const { scale } = slider;
      const before = scale.value;
      const isBack = random.chance(1, 2);
      if (!(isBack ? story.canGoBack : story.canGoForward)) continue;
      story[isBack ? 'back' : 'forward']();
      settle(player);
      expect(slider.scale).toBe(scale);
      expect
        .soft(Math.sign(scale.value - before), `from “${sent.caption}” at ${sent.cursor}`)
        .toBe(isBack ? -1 : 1);
    }
  });
