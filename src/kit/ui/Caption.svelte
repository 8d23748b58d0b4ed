<script lang="ts">
// A figure's caption, below one dot for each step of the current action.
import type { AnyPlayer } from '../play/player.svelte.ts';
import Prose from './Prose.svelte';

let { player }: { player: AnyPlayer } = $props();

const { step } = $derived(player);
const played = $derived(step ? player.stepsOf(step.action).filter((one) => !one.isDetail) : []);
</script>

<div class="figure-caption" aria-live={player.isFollowing ? 'off' : 'polite'} aria-atomic="true">
  {#if step && played.length > 1}
    <span class="figure-steps" aria-hidden="true">
      {#each played as { index } (index)}
        <i data-reached={index <= step.index ? '' : undefined}></i>
      {/each}
    </span>
  {/if}
  <Prose text={player.caption} />
</div>
