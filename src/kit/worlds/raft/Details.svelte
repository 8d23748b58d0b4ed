<script lang="ts">
// Wraps a detailed view of an opening figure. It adds the scenario's full row of actions, and
// switches the caption to one sentence per event.
import { onMount, type Snippet } from 'svelte';
import type { AnyPlayer } from '../../play/player.svelte.ts';
import Actions from '../../ui/Actions.svelte';
import { NarratedPlayer } from './narrated-player.svelte.ts';

interface Props {
  player: AnyPlayer;
  /** False in a figure that already shows the row of actions below its stage. */
  hasActions?: boolean;
  children: Snippet;
}
let { player, hasActions = true, children }: Props = $props();

onMount(() => {
  const narrated = player;
  if (!(narrated instanceof NarratedPlayer)) return;
  narrated.detailCount++;
  return () => narrated.detailCount--;
});
</script>

{@render children()}
{#if hasActions}
  <Actions
    {player}
    buttons={player.buttons.map((button) => ({
      ...button,
      label: player.scenario.label(button.action),
    }))}
  />
{/if}
