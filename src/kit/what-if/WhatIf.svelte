<script lang="ts" generics="Run">
// A small figure in the text that shows a design failing (docs/decisions/0074). The build draws
// every position, and slider.ts shows one of them, so use it without a `client:` directive.
import type { Snippet } from 'svelte';
import { sourceUrl } from '../page/source-url.ts';
import Prose from '../ui/Prose.svelte';
import { cellsOf, type Position } from './position.ts';

interface Props {
  question: string;
  /** The label of the slider. */
  control: string;
  /** The recorded run of each position. */
  runs: readonly Run[];
  describe: (run: Run) => Position;
  /** The index of the failing run that the figure opens on. */
  opensOn?: number;
  /** Completes "Recorded from", and links to the what-if.ts of `chapter`. */
  origin: string;
  chapter: string;
  /** It can align itself with the first and the last stop by the insets `--start` and `--end`. */
  drawing: Snippet<[Run]>;
}
let { question, control, runs, describe, opensOn = 0, origin, chapter, drawing }: Props = $props();

const positions = $derived(runs.map(describe));
const source = $derived(sourceUrl({ path: `src/chapters/${chapter}/what-if.ts` }));
</script>

<figure class="what-if not-content ui-text" style:--stops={runs.length}>
  <figcaption><Prose text={question} /></figcaption>
  <div class="positions" data-pagefind-ignore>
    {#each runs as run, index (index)}
      {const { answer, outcomes } = $derived(describe(run))}
      {const fails = $derived(Object.values(outcomes).some(({ isGood }) => isGood === false))}
      <div data-position style:visibility={index === opensOn ? 'inherit' : 'hidden'}>
        <p class={['answer', { 'ui-bad': fails }]}><Prose text={answer} /></p>
        <div class="drawing" aria-hidden="true">{@render drawing(run)}</div>
      </div>
    {/each}
  </div>
  <table data-pagefind-ignore>
    <tbody>
      <tr>
        <th class="control" scope="row" rowspan="2"><Prose text={control} /></th>
        {#each positions as { stop }, index (index)}
          <th scope="col" data-stop aria-current={index === opensOn}>
            <Prose text={String(stop)} />
          </th>
        {/each}
      </tr>
      <tr>
        <td class="track" colspan={runs.length}>
          <input
            type="range"
            aria-label={control}
            max={runs.length - 1}
            value={opensOn}
            autocomplete="off"
            disabled
          />
        </td>
      </tr>
      {#each Object.keys(positions[0]?.outcomes ?? {}) as row (row)}
        <tr>
          <th scope="row"><Prose text={row} /></th>
          {#each cellsOf(positions, row) as { text, isGood, span }, index (index)}
            <td class="outcome" colspan={span} data-good={isGood}><Prose {text} /></td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="ui-small" data-pagefind-ignore>
    Recorded from <a href={source}><Prose text={origin} /></a>.
  </p>
</figure>

<style>
.what-if {
  --label: clamp(4.75rem, 20cqw, 8rem);
  --width-min: 16.5rem; /* with enlarged text, the figure scrolls sideways */
  --end: calc((max(100cqw, var(--width-min)) - var(--label)) / var(--stops) / 2);
  --start: calc(var(--label) + var(--end));
  --thumb: 22px;
  --card-width: 100%;
  --card-height: 2.1rem;
  container: figure / inline-size;
  max-width: var(--measure);
  padding: var(--space-2) clamp(var(--space-2), 2vw, var(--space-4));
  margin-inline: 0;
  overflow-x: auto;
  background: var(--surface);
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  line-height: 1.25;
  color: var(--ink);
  break-inside: avoid;
}

figcaption {
  font: 600 clamp(1rem, 5cqw, 1.0625rem) / 1.4 var(--font-prose);
}

/* The positions share one place, which is therefore as tall as the tallest. */
.positions {
  display: grid;
  grid-template: auto auto / minmax(0, 1fr);
}

[data-position] {
  display: contents;
}

.answer {
  grid-area: 1 / 1;
}

.drawing {
  position: relative;
  grid-area: 2 / 1;
  min-width: var(--width-min);
  padding-block: clamp(var(--space-2), 2cqw, var(--space-3));
  font-size: var(--text-label);
}

table {
  width: 100%;
  min-width: var(--width-min);
  margin-block-end: var(--space-1);
  padding-block-start: var(--space-1);
  border-block-start: 1px solid var(--line);
  border-spacing: 0 2px;
  border-collapse: separate;
  table-layout: fixed;
  font-size: clamp(var(--text-min), 3cqw, var(--text-label));
  text-align: center;
}

th,
td {
  padding: 0;
  font-weight: 400;
}

[scope='row'] {
  width: var(--label);
  text-align: start;
}

[data-stop] {
  white-space: nowrap;
}

.control,
[aria-current='true'] {
  font-weight: 700;
}

table:has(:enabled) :is(td, [data-stop], input) {
  cursor: pointer;
}

.outcome {
  padding-block: 3px;
  background: var(--band);
  box-shadow: inset 0 0 0 1px var(--line);
  border-inline: 1px solid var(--surface);
  font-weight: 600;
}

[data-good='true'] {
  color: var(--right);

  &::before {
    content: '✓\a0';
  }
}

[data-good='false'] {
  background: var(--wrong);
  box-shadow: none;
  color: var(--on-solid);

  &::before {
    content: '✗\a0';
  }
}

/* A line with a dot at each stop. */
.track {
  position: relative;
  height: calc(var(--thumb) + 4px);
  background:
    radial-gradient(circle, var(--line-strong) 4px, transparent 5px) 0 / calc(2 * var(--end)) 100%,
    linear-gradient(var(--line-strong) 0 0) center / calc(100% - 2 * var(--end)) 3px no-repeat;
}

.track:has(:focus-visible) {
  outline: 2px solid var(--accent);
}

input {
  position: absolute;
  top: 50%;
  left: 50%;
  width: calc(100% - 2 * var(--end) + var(--thumb));
  height: var(--target);
  margin: 0;
  appearance: none;
  background: none;
  outline: 0;
  --knob: var(--accent);
  translate: -50% -50%;
  touch-action: pan-y pinch-zoom;

  &:disabled {
    --knob: var(--ink-soft);
  }

  &::-webkit-slider-thumb {
    width: var(--thumb);
    height: var(--thumb);
    appearance: none;
    background: var(--knob);
    border-radius: 50%;
  }

  &::-moz-range-thumb {
    width: var(--thumb);
    height: var(--thumb);
    background: var(--knob);
    border: 0;
    border-radius: 50%;
  }
}

a {
  color: inherit;
}
</style>
