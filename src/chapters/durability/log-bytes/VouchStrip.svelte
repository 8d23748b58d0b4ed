<script lang="ts">
// One log drawn as a strip of records, above the durable length that each record attests to.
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
const percent = (part: number) => `${part * 100}%`;
const verdict = $derived(
  each.phase === 'opened' || each.phase === 'refused' ? verdictLabel(each.verdict) : '',
);
</script>

<section class="vouch" aria-label="The log with {each.id}">
  <p class="head">
    <code>{each.id}</code>
    <span data-phase={each.phase}>
      {#if verdict}<b>{verdict}</b>: the store {each.phase === 'opened'
          ? 'opens'
          : 'refuses to open'}{/if}
    </span>
  </p>
  <div class="strip">
    {#each picture.boxes as box (box.key)}
      <span
        class="shape box"
        data-concept={box.concept}
        title="{box.label}: {box.fate ?? 'not read yet'}"
        style:inset-inline-start={percent(box.x)}
        style:width={percent(box.width)}
      >
        <span>{box.label}</span>
      </span>
    {/each}
  </div>
  <p class="what">Each record notes how much was durable when it was written:</p>
  <ul
    class="bars"
    style:--records={WRITES.length}
    aria-label="How much was durable according to each record"
  >
    {#each picture.bars as bar (bar.key)}
      <li data-silent={bar.silent || undefined} data-convicts={bar.convicts || undefined}>
        <span class="bar" style:width={percent(bar.width)}></span>
        <span class="words">
          <span class="sr-only">record</span>
          {bar.number}: {bar.silent ? 'damaged' : `${bar.durableBytes} B`}
        </span>
      </li>
    {/each}
    {#if picture.badAt}
      <li class="bad-at" style:inset-inline-start={percent(picture.badAt.x)}>
        <span class="sr-only">Reading stops at byte {picture.badAt.offset}.</span>
      </li>
    {/if}
  </ul>
</section>

<style>
.vouch {
  display: grid;
  gap: var(--space-2);
}

.head {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--space-4);
  min-height: 1.75rem;
  margin: 0;
}

code {
  padding: 0;
  background: none;
  border: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

[data-phase='refused'] b {
  color: var(--c-corrupt);
}

.strip {
  position: relative;
  height: 2.75rem;
}

.box {
  position: absolute;
  top: 0;
  display: grid;
  place-items: center;
  height: 100%;
  overflow: hidden;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
}

.box[data-concept='durable'] {
  border-inline-end-color: var(--surface);
}

.box[data-concept='lost'] span {
  padding-inline: 0.4em;
  background: var(--surface);
  text-decoration: line-through;
}

.what {
  margin: 0;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.bars {
  position: relative;
  display: grid;
  gap: 2px;
  align-content: start;
  min-height: calc(var(--records) * (1.375rem + 2px) - 2px);
  margin: 0;
  padding: 0;
  list-style: none;
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.bars li:not(.bad-at) {
  position: relative;
  height: 1.375rem;
  margin: 0;
}

.bar {
  position: absolute;
  inset-block: 0;
  inset-inline-start: 0;
  background: var(--band);
  border-inline-end: 3px solid var(--line-strong);
}

.words {
  position: relative;
  padding-inline-start: var(--space-2);
  line-height: 1.375rem;
  white-space: nowrap;
}

[data-silent] .bar {
  background: none;
  border: 1px dashed var(--line-strong);
}

[data-silent] .words {
  text-decoration: line-through;
}

[data-convicts] .bar {
  background: var(--c-corrupt-wash);
  border-inline-end-color: var(--c-corrupt);
}

[data-convicts] .words {
  font-weight: 600;
  color: var(--c-corrupt);
}

.bad-at {
  position: absolute;
  inset-block: calc(-2.75rem - var(--space-2)) 0;
  width: 0;
  border-inline-start: 2px dashed var(--c-corrupt);
  margin: 0 !important;
}
</style>
