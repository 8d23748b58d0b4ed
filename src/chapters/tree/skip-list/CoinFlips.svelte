<script lang="ts">
// The coin flips of an insert, with one slot for each level that the new node could join.
import type { ListState } from './projection.ts';
import { LEVELS } from './world.ts';

let { fresh }: { fresh: ListState['fresh'] } = $props();

function flipFor(level: number): 'heads' | 'tails' | undefined {
  if (!fresh) return undefined;
  if (level < fresh.levels) return 'heads';
  return level === fresh.levels && fresh.isComplete ? 'tails' : undefined;
}
</script>

<div class="flips">
  <p>
    Coin flips for {#if fresh}<b class="key ui-mono ui-break" data-part={encodeURI(fresh.key)}>
        {fresh.key}
      </b>{:else}a new key{/if}
  </p>
  {#each { length: LEVELS - 1 }, index (index)}
    {@const level = index + 1}
    {@const flip = flipFor(level)}
    <p class="slot">
      <b class="coin ui-center" data-flip={flip} data-part={flip === 'tails' ? flip : undefined}>
        {flip}
      </b>
      <span class="ui-note">level {level}{flip ? (flip === 'heads' ? ': yes' : ': no') : '?'}</span>
    </p>
  {/each}
</div>

<style>
.flips {
  display: grid;
  grid-template-columns: minmax(0, 10rem) repeat(3, 4.6rem);
  align-items: center;
  justify-content: center;
  margin-top: var(--space-4);
}

.key {
  margin-inline-start: var(--space-1);
  padding: 0 var(--space-1);
  font-size: var(--text-h3);
}

.slot {
  display: grid;
  gap: var(--space-1);
  justify-items: center;
}

.coin {
  width: 3.5rem;
  height: 3.5rem;
  border: var(--stroke) dotted var(--line-strong);
  border-radius: 50%;
}

.coin[data-flip] {
  border: 4px double var(--ink);
  animation: toss calc(2 * var(--motion-step)) var(--motion-ease);
}

.coin[data-flip='heads'] {
  color: var(--on-solid);
  background: var(--c-volatile) padding-box;
  border-color: var(--c-volatile);
}

@keyframes toss {
  from {
    opacity: 0;
    translate: 0 -1.5rem;
  }
}
</style>
