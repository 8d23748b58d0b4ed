<script lang="ts">
// The sorted list as a column of keys. A vertical rule marks the keys in the requested range.
import type { Effort, OrderState } from './projection.ts';
import { isInRange } from './world.ts';

let { state }: { state: OrderState } = $props();

const effort: Effort = $derived(state.efforts.sorted);
</script>

<ol class="sorted" aria-label="Sorted list">
  {#each state.sorted as key (key)}
    <li
      data-in={state.range && isInRange(key, state.range) ? '' : undefined}
      data-here={state.at === key ? '' : undefined}
    >
      <span
        class="shape entry"
        data-concept="volatile"
        data-current={state.at === key ? '' : undefined}
        data-tone={effort.tones.get(key)}
      >
        {key}
      </span>
    </li>
  {/each}
</ol>

<style>
.sorted {
  display: grid;
  grid-template-rows: repeat(16, 1.625rem);
  margin: 0;
  padding: 0;
  font-size: var(--text-label);
  list-style: none;
}

li {
  display: flex;
  align-items: center;
  margin: 0;
  padding-inline-start: var(--space-2);
  border-block-start: 1px solid var(--line);
  border-inline-start: 4px solid var(--line);
}

li[data-in] {
  border-inline-start-color: var(--ink);
}

li[data-here] {
  background: var(--accent-wash);
}

.entry {
  display: inline-flex;
  height: 1.1875rem;
  padding: 0 var(--space-1);
  align-items: center;
  font-family: var(--font-mono);
  font-weight: 600;
}

.entry[data-tone='touched'] {
  background: var(--band);
  border-color: var(--ink-soft);
}

.entry[data-tone='taken'] {
  background: var(--ink);
  border-style: solid;
  border-color: var(--ink);
  color: var(--ground);
}
</style>
