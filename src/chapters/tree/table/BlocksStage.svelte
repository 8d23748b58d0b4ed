<script lang="ts">
// The opening stage of the table lookup figure. The filter and the index are in memory, above the
// data blocks on disk. In the small table, each index entry stands directly above its block.
import { hueOf } from '../../../kit/draw/lsm/layout.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Table from '../../../kit/draw/Table.svelte';
import type { Span } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { grouped, sizeText } from '../../../kit/ui/format.ts';
import { largeTable } from './large.ts';
import { sizeOf } from './projection.ts';
import { FIRST_KEY, type tableLookup } from './scenario.ts';
import { STOCK_SHAPE as shape } from './world.ts';

let { player }: { player: PlayerOf<typeof tableLookup> } = $props();

/** The main sections that follow the last data block. */
const METADATA = ['filter', 'index', 'footer'];

let file: HTMLElement | undefined = $state();
/** The key that is the tab stop. */
let stop = $state(FIRST_KEY);

const now = $derived(player.state);
const { entries, blocks, fileBytes } = $derived(sizeOf(now));
const cost = $derived(now.key ? `this lookup read ${sizeText(now.readBytes)} of ` : '');
const conceptOf = (block: number) =>
  now.block === block && now.readBytes > 0 ? 'durable' : undefined;
const isCurrent = ({ offset, size }: Span): boolean =>
  now.examined?.offset === offset && now.examined.size === size;
/** A narrow column breaks a key after its colon. */
const breakable = (key: string) => key.replace(':', ':\u200B');
</script>

<div class="ui-stack">
  <Medium kind="memory" note={now.answer && `lookup result: ${now.answer.value ?? 'not found'}`}>
    <div style:visibility={now.isOpen ? undefined : 'hidden'}>
      <p class="filter" data-part="filter">
        <b>Filter:</b>
        {#if now.key}is <span class="ui-ellipsis">{now.key}</span> here?{:else}rules out most
          missing keys{/if}
        {#if now.filter}<b>{now.filter === 'no' ? 'No' : 'Maybe'}</b>{/if}
      </p>
      <p><b>Index:</b> a lower bound for each block</p>
      {#if now.large}
        <p class="index shape large" data-part="index">
          <b>{blocks} entries in {sizeText(largeTable(now.large.entries).indexBytes)}</b>
          {now.block === undefined ? '' : `→ block ${now.block}`}
        </p>
      {:else}
        <ol class="index columns ui-equal">
          {#each shape.blocks as { separator }, at (at)}
            <li
              class={['shape', { chosen: now.block === at }]}
              data-part="separator:{at}"
              translate="no"
            >
              {separator ? `≥ ${separator}` : '(start)'}
            </li>
          {/each}
        </ol>
      {/if}
    </div>
  </Medium>
  <Medium kind="disk" note="{cost}{sizeText(fileBytes)}">
    <Table name="SSTable" note="{grouped(entries)} sorted keys in {blocks} blocks">
      {#if now.large}
        <div class="blocks large" style:--columns={Math.ceil(Math.sqrt(2 * blocks))}>
          {#each { length: blocks }, at (at)}
            <i class="shape" data-concept={conceptOf(at)} data-part="block:{at}"></i>
          {/each}
        </div>
      {:else}
        <div
          class="blocks small columns"
          role="group"
          aria-label="Keys in the table"
          style:--columns={blocks}
          bind:this={file}
        >
          {#each shape.blocks as block, at (at)}
            <div class="block shape" data-concept={conceptOf(at)} data-part="block:{at}">
              <b>block {at}</b>
              {#each block.entries as { span, key } (key)}
                <button
                  class={['ui-pressable entry-card', { sought: key === now.key }]}
                  style:--hue={hueOf(key)}
                  type="button"
                  translate="no"
                  data-part="key:{key}"
                  aria-label="Get {key}"
                  aria-current={isCurrent(span) ? 'step' : undefined}
                  disabled={!now.isOpen}
                  tabindex={key === stop ? 0 : -1}
                  onfocus={() => (stop = key)}
                  onkeydown={(event) => rove(event, file, 'row')}
                  onclick={() => player.act({ do: 'get', key })}
                >
                  {breakable(key)}
                </button>
              {/each}
            </div>
          {/each}
          <div class="metadata">
            {#each METADATA as name (name)}
              <span class="shape ui-center" data-part="stored:{name}">{name}</span>
            {/each}
          </div>
        </div>
      {/if}
    </Table>
  </Medium>
</div>

<style>
.ui-stack {
  --gap: var(--space-3);
  font-size: var(--text-label);
}

.columns {
  --metadata: 3.25rem;
  gap: 3px;
  line-height: 1.1;
  text-align: center;
}

.filter {
  display: flex;
  gap: 0.25em;
  margin-bottom: var(--space-1);
}

.index {
  height: 1.875rem;
  margin: 4px 5px 0;
}

ol.index {
  margin-inline-end: calc(var(--metadata) + 8px);
}

.shape {
  position: relative;
  border-width: 1px;
}

.index li,
.index.large {
  align-content: center;
  text-align: center;
}

/* The arrow from the chosen index entry toward its block. */
.chosen::after {
  position: absolute;
  inset: calc(100% + 4px) calc(50% - 9px) auto;
  height: 18px;
  content: '';
  background: var(--c-current);
  clip-path: polygon(35% 0, 65% 0, 65% 45%, 100% 45%, 50% 100%, 0 45%, 35% 45%);
}

.blocks {
  height: clamp(9rem, var(--stage-room, 100rem) - 13.25rem, 11.5rem);
}

.blocks.large {
  display: grid;
  grid-template-columns: repeat(var(--columns), 1fr);
  gap: 2px;
}

.blocks.small {
  display: grid;
  grid: 1.25rem repeat(5, 1fr) / repeat(var(--columns), minmax(0, 1fr)) var(--metadata);
  row-gap: 0;
}

.block {
  display: grid;
  grid-row: 1 / -1;
  grid-template: subgrid / minmax(0, 1fr);
  align-items: center;
}

.metadata {
  display: grid;
  grid-row: 1 / -1;
  gap: 3px;
}

.metadata span {
  font-style: italic;
  background: var(--band);
}

@container figure (width < 30rem) {
  .columns {
    --metadata: 1rem;
    column-gap: 1px;
  }

  .metadata span {
    writing-mode: vertical-rl;
  }
}

button {
  height: 100%;
  margin-inline: 1px;
  color: var(--ink);
  line-height: 1;
  font-size: var(--text-min);
}

.sought {
  font-weight: 700;
  text-decoration: underline;
}

button:is(:hover, [aria-current]) {
  background: var(--surface);
  box-shadow: 0 0 0 1.5px var(--ink);
}
</style>
