<script lang="ts">
// The opening stage of the read path figure: the store's levels, and three gets to try.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Levels from './Levels.svelte';
import { KEYS, type readPath } from './scenario.ts';

let { player }: { player: PlayerOf<typeof readPath> } = $props();

const GETS = [
  { key: KEYS.fresh, note: 'a recent key' },
  { key: KEYS.deep, note: 'an old key' },
  { key: KEYS.missing, note: 'a missing key' },
] as const;
</script>

<Levels now={player.state} />
<div class="gets" role="group" aria-label="Actions">
  {#each GETS as { key, note } (key)}
    <button
      class="action"
      type="button"
      disabled={player.state.floors.tables.length === 0}
      onclick={() => player.act({ do: 'get', key })}
    >
      Get {key} <small>{note}</small>
    </button>
  {/each}
</div>

<style>
.gets {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-3);
}

small {
  font-size: var(--text-label);
  font-weight: 400;
}

@container figure (width < 44rem) {
  .action {
    flex: 1;
    flex-direction: column;
    gap: 0;
    justify-content: center;
    padding: 0;
    font-size: var(--text-label);
    line-height: 1.2;
  }
}
</style>
