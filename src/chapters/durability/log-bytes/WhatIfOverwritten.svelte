<script lang="ts">
// One power cut through two designs. Its line continues to the slider.

import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { AFTER, BEFORE, RUNS } from './what-if.ts';

type Found = (typeof RUNS)[number]['appended'];

const KEYS = ['order', 'stock'] as const;
const textOf = ({ order, stock }: Found) => `order ${order}, stock ${stock}`;

function judge(found: Found) {
  if (textOf(found) === textOf(BEFORE)) return outcome('no sale', true);
  return textOf(found) === textOf(AFTER) ? outcome('sale', true) : outcome('corrupt', false);
}

function describe({ written, overwritten, appended }: (typeof RUNS)[number]): Position {
  const outcomes = { Overwrite: judge(overwritten), Append: judge(appended) };
  const torn = KEYS.find((key) => ![BEFORE[key], AFTER[key]].includes(overwritten[key]));
  const harm = torn
    ? `The overwritten ${torn} is “${overwritten[torn]}”, which is neither its old value nor its new one.`
    : `A restart finds half a sale: the order is ${overwritten.order}, but the stock is still ${overwritten.stock}.`;
  const answer = outcomes.Overwrite.isGood
    ? `A cut ${written ? 'after' : 'before'} the write is harmless: a restart finds both ${written ? 'new' : 'old'} values.`
    : harm;
  return { stop: `${100 * written}%`, answer, outcomes };
}
</script>

{#snippet cards(values: typeof BEFORE, record?: 'corrupt')}
  {#each KEYS as key (key)}<Card entry={{ key, value: values[key], record }} isRow />{/each}
{/snippet}

<WhatIf
  question="What if a sale overwrote its two keys?"
  control="Bytes written"
  opensOn={2}
  origin="a naive file and the engine’s log"
  chapter="durability/log-bytes"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ written, overwritten })}
    <div class="designs">
      <b class="name">Overwrite</b>
      <div class="ui-equal" style:gap="2.5cqw">
        {#each KEYS as key, place (key)}
          <div class="place">
            <span>
              <b>{key}</b>
              {BEFORE[key]}→{AFTER[key]}
            </span>
            <div class="ui-equal ui-mono">
              {#each overwritten[key] as byte, at (at)}
                <b class={4 * place + at < 8 * written ? 'new' : 'old'}>{byte}</b>
              {/each}
            </div>
          </div>
        {/each}
      </div>
      <b class="name log">Append to a log</b>
      <div class="log-tape">
        <div class="record">{@render cards(BEFORE)}</div>
        <div class="record" style:--part={written}>
          {#if written > 0}{@render cards(AFTER, written < 1 ? 'corrupt' : undefined)}{/if}
        </div>
        {#if written > 0 && written < 1}<b>partial:<br />ignored</b>{/if}
      </div>
    </div>
    <div class="cut" style:--written={written}><b class="ui-label">power cut</b></div>
  {/snippet}
</WhatIf>

<style>
.designs {
  display: grid;
  grid-template-columns: var(--start) minmax(0, 1fr);
  align-items: center;
  padding: var(--space-4) var(--end) 0 0;
  text-align: center;
}

.name {
  text-align: start;
}

.log {
  grid-column: 1 / -1;
  margin-block: var(--space-2) 2px;
}

.place {
  border: 1px solid var(--c-durable);
  font-size: clamp(var(--text-min), 2.4cqw, var(--text-ui));
}

/* The cut passes behind a label. */
.place > span {
  position: relative;
  z-index: 1;
  display: block;
  background: var(--surface);
}

.ui-mono {
  gap: 1px;
  font-size: var(--text-ui);
  line-height: 1.7;
}

.old {
  background: var(--c-durable-wash);
}

.new {
  background: var(--c-durable);
  color: var(--on-solid);
}

.log-tape {
  --card-height: 1.15rem;
  --card-width: 100%;
  --card-text: var(--text-min);
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  padding-block: 2px;
  font-size: var(--text-min);
  line-height: 1.1;
}

/* The old record ends at the slider's first stop, and the new one at the cut. */
.record {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr);
  gap: 1px;
  width: calc(var(--part) * (100% + 4px - var(--start)));
  padding-inline: 2px;

  &:first-child {
    width: calc(var(--start) - 4px);
  }

  & + b {
    padding-inline-start: var(--space-1);
  }
}

.cut {
  position: absolute;
  inset: 1.3rem auto 0
    calc(var(--start) + var(--written) * (100% - var(--start) - var(--end)) - 1.5px);
  border-left: 3px solid;
}

.cut b {
  translate: calc(-100% * var(--written)) -100%;
}
</style>
