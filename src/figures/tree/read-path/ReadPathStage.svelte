<script lang="ts">
// The stage of the read path figure: the store's memtables and levels, and a lookup's progress
// through them.
import type { PlayerOf } from '../../../player/player.svelte.ts';
import { cachedKeys } from '../../../projections/cache.ts';
import { layoutLevels, placeOfKey, sumsOf } from './layout.ts';
import type { AskedPlace } from './projection.ts';
import type { readPath } from './scenario.ts';
import type { ReadAction } from './world.ts';

interface Props {
  player: PlayerOf<typeof readPath>;
  /** Shows the controls for lookups and for the store's options. */
  open?: boolean;
}
let { player, open = true }: Props = $props();

const CACHES = [0, 2, 4, 8, 16, 32];
const BITS = [1, 2, 4, 6, 10, 16];
const uid = $props.id();
let typed = $state('');

const now = $derived(player.state);
const rows = $derived(layoutLevels(now));
const cached = $derived(cachedKeys(now.cache));
const from = $derived(new Map(now.reading?.touched.map(({ block, from }) => [block, from])));
const lastTouched = $derived(now.reading?.touched.at(-1)?.block);
const isOfBlock = $derived(/^(table\.block|cache)/.test(player.entry?.event.type ?? ''));
const isOver = $derived(now.reading?.value !== undefined || now.reading?.keys !== undefined);
const line = $derived(
  now.reading && now.reading.key !== '' ? placeOfKey(now.reading.key) : undefined,
);
const percent = (part: number) => `${part * 100}%`;
const withCurrent = (values: readonly number[], value: number) =>
  values.includes(value) ? values : [...values, value].sort((a, b) => a - b);

function words({ filter, answer }: AskedPlace): string {
  if (filter === 'no') return 'filter: no';
  if (answer === 'nothing') return filter === 'maybe' ? 'false positive' : 'no entry';
  return answer === 'merge' ? 'operand' : 'found';
}

function ask(event: SubmitEvent): void {
  event.preventDefault();
  if (typed !== '') player.act({ do: 'get', key: typed });
}

/** Reruns the same reads with different store options. */
function reopen(change: { cacheBlocks?: number; bitsPerKey?: number }): void {
  const { history } = player.run;
  const actions = history.actions.map(
    (action): ReadAction => (action.do === 'open' ? { ...action, ...change } : action),
  );
  player.replace({ ...history, actions }, 'another store');
  player.seek(player.length);
}
</script>

