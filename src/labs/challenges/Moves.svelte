<script lang="ts" module>
export interface MoveButton {
  readonly label: string;
  readonly onpress: () => void;
  readonly kind?: 'fault' | undefined;
  /** The reason that the button is unavailable. */
  readonly unavailable?: string | undefined;
  readonly isSuggested?: boolean;
}
</script>

<script lang="ts">
// The buttons of a challenge, above its hints. Unlike a figure's actions, they may suggest no press,
// so a button that becomes unavailable keeps the keyboard focus.
import { progress } from '../../kit/exercise/progress-store.svelte.ts';
import Prose from '../../kit/ui/Prose.svelte';
import { type Challenge, progressIdOf } from './challenges.ts';

interface Props {
  challenge: Challenge;
  buttons: readonly MoveButton[];
  /** Shown until the reader asks for a hint. */
  instruction: string;
  isHidden: boolean;
}
let { challenge, buttons, instruction, isHidden }: Props = $props();

/** The number of the hint on display, from 1, or 0 for the instruction. */
let shown = $state(0);

const count = $derived(challenge.hints.length);
const next = $derived((shown % count) + 1);
const hintLabel = $derived(
  shown === 0 ? 'Hint' : `${next === 1 ? 'First' : next === count ? 'Last' : 'Next'} hint`,
);

function showHint(): void {
  shown = next;
  progress.openHints(progressIdOf(challenge), shown);
}
</script>

<div class={['moves', { hidden: isHidden }]}>
  {#each buttons as { label, onpress, kind, unavailable, isSuggested }, place (place)}
    <button
      class="action"
      type="button"
      data-kind={kind}
      data-primary={isSuggested && !unavailable ? '' : undefined}
      aria-disabled={unavailable !== undefined}
      title={unavailable}
      onclick={() => unavailable === undefined && onpress()}
    >
      <Prose text={label} />
    </button>
  {/each}
  <div class="hints">
    <div>
      {#if shown === 0}<p class="ui-soft"><Prose text={instruction} /></p>{/if}
      <p aria-live="polite"><Prose text={challenge.hints[shown - 1]} /></p>
    </div>
    <button class="action" type="button" onclick={showHint}><Prose text={hintLabel} /></button>
  </div>
</div>

<style>
/* Equal cells keep every button in place when a label changes. */
.moves {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--move-gap, var(--space-1));
}

.hidden {
  visibility: hidden;
}

.moves.moves .action {
  justify-content: center;
  min-height: var(--move-height, var(--target));
  padding-inline: var(--space-1);
  line-height: 1.1;
}

.moves.moves .action[data-kind='fault'] {
  padding-inline: 11px 3px;
  background-size: 8px 100%;
}

.hints {
  display: flex;
  grid-column: 1 / -1;
  gap: var(--space-2);
  align-items: center;
  min-height: 4.25rem;
}

.hints div {
  flex: 1;
}

p {
  font-size: var(--text-prose);
  line-height: 1.15;
}

p.ui-soft {
  font-size: var(--text-ui);
  line-height: 1.25;
}

@media (width < 30rem) and (height < 46rem) {
  .hints {
    min-height: var(--target);
  }

  .hints p {
    font-size: var(--text-label);
    line-height: 1.1;
  }
}

.moves.moves .hints .action {
  flex: none;
  width: 3.5rem;
  border-style: dashed;
}
</style>
