<script lang="ts">
// Sequences of statements that run with one press each. The next step is highlighted.
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import type { RunAction } from '../actions.ts';
import { GUIDES, SLOW_QUERY, stepsTaken } from '../sample.ts';
import type { StatementState } from '../state.ts';

interface Props {
  name: string;
  statements: readonly StatementState[];
  onrun: (action: RunAction) => void;
}
let { name = $bindable(), statements, onrun }: Props = $props();

const guide = $derived(GUIDES.find((candidate) => candidate.name === name) ?? SLOW_QUERY);
const taken = $derived(stepsTaken(guide, statements));
</script>

<div class="guides ui-stack">
  <div class="examples ui-equal">
    {#each guide.examples as { label, action }, index (label)}
      <button
        class="action"
        type="button"
        aria-current={index === taken ? 'step' : undefined}
        data-primary={index === taken ? '' : undefined}
        onclick={() => onrun(action)}
      >
        <span class="number ui-center">{index < taken ? '✓' : index + 1}</span>
        {label}
      </button>
    {/each}
  </div>
  <RadioRow
    label="Guide"
    options={GUIDES.map(({ name }) => [name, name] as const)}
    value={name}
    onchoose={(chosen) => (name = chosen)}
  />
</div>

<style>
.examples {
  gap: var(--space-2);
}

.action {
  justify-content: center;
  padding: var(--space-1) var(--space-2);
  line-height: 1.2;
}

.number {
  flex: none;
  width: 1.5em;
  height: 1.5em;
  border: 1px solid;
  border-radius: 50%;
}

@container figure (width >= 54rem) {
  .guides {
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: var(--space-6);
  }
}

@container figure (width < 40rem) {
  .action {
    gap: var(--space-1);
    padding-inline: var(--space-1);
    font-size: var(--text-min);
  }
}
</style>
