<script lang="ts">
// A multiple-choice prediction: the reader commits to an outcome, then a figure shows it.
//
// Only the first answer is stored, so guessing again gains nothing. The verdict and explanation
// appear in place, and a second click scrolls to the figure.
import { onMount, type Snippet, tick } from 'svelte';
import { startedPlayer } from '../page/started-player.ts';
import { followLink } from '../play/link-figure.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { captionOf } from '../text/caption.ts';
import Prose from '../ui/Prose.svelte';
import type { Choice, PredictionDeclaration } from './prediction.ts';
import { isExerciseId } from './progress.ts';
import { progress } from './progress-store.svelte.ts';

interface Props extends Omit<PredictionDeclaration, 'answer'> {
  /** ID of the correct choice, or a function that computes it by running the engine. */
  answer: string | (() => string);
  /** Introductory text, for a question that needs more than one sentence. */
  children?: Snippet | undefined;
}
let { id, question, choices, answer, children, see }: Props = $props();

const uid = $props.id();
let picked: string | undefined = $state();
const committed = $derived(choices.find((choice) => choice.id === progress.of(id).answer));
const right = $derived(typeof answer === 'function' ? answer() : answer);

// svelte-ignore state_referenced_locally (an id never changes)
if (!isExerciseId(id)) throw new Error(`prediction id ${id}: write it as page/name`);

let root: HTMLElement;

onMount(() => {
  progress.load();
  // A choice made before hydration is recorded only in the DOM.
  picked ??= root.querySelector<HTMLInputElement>('input:checked')?.value;
});

function commit({ currentTarget: button }: { currentTarget: HTMLElement }): void {
  // A page that has cues shows the answer itself, and cancels the event (src/kit/cue/page.ts).
  const announce = (type: string) =>
    see &&
    button.dispatchEvent(new CustomEvent(type, { bubbles: true, cancelable: true, detail: see }));
  if (!committed) {
    if (!picked) return;
    progress.answer(id, picked);
    announce('prediction-answer');
    void tick().then(() => root.querySelector('.verdict')?.scrollIntoView({ block: 'nearest' }));
    return;
  }
  if (!see || !announce('prediction-see')) return;
  if (typeof see === 'string') followLink(see);
  else void showMoment(see.figure, see.cursor);
}

async function showMoment(figureId: string, cursor: number): Promise<void> {
  const figure = document.querySelector<HTMLElement>(`[data-figure="${figureId}"]`);
  figure?.scrollIntoView({ block: 'center' });
  if (figure) (await startedPlayer<AnyPlayer>(figure)).show(cursor);
}

/** Returns the style of a choice after the answer is revealed. */
function verdictOn(choice: Choice): 'right' | 'wrong' | undefined {
  if (!committed) return undefined;
  if (choice.id === right) return 'right';
  return choice === committed ? 'wrong' : undefined;
}
</script>

<section
  class="predict"
  data-prediction={id}
  data-see={see && JSON.stringify(see)}
  aria-labelledby="{uid}-question"
  bind:this={root}
>
  <p class="block-label">Predict</p>
  <!-- Search would treat a heading with an ID as the title of all the text that follows it. -->
  <h3><span id="{uid}-question"><Prose text={question} /></span></h3>
  {@render children?.()}
  <div
    class="predict-choices not-content"
    role="radiogroup"
    aria-labelledby="{uid}-question"
    aria-disabled={committed !== undefined}
  >
    {#each choices as choice (choice.id)}
      <label class="choice" data-verdict={verdictOn(choice)}>
        <input
          class="sr-only"
          type="radio"
          name={uid}
          value={choice.id}
          checked={(committed?.id ?? picked) === choice.id}
          disabled={committed !== undefined}
          onchange={() => (picked = choice.id)}
          onclick={() => (picked = choice.id)}
        />
        <span><Prose text={choice.text} /></span>
        {#if choice === committed}<span class="mark">
            your answer
          </span>{:else if verdictOn(choice)}<span class="mark">correct</span>{/if}
      </label>
    {/each}
  </div>
  <p class="without-scripts">
    The answer is shown by running the engine in your browser, which requires JavaScript.
  </p>
  <div class="predict-foot not-content">
    <button class="action" type="button" aria-disabled={!committed && !picked} onclick={commit}>
      <Prose text={committed ? 'See it in the figure' : 'See what happens'} />
    </button>
  </div>
  <p
    class="verdict"
    data-verdict={committed ? (committed.id === right ? 'right' : 'wrong') : 'open'}
    role="status"
  >
    {#if committed}
      <Prose
        text={[committed.id === right ? 'Correct. ' : 'Incorrect. ', ...captionOf(committed.why)]}
      />
    {:else}
      <span>Choose the outcome that you expect.</span>
    {/if}
  </p>
</section>

<style>
.verdict {
  scroll-margin-bottom: var(--space-2);
}

.choice:has(:focus-visible) {
  outline: 2.5px solid var(--accent);
  outline-offset: 2px;
}

.choice:has(:checked)::before {
  background: radial-gradient(var(--ink) 0 3.5px, transparent 4px);
}

.mark {
  flex: none;
  margin-inline-start: auto;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.choice:has(:disabled) {
  cursor: default;
}

.predict-foot {
  margin-top: var(--space-3);
}

.verdict {
  margin: var(--space-3) 0 0;
}
</style>
