<script lang="ts">
// The store's runs on one key axis, newest on top. The key's card falls through the memtables and past
// the filters, which are in memory too. A block that it needs rises from the disk into a tray.

import Medium from '../../../kit/draw/Medium.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import FilterGate from '../../../systems/store/draw/map/FilterGate.svelte';
import { hueOf } from '../../../systems/store/draw/map/layout.ts';
import { costOf } from '../../../systems/store/reads/projection.ts';
import KeyAxis from './KeyAxis.svelte';
import { type LevelRow, layoutLevels, placeOfKey, statusOf, stopOf } from './layout.ts';
import { KEYS, type readPath } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof readPath>;
  /** Receives the key of a pressed tick, or the first key of a pressed block. */
  onkey?: (key: string) => void;
  ondrag?: (key: string) => void;
}
let { player, onkey, ondrag }: Props = $props();

const progress = () => player.leg?.progress;
const before = $derived(player.leg?.before ?? player.state);
const stop = $derived(stopOf(player.state));
/** A run answers only when the card has arrived. */
const now = $derived(stopOf(before) !== stop && (progress() ?? 1) < 0.7 ? before : player.state);
const { reading } = $derived(now);
const rows = $derived(layoutLevels(now));
const key = $derived(reading?.key ?? now.deleted.at(-1) ?? KEYS.deep);
const value = $derived(reading?.value === null ? 'not found' : reading?.value);
const used = $derived(rows.flatMap(({ boxes }) => boxes.filter(({ from }) => from)));
const { reads } = $derived(costOf(reading));
const cached = $derived(used.filter(({ from }) => from === 'cache').length);
/** The number of rows that the line crosses. A scan seeks in all of them. */
const reached = $derived(rows.findLastIndex(({ asked, filter }) => asked[0] || filter) + 1);
const depth = $derived(reading?.kind === 'scan' ? rows.length : reached);
const isRising = $derived(player.entry?.event.type === 'table.block.read');
const block = $derived(isRising && reading?.touched.at(-1)?.block);
const trips = $derived([
  { part: 'card', from: `stop:${stopOf(before)}` },
  { part: `copy:${block}`, from: `block:${block}` },
]);
</script>

