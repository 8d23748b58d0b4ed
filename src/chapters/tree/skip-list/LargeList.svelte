<script lang="ts">
// A large skip list as one line per level, on which the path of a search forms a staircase. Below
// it is a linked list of the same keys, on the same scale.
import { cssPercent, grouped } from '../../../kit/text/format.ts';
import type { LargeSearch } from './large.ts';
import { comparisons, type ListState } from './projection.ts';

let { now, search }: { now: ListState; search: LargeSearch } = $props();

const x = (key: number) => cssPercent(key, search.keys);
</script>

{#snippet heading(name: string, part: string, count: number)}
  <p class="ui-spread">
    <b>{name}</b>
    <span class="cost" data-part={part}>
      <b>{grouped(count)}</b> comparison{count === 1 ? '' : 's'}
    </span>
  </p>
{/snippet}

{@render heading('Skip list', 'skip-list', comparisons(now))}
<ol data-part="list" aria-label="Levels, from the top">
  <li class="row ui-note">
    <span>nodes</span>
    <span class="track"><b style:left={x(search.target)}>key {grouped(search.target)}</b></span>
  </li>
  {#each search.levels as { nodes, keys, from, to, stops }, row (row)}
    <li class="row">
      <span class="ui-mono">{grouped(nodes)}</span>
      <span class={['track level', { dense: !keys }]}>
        {#each keys ?? [] as key (key)}<i class="dot" style:left={x(key)}></i>{/each}
        <i class="target" style:left={x(search.target)}></i>
        {#if row < now.descended}
          <i class={['path', { first: row === 0 }]} style:left={x(from)} style:width={x(to - from)}
          ></i>
          {#each stops as key (key)}<i class="stop" style:left={x(key)}></i>{/each}
        {/if}
      </span>
    </li>
  {/each}
</ol>
{@render heading('Plain linked list', 'linked-list', now.walked)}
<p class="row plain">
  <span class="ui-mono">{grouped(search.keys)}</span>
  <span class="track dense">
    <i class="target" style:left={x(search.target)}></i>
    <i class="walk" style:width={x(now.walked)}></i>
  </span>
</p>

<style>
ol {
  display: grid;
  grid-auto-rows: minmax(0, 1fr);
  height: clamp(11rem, 34cqi, 13rem); /* the height of the small list */
  margin-block: var(--space-1) var(--space-3);
}

.cost {
  padding-inline: var(--space-1);
}

.cost b {
  font-family: var(--font-mono);
  font-size: var(--text-h3);
  line-height: var(--leading-tight);
  color: var(--c-current);
}

.row {
  display: grid;
  grid-template-columns: 3.75rem 1fr;
  gap: var(--space-2);
  text-align: end;
}

.row > :first-child {
  align-self: center;
}

.plain {
  height: 1.75rem;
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
  background: repeating-linear-gradient(90deg, var(--line-strong) 0 1px, transparent 0 3px) center /
    100% 9px no-repeat;
}

.dot {
  width: 3px;
  height: 11px;
  background: var(--ink-soft);
}

.target {
  height: 100%;
  border-left: var(--stroke) dashed var(--ink);
}

/* The path drops from the level above, then runs to the right. */
.path {
  height: 100%;
  translate: -1.5px calc(1.5px - 100%);
  border: solid var(--c-current);
  border-width: 0 0 3px 3px;
}

.first {
  border-left: 0;
}

.stop {
  width: 11px;
  height: 11px;
  background: var(--c-current);
  border-radius: 50%;
}

.walk {
  left: 0;
  height: 13px;
  translate: 0 -50%;
  background: var(--c-current);
}
</style>
