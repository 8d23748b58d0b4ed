<script lang="ts">
// The conditions that no index serves, a field for an index to try, and the result of the trial.
import { untrack } from 'svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import type { Tables } from '../../../systems/sql/answer-schema.ts';
import SqlEditor from '../../../systems/sql/draw/editor/SqlEditor.svelte';
import { TEXT_LENGTH_MAX } from '../actions.ts';
import { costText, excerptOf, statusOf, suggestionsOf, summaryOf, verdictOf } from '../advice.ts';
import type { Cost, Tuning } from '../events.ts';
import { SuggestedValue } from './suggested-value.svelte.ts';

interface Props {
  tuning: Tuning;
  tables: Tables;
  isBusy: boolean;
  ontry: (text: string) => void;
}
let { tuning, tables, isBusy, ontry }: Props = $props();

const { advice, cost, trial } = $derived(tuning);
const suggestions = $derived(suggestionsOf(tuning));
const suggestion = $derived(suggestions[0] ?? '');
const index = new SuggestedValue(() => suggestion);
const text = $derived(index.value);
let tryButton: HTMLElement;

// The advice for a request replaces only the edits that were made before that request.
$effect(() => {
  if (isBusy) untrack(() => index.submit());
});

function run(): void {
  if (!isBusy && text.length <= TEXT_LENGTH_MAX) ontry(text);
}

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
      class={['bar', { helped: shown === cost && statusOf(tuning) === 'helped' }]}
      style:width={cssPercent(shown.keysRead, Math.max(shown.keysRead, other.keysRead, 1))}
    ></div>
  </div>
{/snippet}

<div class="ui-columns" style:--column="13rem" style:--gap="var(--space-2) var(--space-4)">
  <div class="ui-stack" style:--gap="var(--space-1)">
    {#if tuning.problem}<p class="ui-bad" role="alert">{tuning.problem}</p>{/if}
    {#if trial}
      <p><b>{verdictOf(trial, cost)}</b></p>
      {@render bar('Before', trial.before, cost)}
      {@render bar('After', cost, trial.before)}
      <p class="ui-mono verbatim">{trial.text}</p>
    {:else}
      <p><b>{summaryOf(tuning)}</b></p>
    {/if}
    {#if trial && suggestion}<p><b>Another index may help.</b></p>{/if}
    {#each advice as one, index (index)}
      <p class="verbatim">{one.reason}</p>
      <p class="ui-mono verbatim">
        {#each excerptOf(tuning.text, one) as part, place (place)}
          {#if part.isMarked}<mark>{part.text}</mark>{:else}{part.text}{/if}
        {/each}
      </p>
    {/each}
  </div>
  <div class="ui-stack">
    <SqlEditor
      label={trial ? 'Another index to try' : 'Index to try'}
      placeholder="CREATE INDEX name ON table (column)"
      rows={1}
      grows
      {tables}
      onrun={run}
      bind:value={index.value}
    />
    <div class="ui-row">
      <button
        class="action"
        type="button"
        data-primary={text ? '' : undefined}
        bind:this={tryButton}
        aria-disabled={isBusy || text.length > TEXT_LENGTH_MAX}
        onclick={run}
      >
        Try this index
      </button>
      {#if suggestions.length > 1}
        {const next = $derived(
          suggestions[(suggestions.indexOf(text) + 1) % suggestions.length] as string,
        )}
        <button class="action" type="button" onclick={() => (index.value = next)}>
          Next suggestion
        </button>
      {/if}
      {#if trial?.undo}
        {const undo = $derived(trial.undo)}
        <button class="action" type="button" disabled={isBusy} onclick={() => drop(undo)}>
          Drop the new index
        </button>
      {/if}
    </div>
  </div>
</div>

<style>
.bar {
  min-width: 3px;
  height: 0.5rem;
  background: var(--c-current);
}

.helped {
  background: var(--right);
}

mark {
  background: var(--c-current-wash);
  border-block-end: 2px solid var(--c-current);
  color: var(--ink);
  font-weight: 700;
}

.action {
  padding-inline: var(--space-3);
}
</style>
