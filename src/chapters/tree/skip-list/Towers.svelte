<script lang="ts">
// The skip list with the search path, the number of comparisons, and the coin flips that determine
// each node's height.
import type { Snippet } from 'svelte';
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { raise } from './heights.ts';
import Lists from './Lists.svelte';
import { comparisons, linksOf, towersOf } from './projection.ts';
import type { skipList } from './scenario.ts';
import { END, LEVELS } from './world.ts';

interface Props {
  player: PlayerOf<typeof skipList>;
  /** A control to show next to the number of comparisons. */
  children?: Snippet;
}
let { player, children }: Props = $props();

/** The index of the coin button that is the tab stop. */
let stop = $state(0);

const now = $derived(player.state);
const towers = $derived(towersOf(now));
const passed = $derived(
  new Set(now.steps.filter(({ order }) => order === 'before').map(({ to }) => to)),
);
const last = $derived(now.steps.at(-1));
const lit = $derived(
  new Map(now.steps.map(({ level, from, to, order }) => [`${level} ${from} ${to}`, order])),
);

function toneOf(name: string): 'fresh' | 'at' | 'passed' | 'too-far' | undefined {
  if (now.fresh?.key === name) return 'fresh';
  if (name === now.target && last?.to === name) return 'at';
  if (passed.has(name)) return 'passed';
  return last?.to === name ? 'too-far' : undefined;
}

function toneOfLink(key: string) {
  const order = lit.get(key);
  if (order === undefined) return undefined;
  return order === 'before' || order === 'at' ? ('lit' as const) : ('refused' as const);
}

const columns = $derived(towers.map((tower) => ({ ...tower, tone: toneOf(tower.name) })));
const links = $derived(
  linksOf(towers, LEVELS).map((link) => ({
    ...link,
    tone: now.fresh ? undefined : toneOfLink(`${link.level} ${link.from} ${link.to}`),
    note:
      !now.fresh && lit.get(`${link.level} ${link.from} ${link.to}`) === 'after' ? 'too far' : '',
  })),
);
const searched = $derived(
  now.target === undefined
    ? 'no search'
    : `searching ${now.target}: ${now.steps.map(({ to }) => (to === END ? 'the end' : to)).join(', ')}`,
);
</script>

<div class="head">
  {@render children?.()}
  <p class="count">
    {#if now.target !== undefined}
      <strong>{comparisons(now)}</strong>
      {comparisons(now) === 1 ? 'comparison' : 'comparisons'}{now.found === undefined
        ? ' so far'
        : now.found
          ? ', found'
          : ', not found'}
      <span translate="no">
        {comparisons(now) > 0 ? 'with ' : ''}{now.steps
          .flatMap(({ to, order }) => (order === 'end' ? [] : to))
          .join(' ')}
      </span>
    {/if}
  </p>
</div>

{#snippet foot(name: string, index: number)}
  {@const height = towers[index]?.height ?? 1}
  <button
    class="coins"
    type="button"
    tabindex={index === Math.min(stop, towers.length - 1) ? 0 : -1}
    onclick={() => raise(player, name)}
    onfocus={() => (stop = index)}
    onkeydown={(event) =>
      rove(event, event.currentTarget.closest<HTMLElement>('.feet') ?? undefined, 'row')}
  >
    <span class="sr-only">{name}: height</span><span class="height">{height}</span><span
      class="sr-only"
    >
      one higher
    </span>{#each { length: Math.min(height, LEVELS - 1) }, coin (coin)}<span
        class="coin"
        aria-hidden="true"
        data-heads={coin < height - 1 ? '' : undefined}
      >
        {coin < height - 1 ? 'H' : 'T'}
      </span>{/each}
  </button>
{/snippet}

<Lists
  {columns}
  {links}
  levels={LEVELS}
  label="Skip list of {now.nodes.length} nodes; {searched}"
  {foot}
  footLabel="coin flips"
/>

<style>
.head {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  justify-content: space-between;
  min-height: 2.875rem;
}

.coins {
  display: grid;
  gap: 2px;
  align-content: start;
  justify-items: center;
  width: min(96%, 2.75rem);
  min-height: 6.1rem;
  padding: 0.3rem 0;
  background: none;
  border: var(--stroke) solid var(--line);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink);
  cursor: pointer;
}

.coins:hover {
  border-color: var(--accent);
}

.height {
  font-size: var(--text-label);
  font-weight: 700;
}

.coin {
  display: grid;
  place-items: center;
  width: 1.15rem;
  height: 1.15rem;
  line-height: 1;
  border: 1px dashed var(--line-strong);
  border-radius: 50%;
  color: var(--ink-soft);
}

.coin[data-heads] {
  border: 1px solid var(--ink);
  background: var(--band);
  color: var(--ink);
}

.count {
  margin: 0 0 0 auto;
  text-align: end;
}

.count span {
  display: block;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>
