<script lang="ts">
// The Insert tab of the skip list figure, which inserts any letter and flips new coins.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { setHeights } from './heights.ts';
import { flipCoins, isKey, type skipList } from './scenario.ts';
import Towers from './Towers.svelte';
import { NODES_MAX } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

const uid = $props.id();
let typed = $state('m');
/** A counter that seeds the next coin flips. */
let throws = 1;

function search(event: SubmitEvent): void {
  event.preventDefault();
  if (isKey(typed)) player.act({ do: 'search', key: typed });
}

function insert(): void {
  if (!isKey(typed)) return;
  player.act({ do: 'insert', key: typed, height: flipCoins(200 + throws++)[0] ?? 1 });
}
</script>

<form onsubmit={search}>
  <label for="{uid}-key">A letter</label>
  <input
    class="control control-mono"
    id="{uid}-key"
    maxlength="1"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    bind:value={typed}
  />
  <button class="action" type="submit" disabled={!isKey(typed)}>Search</button>
  <button
    class="action"
    type="button"
    disabled={!isKey(typed) || player.state.nodes.length >= NODES_MAX}
    onclick={insert}
  >
    Insert
  </button>
  <button class="action" type="button" onclick={() => setHeights(player, flipCoins(++throws))}>
    Flip all coins
  </button>
</form>
<Towers {player} />

<style>
form {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
}

label {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  width: 2.75rem;
  font-size: 1rem;
  text-align: center;
}
</style>
