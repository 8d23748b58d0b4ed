<script lang="ts">
// The detailed view of a Bloom filter: its parameters, the bit array with the current key's probes
// marked, and the false positive count so far.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import type { FilterAction } from './filter.ts';
import { cellsOf, FEW_CELLS, setCount } from './projection.ts';
import { BITS_MAX, type bloom, percentText } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof bloom>;
  fixedKeys?: boolean;
}
let { player, fixedKeys = false }: Props = $props();

const KEYS_SHOWN = 16;

const uid = $props.id();
let typed = $state('');

const now = $derived(player.state);
const { cells, perCell } = $derived(cellsOf(now));
/** Maps a cell to the one-based numbers of the probes that hit it, and whether one found a 0. */
const probed = $derived.by(() => {
  const found = new Map<number, { numbers: number[]; zero: boolean; looked: boolean }>();
  for (const [index, place] of (now.shown?.places ?? []).entries()) {
    const cell = Math.floor(place / perCell);
    const { numbers = [], zero = false, looked = false } = found.get(cell) ?? {};
    const { firstZero = -1 } = now.shown ?? {};
    found.set(cell, {
      numbers: [...numbers, index + 1],
      zero: zero || index === firstZero,
      looked: looked || firstZero < 0 || index <= firstZero,
    });
  }
  return found;
});
/** Labels a cell with its probe numbers. Several probes of one key can hit the same cell. */
const textOf = (numbers: readonly number[]) =>
  numbers.length > 2 ? `${numbers.length}×` : numbers.join(' ');
const verdict = $derived(now.shown?.verdict);
const isWrong = $derived(verdict === 'maybe' && now.shown?.there === false);
const sums = $derived([
  ['bits set', now.bitCount ? `${setCount(now)} of ${now.bitCount}` : '–'],
  ['bytes', String(now.bits.length)],
  ['missing keys queried', String(now.missingAsked)],
  [
    'false positives',
    `${now.falsePositives} (${percentText(now.falsePositives, now.missingAsked)})`,
  ],
]);
const build = $derived(player.run.history.actions.find((action) => action.do === 'build'));

const KEYS = [4, 15, 16, 32, 64, 256, 1000, 4096];
const BITS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16, 20];
const keys = $derived(build?.do === 'build' ? build.keys : 15);
const bitsPerKey = $derived(build?.do === 'build' ? build.bitsPerKey : 8);
const withCurrent = (values: readonly number[], value: number) =>
  values.includes(value) ? values : [...values, value].sort((a, b) => a - b);

/** Reruns the same lookups against a filter with different parameters. */
function rebuild(change: { keys?: number; bitsPerKey?: number }): void {
  const { history } = player.run;
  const actions = history.actions.map((action): FilterAction =>
    action.do === 'build' ? { ...action, ...change } : action,
  );
  player.replace({ ...history, actions }, 'another filter');
  player.seek(player.length);
}

function ask(event: SubmitEvent): void {
  event.preventDefault();
  if (typed !== '') player.act({ do: 'ask', key: typed });
}
</script>

