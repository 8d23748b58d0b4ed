<script lang="ts">
// The opening stage of the skip list figure: a search, and a choice of tower heights.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { setHeights } from './heights.ts';
import { HEIGHTS, SOUGHT, type skipList } from './scenario.ts';
import Towers from './Towers.svelte';
import { KEYS, LEVELS } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
const PRESETS = [
  { name: 'Random heights', heights: HEIGHTS },
  { name: 'All short', heights: KEYS.map(() => 1) },
  { name: 'All tall', heights: KEYS.map(() => LEVELS) },
] as const;

const uid = $props.id();
const actions = $derived(player.run.history.actions);
const built = $derived(actions.find((action) => action.do === 'build')?.heights.join());
const sought = $derived(actions.findLast((action) => action.do === 'search')?.key ?? SOUGHT);
</script>

<Towers {player}>
  <label>
    Search for
    <select
      class="control control-mono"
      value={sought}
      onchange={({ currentTarget }) => player.act({ do: 'search', key: currentTarget.value })}
    >
      {#each LETTERS as letter (letter)}<option value={letter}>{letter}</option>{/each}
    </select>
  </label>
</Towers>
<div class="presets" role="radiogroup" aria-label="Tower heights">
  {#each PRESETS as { name, heights } (name)}
    <label class="action">
      <input
        type="radio"
        name="{uid}-heights"
        checked={heights.join() === built}
        onchange={() => setHeights(player, heights)}
      />
      {name}
    </label>
  {/each}
</div>

<style>
label {
  display: flex;
  flex: none;
  gap: var(--space-2);
  align-items: center;
  font-weight: 600;
}

.presets {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-2);
}

input {
  margin: 0;
  accent-color: var(--c-current);
}

@container figure (width < 40rem) {
  .presets {
    gap: var(--space-1);
  }

  .action {
    flex: auto;
    gap: var(--space-1);
    justify-content: center;
    padding-inline: var(--space-1);
    line-height: 1.1;
  }
}
</style>
