// Answers a press on an object of a chapter's drawing that is not a button. The object performs the
// action that its `data-action` attribute has as JSON, or else shows its referral (referrals.ts).

import { startedPlayer } from '../kit/page/started-player.ts';
import type { AnyPlayer } from '../kit/play/player.svelte.ts';
import { REFERRALS } from './referrals.ts';

/** Handles a `click` or a `pointerover` event in a figure's stage. */
export async function answer(type: string, target: Element, stage: HTMLElement): Promise<void> {
  const figure = stage.closest('[data-figure]') as HTMLElement;
  const action = target.closest('[data-action]')?.getAttribute('data-action');
  const isFirstTab = stage.getAttribute('aria-labelledby')?.endsWith('-stage') ?? true;
  const referrals = Object.entries((isFirstTab && REFERRALS[figure.dataset['figure']!]) || {});
  const referral = referrals.find(([selector]) => stage.contains(target.closest(selector)))?.[1];
  stage.style.cursor = action || referral ? 'pointer' : '';
  if (type !== 'click' || !(action || referral)) return;
  const player = await startedPlayer<AnyPlayer>(figure);
  if (player.isPreloading) return; // an action would cancel the press that is waiting
  if (action) return player.act(JSON.parse(action));
  const hint = player.playing ? [' Press Play to continue.'] : [];
  player.pause(); // a notice would otherwise skip the rest of the run
  player.notify([...(referral ?? []), ...hint]);
  // On a phone, the first screen can end above the caption.
  const caption = figure.querySelector('.figure-caption');
  if (caption && caption.getBoundingClientRect().bottom > innerHeight)
    caption.scrollIntoView({ block: 'nearest' });
}