<!-- A place that holds the card while the get is there. -->
{#snippet place(names: readonly string[], className = '')}
  <span class="stop {className}" data-part={names.map((name) => `stop:${name}`).join(' ')}>
    {#if names.includes(stop)}
      <Card entry={value ? { key, value } : { key }} part="card {stop}" class={{ result: value }} />
    {/if}
  </span>
{/snippet}

{#snippet run(row: LevelRow, index: number)}
  <li class={{ 'ruled-out': row.filter === 'no', pressable: onkey }}>
    <p class="ui-spread" style:flex-wrap="nowrap">
      <b class="ui-ellipsis">{row.name}</b>
      <span
        class={['status', { ends: row.asked.at(-1)?.ends }]}
        data-part={row.places.join(' ')}
        data-bare
      >
        {reading && statusOf(row, reading, index < depth)}
      </span>
    </p>
    <span
      class={['strip', { memory: row.isMemory }]}
      role="img"
      aria-label={row.isMemory ? `${row.ticks.length} keys` : `${row.boxes.length} blocks`}
    >
      {#each row.ticks as key (key)}<i
          class={[
            'tick entry-card ui-extent',
            { tombstone: index === 0 && now.deleted.includes(key) },
          ]}
          data-part={index === 0 && key === now.deleted.at(-1) ? 'tombstone' : undefined}
          title={key}
          style:left={cssPercent(placeOfKey(key))}
          role="presentation"
          onclick={() => onkey?.(key)}
        ></i>{/each}
      {#each row.boxes as box (box.key)}
        <i
          class="block ui-extent"
          data-part="block:{box.key}"
          data-from={box.from}
          title={box.title}
          style:left={cssPercent(box.x)}
          style:width={cssPercent(box.width)}
          role="presentation"
          onclick={() => onkey?.(box.firstKey)}
        ></i>
      {/each}
      {#if index < depth}<i class="line ui-extent"></i>{/if}
      {#if row.isMemory}{@render place(row.places, 'beside')}{/if}
    </span>
  </li>
{/snippet}

<div
  class="runs"
  style:--x={cssPercent(placeOfKey(key))}
  style:--hue={hueOf(KEYS.deep)}
  {@attach travel(progress, trips)}
>
  <Medium kind="memory">
    <div class="memtables">
      <KeyAxis {key} {ondrag} />
      <div class="tray" data-part="tray">
        <b>{cached > 0 ? `${reads} read, ${cached} cached` : `${plural(reads, 'block')} read`}</b>
        <p class="ui-equal" style:--gap="2px" style:max-width="{2.25 * used.length}rem">
          {#each used as box (box.key)}
            <i class="block" data-part="copy:{box.key}" data-from={box.from}></i>
          {/each}
        </p>
        {@render place(['result'])}
      </div>
      <ol aria-label="Memtables, newest first">
        {#each rows as row, at (row.name)}{#if row.isMemory}{@render run(row, at)}{/if}{/each}
      </ol>
    </div>
  </Medium>
  <Medium kind="memory" name="Filters" part="filters">
    {#each rows.filter(({ isMemory }) => !isMemory) as { name, places, filter } (name)}
      <div class="filter">
        {@render place(places)}<FilterGate verdict={filter} />
      </div>
    {/each}
  </Medium>
  <Medium kind="disk" note="one box per block">
    <ol aria-label="Runs on disk, newest first">
      {#each rows as row, at (row.name)}{#if !row.isMemory}{@render run(row, at)}{/if}{/each}
    </ol>
  </Medium>
</div>

<style>
.runs {
  --gutter: 9.25rem;
  --row: calc(2.3rem + var(--stage-spare) / 10);
  --card-width: 4.5rem;
  --card-height: 1.3rem;
  display: grid;
  grid-template-columns: calc(var(--gutter) - 6px) minmax(0, 1fr);
  gap: 6px;
  font-size: var(--text-label);
  line-height: 1.1;
}

.runs > :global([data-part='memory']) {
  grid-column: 1 / -1;
}

/* The filters are an arm of the memory above them. */
.runs > :global([data-part='filters']) {
  margin-block-start: -8px;
  padding: 13px 2px 0 4px;
  border-block-start: 0;
  border-radius: 0 0 6px 6px;
}

.memtables {
  position: relative;
  display: grid;
  grid-template-columns: var(--gutter) minmax(0, 1fr);
}

li,
.filter {
  display: grid;
  grid-template: auto 1fr / 100%;
  height: var(--row);
  padding-block-start: 4px;
}

li {
  row-gap: 2px;
}

.filter {
  grid-template: 100% / auto 1fr;
  gap: 3px;
}

.stop {
  display: flex;
  align-self: center;
  width: var(--card-width);
  height: var(--card-height);
}

.beside {
  position: absolute;
  inset: auto calc(100% + var(--space-2)) 0 auto;
  pointer-events: none;
}

/* The result is on a separate line of the card, so a long key cannot displace it. */
.tray {
  display: grid;
  grid-template: auto 1fr 2rem / 100%;
  gap: 2px;
  margin: 0 var(--space-3) 0 -3px;
  padding: 2px 3px;

  & .stop,
  & :global(.result) {
    width: 100%;
    height: 100%;
  }
}

/* Only the replay of a failure highlights the result. */
.tray :global(.entry[data-focus]) {
  color: var(--on-solid);
  background: var(--c-corrupt);
}

.strip {
  position: relative;
}

.memory {
  background: var(--surface);
}

.tick {
  inset-block: 15%;
  border-width: 3px;
  translate: -50%;
}

.tombstone {
  width: 0.75rem;
  border: 0;
}

/* A tick is too thin to press, so its target is larger. */
.pressable .tick::before {
  position: absolute;
  inset: -0.75rem;
  content: '';
}

.pressable i {
  cursor: pointer;
}

.block {
  background: var(--c-durable-wash);
  border: solid var(--c-durable);
  border-width: 5px 1px 1px;
}

.ruled-out .block {
  background: var(--band);
  border-color: var(--line-strong);
}

.block[data-from='cache'] {
  background: var(--c-volatile);
}

.block[data-from='file'] {
  background: var(--c-durable);
  border-inline-color: var(--surface);
}

.line {
  left: calc(var(--x) - 1px);
  border-left: 2px solid var(--c-current);
  pointer-events: none;
}

.status {
  flex: none;
  z-index: 1;
  color: var(--ink-soft);
}

.ends {
  font-weight: 700;
  color: var(--c-current);
}

@container figure (width < 36rem) {
  .runs {
    --gutter: 7.5rem;
    --row: 2.5rem;
    --card-width: 3.6rem;
    --text-label: var(--text-min);
  }
}
</style>
