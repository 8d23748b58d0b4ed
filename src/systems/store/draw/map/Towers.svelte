<script lang="ts">
// A skip list: a tower above each entry, and a line of links on each level. The links that the
// current search has followed are highlighted.
import type { Snippet } from 'svelte';
import type { Entry } from '../../lsm/state.ts';
import { HEIGHT_MAX } from '../../lsm/world.ts';
import { hueOf, lengthOf, searchLevels } from './layout.ts';

interface Props {
  entries: readonly Entry[];
  /** The key of the current search, if any. */
  sought: string | undefined;
  card: Snippet<[Entry]>;
}
let { entries, sought, card }: Props = $props();

const path = $derived(sought === undefined ? [] : [...searchLevels(entries, sought), 0]);
/** Returns the number of levels on which a link leads to this entry or past it. */
const linksAt = (index: number): number =>
  Math.max(...entries.slice(index).map(({ height = 1 }) => height));
</script>

<div class="list" style:--levels={HEIGHT_MAX}>
  {#each entries as entry, index (entry.sequence)}
    {const { key, height = 1 } = $derived(entry)}
    <div class="column" style:--hue={hueOf(key)} style:--length={lengthOf(entry)}>
      {@render card(entry)}
      {#each { length: linksAt(index) }, level (level)}
        <i class={{ floor: level < height }}>
          <span class={{ followed: path[index] === level }}></span>
          {#if level < linksAt(index + 1)}<span class={{ followed: path[index + 1] === level }}
            ></span>{/if}
        </i>
      {/each}
    </div>
  {/each}
</div>

<style>
/* The left border is the head of the list. */
.list {
  display: flex;
  min-width: 0;
  height: calc(var(--card-height) + var(--levels) * var(--floor));
  border-inline-start: 4px solid var(--c-volatile);
}

.column {
  display: flex;
  flex-direction: column-reverse;
  align-items: center;
  flex-shrink: var(--length);
  width: calc(max(var(--card-width), var(--length) * 0.58 * var(--card-text)) + 0.75rem);
  min-width: 0;
}

.column > :global(.entry) {
  max-width: calc(100% - 3px);
}

i {
  position: relative;
  display: flex;
  align-items: center;
  flex: none;
  width: 100%;
  height: var(--floor);
}

/* The halves of a link, before and after the middle of the column. */
span {
  width: 50%;
  border-top: 1px solid var(--c-volatile);
}

.followed {
  border-top: 3px solid var(--c-current);
}

.floor::after {
  position: absolute;
  z-index: 1;
  inset: 0 calc(50% - 0.7rem) 1px;
  content: '';
  background: oklch(0.68 0.13 var(--hue));
  border-radius: 2px;
}
</style>
