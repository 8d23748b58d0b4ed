// Connects a lab's player to its saved run (saved-run.ts).

import { onMount } from 'svelte';
import { decodeLink } from '../play/link.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { carriedWrite } from './carried-write.ts';
import { clearLink, figureOfLink } from './link-figure.ts';
import { savedRun, saveRun } from './saved-run.ts';

export const isEmbedded = (): boolean => document.documentElement.hasAttribute('data-alone');

/** Restores the run when the calling component mounts, and saves each later change. */
export function keepRun(player: AnyPlayer): void {
  const { scenario } = player;
  onMount(() => {
    const saved = isEmbedded() ? undefined : savedRun(scenario);
    if (saved) player.restore(saved);
  });

  // A reload during playback shows the result, so that the next press continues the run.
  $effect(() => {
    const { branches, playing } = player;
    const cursor = playing ? player.length : player.cursor;
    if (!isEmbedded()) saveRun(scenario, { branches, cursor });
  });

  // A link in the URL outranks the saved run, so it is removed once the run differs from it.
  $effect(() => {
    const { actions } = player.run.history;
    if (player.playing && carriedWrite(location.hash)) clearLink();
    if (!player.playing || figureOfLink(location.hash) !== scenario.id) return;
    const opened = decodeLink(location.hash, scenario);
    const linked = opened.ok && opened.shared.history.actions;
    if (JSON.stringify(linked) !== JSON.stringify(actions)) clearLink();
  });
}
