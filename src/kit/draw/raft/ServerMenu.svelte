<script lang="ts">
// The election, with a menu in the middle of the ring for the server that the reader selects.
import type { Selection } from '../../../kit/draw/cluster-selection.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import type { ClusterScenario } from '../../../kit/worlds/raft/scenario.ts';
import { serverButtons } from './story.ts';
import VoteScene from './VoteScene.svelte';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

let root: HTMLElement;
/** The menu closes when time moves. */
let selected = $derived.by((): Selection | undefined => void [player.cursor, player.run]);

/** Time stands still while the menu is open, and continues if the reader dismisses it. */
let wasPlaying = false;

function onselect(selection: Selection | undefined): void {
  if (!selected) wasPlaying = player.playing;
  if (selection) player.pause();
  else if (wasPlaying) player.play();
  selected = selection;
}

/** A reader at the keyboard continues from the server. After a click, the figure has the focus. */
function focusServer(): void {
  if (root.contains(document.activeElement))
    root.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus({ preventScroll: true });
}

function onkeydown(event: KeyboardEvent): void {
  if (!selected || event.key !== 'Escape') return;
  event.stopPropagation(); // the same key would also close a sheet or leave full screen
  focusServer();
  onselect(undefined);
}

function onpointerdown({ target }: PointerEvent): void {
  if (!selected || (target as Element).closest('.server, .server-menu')) return;
  if (root.contains(target as Element)) onselect(undefined);
  else selected = undefined;
}
</script>

<svelte:window {onpointerdown} />

<!-- svelte-ignore a11y_no_static_element_interactions (hears Escape from the servers and the menu) -->
<div bind:this={root} {onkeydown}>
  <VoteScene state={player.state} nowTicks={player.nowTicks} {selected} {onselect}>
    {#if selected}
      {@const buttons = serverButtons(player.state, selected.id).map((button) => ({
        ...button,
        action() {
          focusServer();
          selected = undefined;
          player.act(button.action);
        },
      }))}
      <div class="server-menu" role="group" aria-label="Server {letterOf(selected.id)}">
        <Actions {player} {buttons} isSecondary />
      </div>
    {/if}
  </VoteScene>
</div>

<style>
div.server-menu {
  z-index: 3;
  inset: 54% auto auto 50%;
  translate: -50% -50%;
  padding: var(--space-1);
  background: var(--surface);
  border-radius: 6px;
  box-shadow: 0 0 0 2px var(--ink);

  & :global(.figure-actions) {
    display: grid;
    gap: var(--space-1);
    padding: 0;
    white-space: nowrap;
  }
}
</style>
