<script lang="ts">
// The Heights tab of the skip list figure, in which a press on a node's coin flips raises the node.
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { randomHeight } from './coin.ts';
import type { Column } from './layout.ts';
import { flipsOf, towersOf } from './projection.ts';
import { SEARCH_KEY, type skipList } from './scenario.ts';
import Towers from './Towers.svelte';
import { KEYS, keyOfName, LETTERS, LEVELS } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

/** The index of the coin button that is the tab stop. */
let stop = $state(0);

const towers = $derived(towersOf(player.stateAfterBegun));
const key = $derived(
  player.run.history.actions.findLast((action) => action.do === 'search')?.key ?? SEARCH_KEY,
);

/**
 * Rebuilds the list with other heights. It repeats the search and shows its cost at once, so that
 * the reader can try many heights in a row.
 */
function rebuild(heightOf: (tower: Column) => number): void {
  const rebuilt = towers.map((tower) => ({ name: tower.name, height: heightOf(tower) }));
  const letters = rebuilt.filter(({ name }) => KEYS.includes(name));
  const built = letters.length === KEYS.length ? letters : [];
  const inserts = rebuilt
    .filter((tower) => !built.includes(tower))
    .map(({ name, height }) => ({ do: 'insert' as const, key: keyOfName(name), height }));
  const heights = built.map(({ height }) => height);
  player.actInstead([{ do: 'build', heights }, ...inserts, { do: 'search', key }]);
  player.seek(player.length);
}

/** Raises a node by one level, wrapping around to height 1 after the maximum. */
function raise(raised: string): void {
  rebuild(({ name, height }) => (name === raised ? (height % LEVELS) + 1 : height));
}
</script>

<Towers --row-height="clamp(2.25rem, (var(--stage-room, 100rem) - 14rem) / 4.5, 3rem)" {player}>
  {#snippet foot(name, index)}
    {const height = $derived(towers.find((tower) => tower.name === name)?.height ?? 1)}
    <button
      class={['flips ui-pressable ui-mono', { lower: index % 2 === 1 }]}
      type="button"
      aria-label="{name}: height {height}, one higher"
      tabindex={index === Math.min(stop, towers.length - 1) ? 0 : -1}
      onclick={() => raise(name)}
      onfocus={() => (stop = index)}
      onkeydown={(event) => rove(event, event.currentTarget.closest('.feet') ?? undefined, 'row')}
    >
      <b class="ui-ellipsis">{name}</b>
      {#each flipsOf(height) as side, nth (nth)}
        <span class="coin" aria-hidden="true">{side === 'heads' ? 'H' : 'T'}</span>
      {/each}
    </button>
  {/snippet}
</Towers>
<p class="ui-spread" style:margin-top="var(--space-2)">
  <SelectField
    label="Search for"
    options={[...new Set([...LETTERS, key])]}
    value={key}
    onchoose={(letter) => player.act({ do: 'search', key: letter })}
  />
  <button class="action" type="button" onclick={() => rebuild(randomHeight)}>
    Flip all coins
  </button>
</p>

<style>
.flips {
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
  .flips {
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
