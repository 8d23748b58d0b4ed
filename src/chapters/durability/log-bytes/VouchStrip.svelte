<script lang="ts">
// One log drawn as a strip of records, above the durable length that each record attests to.
import Log from '../../../kit/draw/Log.svelte';
import { cssPercent } from '../../../kit/ui/format.ts';
import { verdictLabel } from './outcome.ts';
import type { CaseState, LogState } from './projection.ts';
import { vouchPicture } from './vouch.ts';
import { WRITES } from './world.ts';

interface Props {
  log: LogState;
  each: CaseState;
  /** The final size of the log, which sets the scale. */
  sizeBytes: number;
}
let { log, each, sizeBytes }: Props = $props();

const picture = $derived(vouchPicture(log, each, sizeBytes));
</script>

<section class="ui-stack" aria-label="The log with {each.id}">
  <p class="ui-spread" data-part="outcome-{each.sync}">
    <b class="ui-mono">{each.id}</b>
    {#if each.phase === 'opened' || each.phase === 'refused'}
      <span class:ui-bad={each.phase === 'refused'}>
        <b>{verdictLabel(each.verdict)}</b>: the store {each.phase === 'opened'
          ? 'opens'
          : 'refuses to open'}
      </span>
    {/if}
  </p>
  <Log>
    <div class="diagram">
      <div class="strip">
        {#each picture.boxes as box (box.key)}
          <span
            class="shape ui-cell"
            data-concept={box.concept}
            data-part="record-{box.label}"
            title="{box.label}: {box.fate ?? 'not read yet'}"
            style:width={cssPercent(box.width)}
          >
            <b>{box.label}</b>
          </span>
        {/each}
      </div>
      <ul
        class="ui-mono"
        style:--records={WRITES.length}
        aria-label="How much was durable according to each record"
      >
        {#each picture.bars as { key, number, width, silent, convicts, durableBytes } (key)}
          <li class:silent class:convicts style:width={cssPercent(width)}>
            {number}: {silent ? 'damaged' : `${durableBytes} B`}
          </li>
        {/each}
      </ul>
      {#if picture.badAt}
        <p class="bad-at" style:left={cssPercent(picture.badAt.x)}>
          <span class="sr-only">Reading stops at byte {picture.badAt.offset}.</span>
        </p>
      {/if}
    </div>
  </Log>
</section>

<style>
.ui-spread {
  min-height: 1.4em;
}

.diagram {
  position: relative;
}

.strip {
  display: flex;
  height: 2.75rem;
}

[data-concept='durable'] {
  border-inline-end-color: var(--surface);
}

ul {
  height: calc(var(--records) * 1.5rem);
}

li {
  margin-top: 2px;
  padding-inline-start: var(--space-1);
  background: var(--surface);
  border-inline-end: 3px solid var(--line-strong);
  line-height: calc(1.5rem - 2px);
  white-space: nowrap;
}

.silent {
  background: none;
  text-decoration: line-through;
}

.convicts {
  background: var(--c-corrupt-wash);
  border-color: currentColor;
  font-weight: 600;
  color: var(--c-corrupt);
}

.bad-at {
  position: absolute;
  inset-block: 0;
  border-inline-start: 2px dashed var(--c-corrupt);
}
</style>
