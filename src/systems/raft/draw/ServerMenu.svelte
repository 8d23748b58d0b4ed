<script lang="ts">
// Gives a drawing of a cluster a menu for the server that the reader selects.
import type { Snippet } from 'svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import type { RaftAction } from '../actions.ts';
import type { RaftState } from '../projection/state.ts';
import type { RaftScenario } from '../scenario.ts';
import type { Selection } from './selection.ts';

/** The props that a drawing passes on to its RaftCluster. */
interface Selecting {
  readonly selected: Selection | undefined;
  readonly onselect: (selection: Selection | undefined) => void;
  readonly children: Snippet;
}

interface Props {
  player: PlayerOf<RaftScenario>;
  buttonsOf: (state: RaftState, node: number) => readonly ActionButton<RaftAction>[];
  drawing: Snippet<[Selecting]>;
}
let { player, buttonsOf, drawing }: Props = $props();

/** Above a server, the gap leaves room for its crown or its tag. */
const [GAP_BELOW_PX, GAP_ABOVE_PX] = [8, 19];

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

/** Opens the menu below or above its server, whichever side has more room. */
function place(menu: HTMLElement): void {
  const server = root.querySelector<HTMLElement>(`.server[data-node="${selected?.id}"]`);
  if (!server?.offsetParent) return;
  const { offsetLeft: centerX, offsetTop: centerY, offsetHeight, offsetParent: scene } = server;
  const isBelow = centerY < scene.clientHeight / 2;
  const distance = (offsetHeight + menu.offsetHeight) / 2;
  const left = Math.min(centerX - menu.offsetWidth / 2, scene.clientWidth - menu.offsetWidth);
  menu.style.left = `${Math.max(0, left)}px`;
  menu.style.top = `${centerY + (isBelow ? distance + GAP_BELOW_PX : -distance - GAP_ABOVE_PX)}px`;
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
  {@render drawing({ selected, onselect, children: menu })}
</div>

{#snippet menu()}
  {#if selected}
    {const buttons = $derived(
      buttonsOf(player.state, selected.id).map((button) => ({
        ...button,
        action() {
          focusServer();
          selected = undefined;
          player.act(button.action);
        },
      })),
    )}
    <div
      class="server-menu"
      role="group"
      aria-label="Server {letterOf(selected.id)}"
      {@attach place}
    >
      <Actions {player} {buttons} isSecondary />
    </div>
  {/if}
{/snippet}

<style>
div.server-menu {
  z-index: 3;
  width: max-content;
  translate: 0 -50%;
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