{#if open}
  <div class="knobs">
    <label>
      <span>Cache, blocks</span>
      <select class="control control-mono" value={now.setup.cacheBlocks} onchange={({ currentTarget }) => reopen({ cacheBlocks: Number(currentTarget.value) })}>
        {#each withCurrent(CACHES, now.setup.cacheBlocks) as value (value)}<option {value}>{value}</option>{/each}
      </select>
    </label>
    <label>
      <span>Filter bits</span>
      <select class="control control-mono" value={now.setup.bitsPerKey} onchange={({ currentTarget }) => reopen({ bitsPerKey: Number(currentTarget.value) })}>
        {#each withCurrent(BITS, now.setup.bitsPerKey) as value (value)}<option {value}>{value}</option>{/each}
      </select>
    </label>
    <form onsubmit={ask}>
      <label for="{uid}-key">Any key</label>
      <input class="control control-mono" id="{uid}-key" type="text" maxlength="24" pattern="[ -~]+" placeholder="order 017" autocomplete="off" spellcheck="false" autocapitalize="off" bind:value={typed} />
      <button class="action" type="submit" disabled={now.floors.tables.length === 0}>Get</button>
    </form>
  </div>
{/if}

<ol class="floors" aria-label="Sources, newest first">
  {#each rows as row (row.id)}
    <li>
      <span class="name">{row.name}</span>
      <span
        class="strip"
        role="img"
        aria-label={row.boxes.length > 0
          ? `${row.boxes.length} blocks, ${row.boxes.filter(({ key }) => cached.has(key)).length} of them in the cache`
          : `${row.ticks.length} keys in memory`}
      >
        {#each row.ticks as x (x)}<span class="tick" style:inset-inline-start={percent(x)}></span>{/each}
        {#each row.boxes as box (box.key)}
          <span
            class="block"
            data-cached={cached.has(box.key) ? '' : undefined}
            data-from={from.get(box.key)}
            data-current={isOfBlock && box.key === lastTouched ? '' : undefined}
            title={box.title}
            style:inset-inline-start={percent(box.x)}
            style:width={percent(box.width)}
          ></span>
        {/each}
        {#if line !== undefined}<span class="line" style:inset-inline-start={percent(line)}></span>{/if}
      </span>
      <span class="status">
        {#each row.asked as { turn, at } (turn)}
          <span class="asked" data-ends={at.ends ? '' : undefined}
            ><span class="turn">{turn}</span>{row.id.startsWith('level') ? `${at.place}, ` : ''}{words(at)}</span
          >
        {:else}
          {#if isOver && now.reading?.kind === 'get'}<span class="not">not needed</span>{/if}
        {/each}
      </span>
    </li>
  {/each}
</ol>
<p class="note">
  Keys increase from left to right. Each box is a block: <span class="sample" data-cached></span> in the
  cache, <span class="sample" data-from="file"></span> just read from disk. The line marks the key.
</p>
<dl class="sums">
  {#each sumsOf(now) as [name, value] (name)}
    <div><dt>{name}</dt><dd>{value}</dd></div>
  {/each}
</dl>

<style>
  .knobs {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-6);
    margin-bottom: var(--space-3);
  }

  .knobs label,
  form {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--text-label);
    color: var(--ink-soft);
  }

  input {
    width: 9rem;
    min-width: 0;
  }

  .floors {
    display: grid;
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    list-style: none;
  }

  li {
    display: grid;
    grid-template-columns: 9rem minmax(0, 1fr) 12.5rem;
    gap: var(--space-3);
    align-items: center;
    min-height: 1.9rem;
    margin: 0;
    font-size: var(--text-label);
  }

  .name {
    font-weight: 600;
  }

  .strip {
    position: relative;
    height: 1.6rem;
    background: var(--band);
    border-block-end: 1px solid var(--line-strong);
  }

  .tick {
    position: absolute;
    top: 4px;
    bottom: 4px;
    width: 0;
    border-inline-start: 3px dashed var(--c-volatile);
  }

  .block,
  .sample {
    box-sizing: border-box;
    background: var(--surface);
    border: 1.5px solid var(--c-durable);
  }

  .block {
    position: absolute;
    top: 2px;
    bottom: 2px;
  }

  .sample {
    display: inline-block;
    width: 1.4em;
    height: 1em;
    vertical-align: -0.15em;
  }

  /* A dot marks a cached block. */
  :is(.block, .sample)[data-cached] {
    background: radial-gradient(circle at center, var(--c-volatile) 0 3.2px, transparent 3.8px)
      var(--c-volatile-wash);
  }

  .block[data-from='cache'] {
    border-width: 3px;
    border-color: var(--c-volatile);
  }

  :is(.block, .sample)[data-from='file'] {
    background: var(--c-durable);
    border-color: var(--c-durable);
  }

  .block[data-current] {
    z-index: 1;
    outline: 2.5px solid var(--c-current);
    outline-offset: 1px;
  }

  .line {
    position: absolute;
    top: -0.25rem;
    bottom: -0.25rem;
    z-index: 2;
    width: 2px;
    translate: -1px 0;
    background: var(--c-current);
    pointer-events: none;
  }

  .status {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
  }

  .asked {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    white-space: nowrap;
  }

  .asked[data-ends] {
    font-weight: 600;
    color: var(--c-current);
  }

  .turn {
    display: grid;
    place-items: center;
    flex: none;
    width: 1.3rem;
    height: 1.3rem;
    border: 2px solid currentColor;
    border-radius: 50%;
    font-family: var(--font-mono);
    font-size: var(--text-min);
    font-weight: 700;
  }

  .not,
  .note {
    color: var(--ink-soft);
  }

  .note {
    margin: var(--space-3) 0 0;
    font-size: var(--text-min);
  }

  @container figure (width < 40rem) {
    li {
      grid-template-columns: auto minmax(0, 1fr);
      gap: 0 var(--space-2);
      min-height: 3.35rem;
      align-content: center;
    }

    .strip {
      grid-row: 2;
      grid-column: 1 / -1;
    }

    .status {
      justify-content: end;
    }

    form {
      width: 100%;
    }

    input {
      flex: 1;
    }
  }
</style>
