<script lang="ts">
// The list of test case results. Pending cases show their previous result, so the layout does not
// shift. Cases inherited from an earlier exercise collapse to one line while they pass.
import Lazy from '../../kit/ui/Lazy.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import type { CaseResult } from './harness.ts';
import LineButton from './LineButton.svelte';
import type { ReplayLoader } from './replay-loader.ts';

interface Props {
  results: readonly CaseResult[];
  /** Results of the previous run. */
  last: readonly CaseResult[];
  /** The code that was run. */
  code: string;
  replayFigure?: ReplayLoader | undefined;
  /** Whether the first replay opens by itself, which scrolls to it. */
  opensReplay: boolean;
  /** Selects a line of the reader's code. */
  onselect: (line: number) => void;
  /** Called with the current line while the reader steps through a recorded run. */
  onselectline: (line: number | undefined) => void;
}
let { results, last, code, replayFigure, opensReplay, onselect, onselectline }: Props = $props();

const firstReplay = $derived(results.find(({ replay }) => replay));
/** The case whose figure is open. */
let opened = $derived(opensReplay ? firstReplay : undefined);

const titles = $derived(new Set(results.map(({ title }) => title)));
const waiting = $derived(last.filter(({ title }) => !titles.has(title)));
const all = $derived([...results, ...waiting]);
const folded = $derived(all.filter(({ isEarlier, passed }) => isEarlier && passed));
const shown = $derived(all.filter((result) => !folded.includes(result)));
</script>

{#snippet output({ output, passed }: CaseResult)}
  {#if output?.length}
    <details class="output" open={!passed}>
      <summary>Console output</summary>
      <pre class="ui-panel ui-mono">{output.join('\n')}</pre>
    </details>
  {/if}
{/snippet}

{#snippet row(result: CaseResult)}
  <li
    class="ui-break"
    data-passed={result.passed}
    data-waits={waiting.includes(result) ? '' : undefined}
  >
    <b class={result.passed ? 'ui-good' : 'ui-bad'}>{result.passed ? 'passes' : 'fails'}</b>
    <div>
      <Prose text={result.title} />
      {#if result.message}
        <p>{result.message} <LineButton line={result.line} {onselect} /></p>
      {/if}
      {@render output(result)}
      {#if result.run || result.replay}
        {const isOpened = $derived(result === opened)}
        <button
          class="action"
          type="button"
          aria-expanded={isOpened}
          onclick={() => (opened = isOpened ? undefined : result)}
        >
          <Prose text={isOpened ? 'Close' : 'Step through it'} />
        </button>
      {/if}
    </div>
    {#if result === opened && result.run}
      <div class="run">
        <Lazy
          load={() => import('./run/RunFigure.svelte')}
          props={{ run: result.run, code, onselectline }}
        />
      </div>
    {:else if result === opened && replayFigure}
      <div class="run">
        <Lazy load={replayFigure} props={{ replay: result.replay, code, onselectline }} />
      </div>
    {/if}
  </li>
{/snippet}

{#if all.length > 0}
  <ul class="cases ui-list" aria-label="Cases">
    {#each shown as result, index (index)}{@render row(result)}{/each}
    {#if folded.length > 0}
      <li
        class="ui-break"
        data-passed="true"
        data-waits={folded.some((one) => waiting.includes(one)) ? '' : undefined}
      >
        <b class="ui-good">passes</b>
        <details>
          <summary>
            {folded.length === 1 ? 'One case' : `${folded.length} cases`} from earlier steps
          </summary>
          <ul class="cases ui-list">
            {#each folded as result, index (index)}<li class="ui-break">
                {result.title}{@render output(result)}
              </li>{/each}
          </ul>
        </details>
      </li>
    {/if}
  </ul>
{/if}

<style>
ul {
  margin-top: var(--space-3);
}

li {
  padding-block: var(--space-2);
  border-top: 1px solid var(--line);
}

[data-passed] {
  display: grid;
  grid-template-columns: 4.5rem minmax(0, 1fr);
}

[data-waits] {
  opacity: 0.5;
}

p,
.output,
.action {
  margin-top: var(--space-1);
}

p,
.output summary {
  color: var(--ink-soft);
}

pre {
  white-space: pre-wrap;
}

.run {
  grid-column: 1 / -1;
  min-width: 0;
  overflow-wrap: normal;
}

@media (pointer: coarse) {
  summary {
    padding-block: var(--space-3);
    margin-block: calc(-1 * var(--space-3)); /* keeps the text on its baseline */
  }
}
</style>
