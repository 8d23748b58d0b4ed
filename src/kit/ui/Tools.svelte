<script lang="ts">
// The panel that More opens: single events, speed, sharing on a phone, full screen, branches and the list of events.
// Its place depends on the layout of the figure (src/kit/styles/tools.css).
import { flushSync } from 'svelte';
import { SHORTCUTS } from '../play/keys.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import EventList from './EventList.svelte';
import { showFullScreen } from './full-screen.ts';

interface Props {
  player: AnyPlayer;
  figure: HTMLElement;
  onclose: () => void;
  /** Absent for a recorded run, which has no branches. */
  onstartover: (() => void) | undefined;
}
let { player, figure, onclose, onstartover }: Props = $props();

const controlNamed = (name: string): HTMLElement | null =>
  figure.querySelector(`[data-control="${name}"]`);

function close(): void {
  controlNamed('more')?.focus({ preventScroll: true });
  onclose();
}

function enlarge(): void {
  flushSync(close); // scrolls back to the position that full screen must restore
  void showFullScreen(figure);
}

function share(): void {
  close();
  controlNamed('share')?.click();
}

/** The panel may open outside the window. Closing it scrolls back, unless the reader has scrolled. */
function reveal(row: HTMLElement): () => void {
  const beforePx = scrollY;
  row.scrollIntoView({ block: 'nearest' });
  const afterPx = scrollY;
  return () => scrollY === afterPx && scrollTo(scrollX, beforePx);
}
</script>

<div class="ui-row" {@attach reveal}>
  <button
    class="action"
    type="button"
    aria-keyshortcuts={SHORTCUTS.previousEvent}
    onclick={() => player.moveByEvents(-1)}
  >
    Previous event
  </button>
  <button
    class="action"
    type="button"
    aria-keyshortcuts={SHORTCUTS.nextEvent}
    onclick={() => player.moveByEvents(1)}
  >
    Next event
  </button>
  <button class="action" type="button" onclick={() => player.changeSpeed()}>
    Speed {player.speedText}
  </button>
  {#if controlNamed('share')}
    <button
      class="action figure-tools-share"
      type="button"
      aria-label="Share a link to this moment"
      onclick={share}
    >
      Share
    </button>
  {/if}
  <button class="action figure-enlarge" type="button" onclick={enlarge}>Full screen</button>
  <span class="transport-count">
    Event {player.cursor} of {player.length}{#if player.scenario.isInVirtualTime}, at {(
        (player.entry?.timeTicks ?? 0) / 1000
      ).toFixed(1)} ms{/if}
  </span>
</div>
{#if onstartover}
  <div class="branches" role="group" aria-label="Branches">
    <span class="ui-note">Branches</span>
    {#each player.branches.list as branch (branch.id)}
      <button
        class="branch"
        type="button"
        aria-pressed={branch.id === player.branches.currentId}
        onclick={() => player.switchTo(branch.id)}
      >
        {branch.name}
      </button>
    {/each}
    <button class="action" type="button" onclick={onstartover}>Start over</button>
  </div>
{/if}
<EventList {player} />
