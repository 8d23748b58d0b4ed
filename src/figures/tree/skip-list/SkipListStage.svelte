<script lang="ts">
// The stage of the skip list figure: the list, the search path, and the coin flips that determine
// each node's height.
import { rove } from '../../../marks/roving.ts';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import Lists from './Lists.svelte';
import { comparisons, linksOf, towersOf } from './projection.ts';
import { flipCoins, isKey, type skipList } from './scenario.ts';
import { END, KEYS, LEVELS, type ListAction, NODES_MAX } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

const uid = $props.id();
let typed = $state('m');
/** The index of the coin button that is the tab stop. */
let stop = $state(0);
/** A counter that seeds the next coin flips. */
let throws = 1;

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
  })),
);
const searched = $derived(
  now.target === undefined
    ? 'no search'
    : `searching ${now.target}: ${now.steps.map(({ to }) => (to === END ? 'the end' : to)).join(', ')}`,
);

/** Reruns the history with different heights. */
function rebuild(change: (action: ListAction) => ListAction): void {
  const { history } = player.run;
  player.replace({ ...history, actions: history.actions.map(change) }, 'other heights');
  player.seek(player.length);
}

function setAll(heights: readonly number[]): void {
  rebuild((action) => (action.do === 'build' ? { ...action, heights } : action));
}

const next = (height: number) => (height % LEVELS) + 1;

/** Raises a node by one level, wrapping around to height 1 after the maximum. */
function flip(key: string): void {
  const nth = KEYS.indexOf(key);
  rebuild((action) => {
    if (action.do === 'build')
      return { ...action, heights: action.heights.map((h, i) => (i === nth ? next(h) : h)) };
    return action.do === 'insert' && action.key === key
      ? { ...action, height: next(action.height) }
      : action;
  });
}

function insert(): void {
  if (!isKey(typed)) return;
  player.act({ do: 'insert', key: typed, height: flipCoins(200 + throws++)[0] ?? 1 });
}
</script>

<div class="knobs">
  <form
    onsubmit={(event) => {
      event.preventDefault();
      if (isKey(typed)) player.act({ do: 'search', key: typed });
    }}
  >
    <label for="{uid}-key">A letter</label>
    <input id="{uid}-key" maxlength="1" autocomplete="off" autocapitalize="off" spellcheck="false" bind:value={typed} />
    <button class="action" type="submit" disabled={!isKey(typed)}>Search</button>
    <button class="action" type="button" disabled={!isKey(typed) || now.nodes.length >= NODES_MAX} onclick={insert}>Insert</button>
  </form>
  <div class="presets">
    <button class="action" type="button" onclick={() => setAll(KEYS.map(() => 1))}>All 1</button>
    <button class="action" type="button" onclick={() => setAll(KEYS.map(() => LEVELS))}>All {LEVELS}</button>
    <button class="action" type="button" onclick={() => setAll(flipCoins(++throws))}>Flip all coins</button>
  </div>
</div>

{#snippet foot(name: string, index: number)}
  {@const height = towers[index]?.height ?? 1}
  <button
    class="coins"
    type="button"
    tabindex={index === Math.min(stop, towers.length - 1) ? 0 : -1}
    onclick={() => flip(name)}
    onfocus={() => (stop = index)}
    onkeydown={(event) => rove(event, event.currentTarget.closest<HTMLElement>('.feet') ?? undefined, 'row')}
    ><span class="sr-only">{name}: height</span><span class="height">{height}</span><span class="sr-only"
      >one higher</span
    >{#each { length: Math.min(height, LEVELS - 1) }, coin (coin)}<span
        class="coin"
        aria-hidden="true"
        data-heads={coin < height - 1 ? '' : undefined}>{coin < height - 1 ? 'H' : 'T'}</span
      >{/each}</button
  >
{/snippet}

<Lists
  {columns}
  {links}
  levels={LEVELS}
  label="Skip list of {now.nodes.length} nodes; {searched}"
  {foot}
  footLabel="coins"
/>
<p class="count">
  {#if now.target === undefined}
    No search yet. Press a node’s coins to add a level.
  {:else}
    <code>{now.target}</code>: <strong>{comparisons(now)}</strong>
    {comparisons(now) === 1 ? 'key' : 'keys'} compared{now.found === undefined ? ' so far' : now.found ? ', found' : ', not found'}.
    {#if now.steps.length > 0}
      <span>{now.steps.map(({ to, order }) => (order === 'end' ? '|' : to)).join(' ')}</span>
    {/if}
  {/if}
</p>

<style>
  .knobs,
  form,
  .presets {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    align-items: center;
  }

  .knobs {
    justify-content: space-between;
    gap: var(--space-2) var(--space-6);
    margin-bottom: var(--space-3);
  }

  label {
    font-size: var(--text-label);
    color: var(--ink-soft);
  }

  input {
    width: 2.75rem;
    min-height: var(--target);
    text-align: center;
    background: var(--surface);
    border: var(--stroke) solid var(--line-strong);
    border-radius: var(--radius);
    font-family: var(--font-mono);
    font-size: 1rem;
    color: var(--ink);
  }

  .action {
    padding-inline: var(--space-3);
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
    min-height: 3.2rem;
    margin: var(--space-3) 0 0;
    font-size: var(--text-ui);
  }

  .count span {
    margin-left: var(--space-2);
    font-family: var(--font-mono);
    color: var(--ink-soft);
  }
</style>
