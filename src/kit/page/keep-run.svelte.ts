// Connects a lab's player to its saved run (saved-run.ts).

import { on } from 'svelte/events';
import { currentBranch } from '../play/branches.ts';
import { isSame, prepare } from '../play/history.ts';
import { decodeLink } from '../play/link.ts';
import { clearLink, figureOfLink } from '../play/link-figure.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { AnyScenario } from '../play/scenario.ts';
import { carriedWrite } from './carried-write.ts';
import { savedRun, saveRun } from './saved-run.ts';

export const isEmbedded = (): boolean =>
  globalThis.document?.documentElement.hasAttribute('data-alone');

/** Replays the saved run in slices, and returns a function that shows it and saves each change. */
export async function loadRun(scenario: AnyScenario): Promise<(player: AnyPlayer) => () => void> {
  const saved = isEmbedded() ? undefined : savedRun(scenario);
  if (saved) await prepare(scenario, currentBranch(saved.branches).history);
  return (player) => {
    player.keepsBranches = true;
    if (saved) player.restore(saved);
    return $effect.root(() => saveChanges(scenario, player));
  };
}

function saveChanges(scenario: AnyScenario, player: AnyPlayer): () => void {
  let { place } = player;
  // A reload during a press shows its result, so that the next press continues the run.
  $effect(() => {
    if (player.isEdited || isEmbedded()) return;
    const cursor = player.isPlayingPress ? player.length : player.cursor;
    place = { branches: player.branches, cursor };
    saveRun(scenario, place);
  });

  // A link in the URL outranks the saved run, so it is removed once the run has left it.
  let previous = player.run.history;
  $effect(() => {
    const [before, { history }] = [previous, player.run];
    previous = history;
    if (player.playing && carriedWrite(location.hash)) clearLink();
    if (figureOfLink(location.hash) !== scenario.id) return;
    const opened = decodeLink(location.hash, scenario);
    const linked = opened.ok && opened.shared.history;
    if (linked ? isSame(linked, before) && !isSame(linked, history) : player.playing) clearLink();
  });

  // Back can show a cached page, whose run a later visit to the lab has continued.
  return on(window, 'pageshow', ({ persisted }) => {
    const saved = persisted && !isEmbedded() && savedRun(scenario);
    if (saved && JSON.stringify(saved) !== JSON.stringify(place)) location.reload();
  });
}
