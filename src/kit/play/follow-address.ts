// Keeps a figure in sync with the page URL. Following a share link always shows the linked
// position, and the Back button restores the previous one.

import { figureOfLink, onNewAddress, reveal } from './link-figure.ts';
import type { AnyPlayer } from './player.svelte.ts';

/**
 * Opens share links for figure `id`, now and on URL changes. Calls `opened` after the first check.
 */
export function followAddress(
  root: HTMLElement,
  id: string,
  player: AnyPlayer,
): { readonly opened: Promise<void>; stop(): void } {
  /** The position before the link was followed. */
  let left: { readonly address: string; readonly place: AnyPlayer['place'] } | undefined;

  const open = async () => {
    if (figureOfLink(location.hash) !== id) return;
    reveal(root);
    await player.open(location.hash);
    // Scroll after the next render, because the new state may have a different height.
    requestAnimationFrame(() => reveal(root));
  };

  const follow = ({ oldURL, newURL }: HashChangeEvent) => {
    const isFromHere = figureOfLink(new URL(oldURL).hash) === id;
    if (figureOfLink(new URL(newURL).hash) === id) {
      if (!isFromHere) left = { address: oldURL, place: player.place };
      void open();
    } else if (isFromHere && left?.address === newURL) player.restore(left.place);
  };

  return { stop: onNewAddress(follow), opened: open() };
}
