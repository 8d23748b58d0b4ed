// The size and the keys of a figure that has the screen to itself, in full screen or as an embed.

import { controlByKey } from '../play/keys.ts';
import type { Playback, Stepper } from '../play/playback.svelte.ts';

/** The width at which figures use their widest layout. A wider window enlarges them. */
export const WIDTH_PX = 960;

/** A presentation remote sends Page Up and Page Down, or arrows, whichever element has the focus. */
export function controlFromAnywhere(figure: Element, event: KeyboardEvent): void {
  const player: Playback | undefined = Reflect.get(figure, 'ferrisFigure');
  const stepper: Stepper = Reflect.get(figure, 'ferrisStory') ?? player;
  if (player) controlByKey(player, stepper, event);
  const isTaken = event.defaultPrevented || (event.target as Element).matches('textarea, select');
  if (!player || isTaken || event.ctrlKey || !event.key.startsWith('Page')) return;
  event.preventDefault();
  if (event.key === 'PageUp') stepper.back();
  else stepper.forward();
}
