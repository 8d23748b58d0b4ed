<script lang="ts">
// The conditions that no index serves, a field for an index to try, and the result of the trial.
import { cssPercent } from '../../../kit/ui/format.ts';
import { TEXT_LENGTH_MAX } from '../actions.ts';
import { costText, excerptOf, summaryOf, verdictOf } from '../advice.ts';
import type { Cost, Tuning } from '../events.ts';

interface Props {
  tuning: Tuning;
  /** The simulator's current task. Empty while it is idle. */
  progress: string;
  /** Whether a suggested index is the reader's next step. */
  isPrimary: boolean;
  ontry: (text: string) => void;
}
let { tuning, progress, isPrimary, ontry }: Props = $props();

const { advice, cost, trial } = $derived(tuning);
const isBusy = $derived(progress !== '');
const suggestions = $derived([...new Set(advice.flatMap(({ createIndex }) => createIndex ?? []))]);
const suggestion = $derived(suggestions[0] ?? '');
// The reader's edits last until the suggestion changes.
let text = $derived(suggestion);
let tryButton: HTMLElement;

function drop(undo: string): void {
  // The pressed button is about to disappear.
  tryButton.focus();
  ontry(undo);
}
</script>

{#snippet bar(label: string, shown: Cost, other: Cost)}
  <div>
    <p class="ui-spread">{label} <b>{costText(shown)}</b></p>
    <div
      class="bar"
      style:width={cssPercent(shown.keysRead, Math.max(shown.keysRead, other.keysRead, 1))}
    ></div>
  </div>
{/snippet}

<div class="ui-stack">
  {#if trial}
    <p class="ui-mono">{trial.text}</p>
    {@render bar('Before', trial.before, cost)}
    {@render bar('After', cost, trial.before)}
    <p><b>{verdictOf(trial, cost)}</b></p>
  {:else}
    <p>{summaryOf(tuning)}</p>
  {/if}
  {#each advice as one, index (index)}
    <p class="ui-mono ui-panel">
      {#each excerptOf(tuning.text, one) as part, place (place)}
        {#if part.isMarked}<mark>{part.text}</mark>{:else}{part.text}{/if}
      {/each}
    </p>
    <p>{one.reason}</p>
  {/each}
  <label>
    {trial ? 'Another index to try' : 'Index to try'}
    <textarea
      class="sql-text"
      placeholder="CREATE INDEX name ON table (column)"
      rows="2"
      maxlength={TEXT_LENGTH_MAX}
      spellcheck="false"
      autocapitalize="off"
      bind:value={text}></textarea>
  </label>
  {#if tuning.problem}<p class="ui-bad" role="alert">{tuning.problem}</p>{/if}
  <div class="ui-row">
    <button
      class="action"
      type="button"
      data-primary={isPrimary && text ? '' : undefined}
      bind:this={tryButton}
      aria-disabled={isBusy}
      onclick={() => isBusy || ontry(text)}
    >
      {progress || 'Try this index'}
    </button>
    {#if suggestions.length > 1}
      {@const next = suggestions[(suggestions.indexOf(text) + 1) % suggestions.length] as string}
      <button class="action" type="button" onclick={() => (text = next)}>Next suggestion</button>
    {/if}
    {#if trial?.undo}
      {@const { undo } = trial}
      <button class="action" type="button" disabled={isBusy} onclick={() => drop(undo)}>
        Drop the new index
      </button>
    {/if}
  </div>
</div>

<style>
.bar {
  min-width: 3px;
  height: 0.875rem;
  background: var(--c-current);
}

mark {
  background: var(--accent-wash);
  border-block-end: 2px solid var(--accent);
  color: var(--ink);
  font-weight: 700;
}

textarea {
  margin-block-start: var(--space-1);
  max-height: 10rem;
  field-sizing: content;
}

::placeholder {
  color: var(--ink-soft);
}
</style>
