<script lang="ts">
// Figure: the majorities before and after a membership change, and whether any two are disjoint.
// The reader chooses the members, and the engine counts the votes.
import { letterOf } from '../../../kit/draw/nodes.ts';
import ShareWithoutRun from '../../../kit/ui/ShareWithoutRun.svelte';
import { overlapOf } from './quorum-pairs.ts';

const SERVERS = [1, 2, 3, 4, 5, 6, 7];

let before = $state([1, 2, 3]);
let after = $state([1, 2, 3, 4, 5]);

const uid = $props.id();
const joint = $derived({ voters: after, outgoing: before });
const atOnce = $derived(overlapOf({ voters: before }, { voters: after }));
const into = $derived(overlapOf({ voters: before }, joint));
const out = $derived(overlapOf(joint, { voters: after }));
const isEmpty = $derived(before.length === 0 || after.length === 0);
const letters = (ids: readonly number[]) => ids.map(letterOf).join(' ');

function toggle(list: number[], id: number): number[] {
  return list.includes(id) ? list.filter((one) => one !== id) : [...list, id].sort();
}

const sideOf = (id: number) =>
  atOnce.example?.a.includes(id) ? 'a' : atOnce.example?.b.includes(id) ? 'b' : undefined;
</script>

<section class="figure not-content" data-arithmetic aria-labelledby="{uid}-question">
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">Can an old and a new majority be disjoint?</p>
  </header>
  <div class="figure-stage ui-stack">
    {#snippet row(name: string, list: number[], choose: (next: number[]) => void)}
      <div class="ui-row" style:--gap="var(--space-1)" role="group" aria-label="Members {name}">
        <span class="name">{name}</span>
        {#each SERVERS as id (id)}
          <button
            type="button"
            aria-pressed={list.includes(id)}
            data-side={list.includes(id) ? sideOf(id) : undefined}
            onclick={() => choose(toggle(list, id))}
          >
            {letterOf(id)}
          </button>
        {/each}
      </div>
    {/snippet}
    {@render row('before', before, (next) => (before = next))}
    {@render row('after', after, (next) => (after = next))}
    <dl class="ui-stack" aria-live="polite">
      {#if isEmpty}
        <div>
          <dt>Members</dt>
          <dd>Select at least one server in each row.</dd>
        </div>
      {:else}
        <div data-verdict={atOnce.example ? 'wrong' : 'right'}>
          <dt>Direct</dt>
          <dd>
            {#if atOnce.example}
              The old majority <b>{letters(atOnce.example.a)}</b> and the new majority
              <b>{letters(atOnce.example.b)}</b> have no server in common. In total,
              {atOnce.disjoint} of the {atOnce.pairs} pairs of minimal majorities are disjoint.
            {:else}
              All {atOnce.pairs} pairs of minimal majorities overlap.
            {/if}
          </dd>
        </div>
        <div data-verdict={into.example || out.example ? 'wrong' : 'right'}>
          <dt>Joint</dt>
          <dd>
            {#if into.example || out.example}
              Some pairs are disjoint.
            {:else}
              All {into.pairs} pairs of old and joint quorums overlap, as do all
              {out.pairs} pairs of joint and new quorums.
            {/if}
          </dd>
        </div>
      {/if}
    </dl>
  </div>
  <ShareWithoutRun name="majorities" />
</section>

<style>
.name {
  width: 4.5rem;
  color: var(--ink-soft);
}

button {
  min-width: var(--target);
  min-height: var(--target);
  background: none;
  border: var(--stroke) dashed var(--line);
  border-radius: var(--radius);
  color: var(--ink-soft);
  cursor: pointer;
}

button[aria-pressed='true'] {
  border: var(--stroke) solid var(--line-strong);
  background: var(--surface);
  color: var(--ink);
  font-weight: 700;
}

button[data-side='a'] {
  border-bottom-width: 5px;
}

button[data-side='b'] {
  border-top-width: 5px;
}

dl {
  min-height: 5rem;
}

dl div {
  display: grid;
  grid-template-columns: 4.5rem minmax(0, 1fr);
}

dt {
  color: var(--ink-soft);
}

@container figure (width < 30rem) {
  .name {
    flex-basis: 100%;
  }

  dl {
    min-height: 11rem;
  }
}
</style>
