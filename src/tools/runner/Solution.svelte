<script lang="ts">
// A diff between the solution and the reader's code. Long unchanged sections are collapsed.
import { compared, type Stretch } from './line-diff.ts';

interface Props {
  yours: string;
  solution: string;
  ontake: () => void;
}
let { yours, solution, ontake }: Props = $props();

/** Unchanged sections longer than this are collapsed. */
const SAME_LINES_MAX = 8;
const NAMES = { same: 'in both', yours: 'yours', solution: 'the solution' };

const stretches = $derived(compared(yours, solution));
const isFolded = ({ kind, lines }: Stretch) => kind === 'same' && lines.length > SAME_LINES_MAX;
</script>

<p class="ui-row ui-note">
  <span data-kind="solution">only in the solution</span>
  <span data-kind="yours">only in your code</span>
</p>
<div class="compared ui-mono not-content">
  {#each stretches as stretch, index (index)}
    {#if isFolded(stretch)}
      <details>
        <summary class="ui-note">{stretch.lines.length} identical lines</summary>
        {@render block(stretch)}
      </details>
    {:else}
      {@render block(stretch)}
    {/if}
  {/each}
</div>
<button class="action" type="button" onclick={ontake}>Put it in the editor</button>

{#snippet block({ kind, lines }: Stretch)}
  <pre class="ui-break" data-kind={kind} role="group" aria-label={NAMES[kind]}><code
      >{lines.join('\n')}</code
    ></pre>
{/snippet}

<style>
.compared {
  margin-bottom: var(--space-3);
  padding-block: var(--space-2);
  background: var(--ground);
  line-height: 1.5;
}

[data-kind] {
  padding: 0 var(--space-3);
  border-inline-start: 4px solid transparent;
}

pre {
  white-space: pre-wrap;
  font: inherit;
}

[data-kind='solution'] {
  background: color-mix(in srgb, var(--right) 12%, transparent);
  border-color: var(--right);
}

[data-kind='yours'] {
  color: var(--ink-soft);
  border-color: var(--line-strong);
  border-inline-start-style: dashed;
}

summary {
  padding: var(--space-2) var(--space-4);
}
</style>