<div class="knobs">
  {#if !fixedKeys}
    <label>
      <span>Keys</span>
      <select
        class="control control-mono"
        value={keys}
        onchange={({ currentTarget }) => rebuild({ keys: Number(currentTarget.value) })}
      >
        {#each withCurrent(KEYS, keys) as value (value)}<option {value}>{value}</option>{/each}
      </select>
    </label>
  {/if}
  <label>
    <span>Bits per key</span>
    <select
      class="control control-mono"
      value={bitsPerKey}
      onchange={({ currentTarget }) => rebuild({ bitsPerKey: Number(currentTarget.value) })}
    >
      {#each withCurrent(BITS, bitsPerKey).filter((value) => value <= BITS_MAX) as value (value)}
        <option {value}>{value}</option>
      {/each}
    </select>
  </label>
  <form onsubmit={ask}>
    <label for="{uid}-key">Any key</label>
    <input
      class="control control-mono"
      id="{uid}-key"
      type="text"
      maxlength="40"
      autocomplete="off"
      spellcheck="false"
      bind:value={typed}
    />
    <button class="action" type="submit">Query</button>
  </form>
</div>

<p class="key" data-verdict={verdict} data-wrong={isWrong ? '' : undefined}>
  {#if now.shown}
    <span class="name">{now.shown.key}</span>
    <span class="answer">{verdict === 'added' ? 'is added' : verdict}</span>
    <span class="truth">
      {#if verdict === 'no'}{now.shown.firstZero + 1} of {now.probes} bits probed{:else if isWrong}a
        false positive{:else if verdict === 'maybe'}a true positive{/if}
    </span>
  {:else}
    <span class="truth">
      {now.bitCount === 0 ? 'No filter yet.' : `Each key has set ${now.probes} of the bits.`}
    </span>
  {/if}
</p>

<div
  class="bits"
  data-few={cells.length <= FEW_CELLS ? '' : undefined}
  role="img"
  aria-label="{setCount(now)} of {now.bitCount} bits are set{now.shown
    ? `; ${now.shown.key} has bits ${now.shown.places.join(', ')}`
    : ''}"
>
  {#each cells as count, cell (cell)}
    {@const probe = probed.get(cell)}
    <span
      class="bit"
      data-full={count * 2 > perCell ? '' : undefined}
      style:--share="{(count / perCell) * 100}%"
      data-probe={probe ? (probe.zero ? 'zero' : probe.looked ? 'one' : 'unread') : undefined}
    >
      {probe ? textOf(probe.numbers) : ''}
    </span>
  {/each}
</div>
<p class="note">
  {perCell === 1
    ? 'Each cell is one bit, filled if it is 1.'
    : `Each cell is ${perCell} bits, filled in proportion to its 1s.`}
  The numbers mark the current key’s bits in probe order.
</p>

<dl class="sums">
  {#each sums as [name, value] (name)}
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  {/each}
</dl>
<p class="added">
  <span>in the filter: {now.added.length > 0 ? 'order' : ''}</span>
  {#each now.added.slice(-KEYS_SHOWN) as key (key)}
    <code data-current={key === now.shown?.key ? '' : undefined}>{key.replace('order ', '')}</code>
  {:else}
    <span>{now.keys > 0 ? `order 1 to order ${now.keys}` : 'nothing yet'}</span>
  {/each}
</p>
<Actions {player} />

<style>
.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
}

.knobs label,
form {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  color: var(--ink-soft);
}

input {
  width: 9rem;
  min-width: 0;
}

p {
  margin: 0;
}

.key {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: baseline;
  min-height: 2.2rem;
  margin-block: var(--space-3) var(--space-1);
}

.name {
  font-family: var(--font-mono);
  font-weight: 600;
}

.answer {
  padding-inline: var(--space-2);
  font-weight: 600;
  border: var(--stroke) solid var(--ink);
}

.key[data-verdict='no'] .answer {
  background: var(--ink);
  color: var(--ground);
}

.key[data-wrong] .answer {
  border-style: dashed;
  border-color: var(--c-corrupt);
  color: var(--c-corrupt);
}

.truth,
.note,
.added {
  color: var(--ink-soft);
}

.bits {
  display: grid;
  grid-template-columns: repeat(32, minmax(0, 1fr));
  gap: 2px;
  align-content: start;
  min-height: 14.5rem;
}

.bits[data-few] {
  grid-template-columns: repeat(20, minmax(0, 1fr));
}

.bit {
  display: grid;
  place-items: center;
  min-width: 0;
  height: 1.7rem;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  line-height: 1;
  color: var(--ink);
  background: color-mix(in oklab, var(--c-durable) var(--share), var(--surface));
  border: 1px solid var(--line-strong);
}

.bit[data-full] {
  color: var(--on-solid);
}

.bit[data-probe] {
  outline: 2.5px solid var(--c-current);
  outline-offset: -1px;
}

.bit[data-probe='zero'] {
  font-weight: 700;
  color: var(--ink);
  background: var(--accent-wash);
  outline-style: dashed;
}

.bit[data-probe='unread'] {
  outline-style: dotted;
  outline-color: var(--line-strong);
}

.note,
.added {
  margin-top: var(--space-2);
  font-size: var(--text-min);
}

.added {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);
}

.added code {
  padding-inline: 0.3em;
  font-family: var(--font-mono);
  background: var(--f-key);
  color: var(--f-key-ink);
}

.added code[data-current] {
  outline: 2px solid var(--c-current);
}

@container figure (width < 40rem) {
  .bits,
  .bits[data-few] {
    grid-template-columns: repeat(16, minmax(0, 1fr));
  }

  .bit {
    height: 1.4rem;
  }

  form {
    width: 100%;
  }

  input {
    flex: 1;
  }
}
</style>
