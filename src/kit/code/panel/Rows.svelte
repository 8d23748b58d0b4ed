<svelte:options css="injected" />

<script lang="ts">
// The listing of a function. It scrolls by itself to keep the lines that matter in view.
import type { Observation } from '../protocol.ts';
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

$effect(() => {
  void rows;
  const changed = scroller.querySelector<HTMLElement>('[data-change]');
  const row = changed ?? [...scroller.querySelectorAll<HTMLElement>('[data-ran]')].at(-1);
  const bottom = row ? row.offsetTop + row.offsetHeight : 0;
  const { clientHeight } = scroller;
  scroller.scrollTop = bottom <= clientHeight ? 0 : bottom - clientHeight * (changed ? 0.5 : 0.9);
});

function textOf({ expression, value }: Observation): string {
  if (expression === 'return') return value === '' ? 'returns' : `returns ${value}`;
  return expression === 'if' ? `condition is ${value}` : `${expression} = ${value}`;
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
>
  {#each rows as { number, indent, tokens, change, hasRun, observations }, index (index)}
    <div class="row" data-ran={hasRun ? '' : undefined} data-change={change}>
      <span class="number" aria-hidden="true">{change && SIGNS[change]}{number}</span>
      {#if change || hasRun}<span class="sr-only">{change} {hasRun ? 'ran' : ''}:</span>{/if}
      <div class="line" style:--indent="{Math.min(indent, INDENT_MAX)}ch">
        <!-- prettier-ignore -->
        <code>{#each tokens as { text, kind }, at (at)}{#if kind}<span class={kind}>{text}</span>{:else if text === '('}(<wbr />{:else}{text}{/if}{/each}</code>
        {#each observations as observation, at (at)}
          <span class="value" data-result={observation.expression === 'return' ? '' : undefined}>
            {textOf(observation)}
          </span>
        {/each}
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

/* A line that ran has a bar in the margin and a bold number, besides its color. */
[data-ran] {
  background: color-mix(in srgb, var(--accent-wash) 70%, transparent);
  box-shadow: inset 4px 0 var(--c-current);
}

[data-ran] .number {
  font-weight: 700;
  color: var(--ink);
}

/* The marks of an earlier step fade only if the next answer is slow, so they never flicker. */
[aria-busy='true'] :is([data-ran], .value) {
  background: none;
  box-shadow: none;
  transition: 0s 300ms;
}

[aria-busy='true'] .value {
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

/* Values follow their line, or wrap below it. */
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

.value {
  margin-block-end: 2px;
  padding-inline: 0.75ch;
  background: var(--surface);
  border: 1px solid var(--c-current);
  border-radius: var(--radius);
  font-size: var(--text-min);
  line-height: 1.4;
  color: var(--accent);
  overflow-wrap: anywhere;
}

.value[data-result] {
  background: var(--accent);
  font-weight: 600;
  color: var(--on-solid);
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
