<svelte:options css="injected" />

<script lang="ts">
// The listing of a function. It scrolls by itself to keep the lines that matter in view.
import type { Row } from './rows.ts';

interface Props {
  rows: readonly Row[];
  label: string;
  /** True while the marks belong to an earlier step. */
  isStale: boolean;
}
let { rows, label, isStale }: Props = $props();

const SIGNS = { added: '+', removed: '−' };
/** Leaves room for the code on a phone. */
const INDENT_MAX = 12;

let scroller: HTMLElement;
let heightPx = $state(0);

// Shows the function from its top if the deciding lines then fit, and otherwise centers them. Their
// values come last, so that end takes precedence.
$effect(() => {
  void rows;
  const deciding = [...scroller.querySelectorAll<HTMLElement>('[data-deciding]')];
  const first = deciding[0] ?? scroller.querySelector<HTMLElement>('[data-change]');
  const last = deciding.at(-1) ?? first;
  const bottom = last ? last.offsetTop + last.offsetHeight : 0;
  const spare = Math.max(heightPx - (bottom - (first?.offsetTop ?? 0)), 0);
  scroller.scrollTop = bottom <= heightPx * 0.8 ? 0 : bottom + spare / 2 - heightPx;
});

function introOf(label: string, text: string): string {
  if (label === 'return') return 'returns';
  return text === 'true' || text === 'false' ? `${label} is` : `${label} =`;
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scroll container has to be reachable by keyboard) -->
<div
  class="rows ui-mono"
  role="group"
  aria-label={label}
  aria-busy={isStale}
  tabindex="0"
  translate="no"
  bind:this={scroller}
  bind:clientHeight={heightPx}
>
  {#each rows as { number, indent, tokens, change, hasRun, isDeciding, outcome, values }, index (index)}
    <div
      class="row"
      data-ran={hasRun ? '' : undefined}
      data-deciding={isDeciding ? '' : undefined}
      data-change={change}
    >
      <span class="number" aria-hidden="true">{change && SIGNS[change]}{number}</span>
      {#if change || hasRun}<span class="sr-only">
          {change}
          {isDeciding ? 'deciding line' : hasRun ? 'ran' : ''}:
        </span>{/if}
      <div class="line" style:--indent="{Math.min(indent, INDENT_MAX)}ch">
        <!-- prettier-ignore -->
        <code>{#each tokens as { text, kind }, at (at)}{#if kind}<span class={kind}>{text}</span>{:else if text === '('}(<wbr />{:else}{text}{/if}{/each}</code>
        {#if outcome !== undefined}<i class="outcome">condition is {outcome}</i>{/if}
        {#if values.length > 0}
          <span class="values">
            {#each values as { label, text } (label)}
              <span class="value">
                {introOf(label, text)} <b>{text}</b>
              </span>
            {/each}
          </span>
        {/if}
      </div>
    </div>
  {/each}
</div>

<style>
.rows {
  position: relative;
  flex: 1;
  min-height: 0;
  padding-block: var(--space-2);
  overflow: hidden auto;
  background: var(--ground);
  line-height: 1.6;
  outline-offset: -3px;
}

@media (width < 40rem) {
  .rows {
    font-size: var(--text-min);
  }
}

.row {
  position: relative;
  display: grid;
  grid-template-columns: calc(3ch + 1.25rem) minmax(0, 1fr);
  min-height: 1lh;
  padding-inline-end: var(--space-2);
}

.number {
  padding-inline-end: var(--space-3);
  text-align: end;
  color: var(--ink-soft);
  user-select: none;
}

/* A line that ran has a bar in the margin. The deciding line has a wider bar and a bold number. */
[data-ran] {
  box-shadow: inset 3px 0 var(--c-current);
}

[data-deciding] {
  background: var(--c-current-wash);
  box-shadow: inset 7px 0 var(--c-current);
}

[data-deciding] .number {
  font-weight: 700;
  color: var(--ink);
}

/* The marks of an earlier step fade only if the next answer is slow, so they never flicker. */
[aria-busy='true'] :is([data-ran], .value, .outcome) {
  background: none;
  box-shadow: none;
  transition: 0s 300ms;
}

[aria-busy='true'] :is(.value, .outcome) {
  visibility: hidden;
}

.row[data-change='removed'] {
  background: var(--c-corrupt-wash);
}

[data-change='removed'] code {
  text-decoration: line-through;
}

.row[data-change='added'] {
  background: color-mix(in srgb, var(--right) 14%, transparent);
}

/* An outcome follows its line, or wraps below it. */
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 1px 1ch;
  align-items: baseline;
  padding-inline-start: calc(var(--indent) + 2ch);
}

code {
  margin-inline-start: -2ch;
  padding: 0 0 0 2ch;
  background: none;
  font: inherit;
  text-indent: -2ch;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.outcome {
  font-family: var(--font-ui);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

[data-deciding] .outcome {
  font-weight: 600;
  color: var(--c-current);
}

.values {
  display: flex;
  flex-basis: 100%;
  flex-wrap: wrap;
  gap: var(--space-1);
  margin: 2px 0 var(--space-1) -2ch;
}

.value {
  padding-inline: 0.75ch;
  background: var(--surface);
  border: 1px solid var(--c-current);
  border-radius: var(--radius);
  line-height: 1.4;
  overflow-wrap: anywhere;
}

.value b {
  color: var(--c-current);
}

.comment {
  color: var(--ink-soft);
}

.keyword {
  font-weight: 700;
}

.string {
  color: var(--f-value-ink);
}

.literal {
  color: var(--f-key-ink);
}

.name {
  color: var(--f-length-ink);
}
</style>
