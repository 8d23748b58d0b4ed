<script lang="ts">
// A large skip list as one line per level, on which the path of a search forms a staircase.
import { cssPercent, grouped } from '../../../kit/ui/format.ts';
import type { LargeSearch } from './large.ts';

let { search, descended }: { search: LargeSearch; descended: number } = $props();

const x = (key: number) => cssPercent(key, search.keys);
</script>

<ol data-part="list" aria-label="Levels, from the top">
  <li class="ui-note">
    <span>nodes</span>
    <span class="track"><b style:left={x(search.target)}>key {grouped(search.target)}</b></span>
  </li>
  {#each search.levels as { nodes, keys, from, to }, row (row)}
    <li>
      <span class="ui-mono">{grouped(nodes)}</span>
      <span class="track level" class:dense={!keys}>
        {#each keys ?? [] as key (key)}<i class="dot" style:left={x(key)}></i>{/each}
        {#if row < descended}
          <i class="path" style:left={x(from)} style:width={x(to - from)}></i>
        {/if}
      </span>
    </li>
  {/each}
</ol>

<style>
ol {
  display: grid;
  grid-auto-rows: minmax(0, 1fr);
  height: 13rem; /* the height of the small list */
}

li {
  display: grid;
  grid-template-columns: 3.75rem 1fr;
  gap: var(--space-2);
  text-align: end;
}

li > :first-child {
  align-self: center;
}

.track {
  position: relative;
}

.track > * {
  position: absolute;
  top: 50%;
  translate: -50% -50%;
  white-space: nowrap;
}

.level {
  background: linear-gradient(var(--line-strong) 0 0) center / 100% 1px no-repeat;
}

.dense {
  background: repeating-linear-gradient(90deg, var(--ink-soft) 0 1px, transparent 0 3px) center /
    100% 9px no-repeat;
}

.dot {
  width: 3px;
  height: 11px;
  background: var(--ink);
}

/* The path drops from the level above, then runs to the right. */
.path {
  height: 100%;
  translate: 0 -100%;
  border: solid var(--c-current);
  border-width: 0 0 3px 3px;
}
</style>
