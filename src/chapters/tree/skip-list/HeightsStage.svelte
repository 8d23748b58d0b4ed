<script lang="ts">
// The Heights tab of the skip list figure, in which a press on a node's coin flips raises the node.
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { raise } from './heights.ts';
import { towersOf } from './projection.ts';
import SearchStage from './SearchStage.svelte';
import type { skipList } from './scenario.ts';
import { LEVELS } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

/** The index of the coin button that is the tab stop. */
let stop = $state(0);

const towers = $derived(towersOf(player.state));
</script>

<SearchStage
  --level-height="clamp(2.4rem, (var(--stage-room, 100rem) - 15rem) / 4, 3.25rem)"
  now={{ ...player.state, ...(player.state.large && { large: undefined, found: undefined }) }}
>
  {#snippet coins(name, index)}
    {@const height = towers[index]?.height ?? 1}
    <button
      class="ui-pressable ui-mono"
      class:lower={index % 2 === 1}
      type="button"
      aria-label="{name}: height {height}, one higher"
      tabindex={index === Math.min(stop, towers.length - 1) ? 0 : -1}
      onclick={() => raise(player, name)}
      onfocus={() => (stop = index)}
      onkeydown={(event) => rove(event, event.currentTarget.closest('.feet') ?? undefined, 'row')}
    >
      <b class="ui-ellipsis">{name}</b>
      {#each { length: Math.min(height, LEVELS - 1) }, coin (coin)}
        <span class="coin" aria-hidden="true">{coin < height - 1 ? 'H' : 'T'}</span>
      {/each}
    </button>
  {/snippet}
</SearchStage>

<style>
button {
  display: flex;
  flex: none;
  flex-direction: column;
  align-items: center;
  width: min(96%, 2.75rem);
  height: 3.75rem;
  padding: 1px 0;
  border: var(--stroke) solid var(--line);
  font-size: var(--text-min);
  line-height: 1rem;
}

b {
  display: none;
}

.coin {
  width: 1.125rem;
  border: 1px solid var(--line-strong);
  border-radius: 50%;
}

/* One column is too narrow for a finger, so the buttons alternate between two rows. */
@container figure (width < 34rem) {
  button {
    flex-flow: row wrap;
    place-content: center;
    width: 190%;
    height: var(--target);
  }

  b {
    display: block;
    width: 100%;
  }

  .coin {
    max-width: 33%;
  }

  .lower {
    margin-top: calc(var(--target) + 2px);
  }
}
</style>
