<script lang="ts">
// The panel that More opens below a figure: single events, speed, branches and the list of events.
import EventList from '../draw/EventList.svelte';
import { SHORTCUTS } from '../play/keys.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';

interface Props {
  player: AnyPlayer;
  /** Absent for a recorded run, which has no branches. */
  onstartover: (() => void) | undefined;
}
let { player, onstartover }: Props = $props();
</script>

<div class="ui-row">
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
  <span class="transport-count">
    Event {player.cursor} of {player.length}{#if player.scenario.ticksPerMs}, at {(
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
