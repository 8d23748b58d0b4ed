<script lang="ts" generics="Made">
// The frame shared by all exercises: task, work area (`arena`), verdict, hints and solution.
//
//     arena --judge(made)--> check(made) --> verdict, and progress saved under `id`
//     arena --changed()----> the verdict is cleared, because it applied to an earlier attempt
//
// A verdict that would appear outside the window is pinned to its edge until the next press, so the
// page never scrolls under the pointer.
//
// The styles are in src/site/styles/blocks.css. To add an exercise, see
// content/docs/contribute/exercises.mdx.
import { onMount, type Snippet, setContext, tick } from 'svelte';
import type { Caption } from '../text/caption.ts';
import Prose from '../ui/Prose.svelte';
import { type Check, type Verdict } from './check.ts';
import Hints from './Hints.svelte';
import { isExerciseId } from './progress.ts';
import { progress } from './progress-store.svelte.ts';

interface Props {
  /** Progress key, such as `recovery/replay-twice` (page/name). Must never change. */
  id: string;
  /** "Exercise 4.1" */
  label: string;
  title: string;
  /** Evaluates the reader's submission. */
  check: Check<Made>;
  /** The task description, passed as the component's content. */
  children?: Snippet | undefined;
  /** The work area. It calls `judge` to submit, and `changed` when the submission is edited. */
  arena?: Snippet<[judge: (made: Made) => void, changed: () => void]>;
  /** Replaces `arena` in an exercise that arranges the other parts around its work area itself. */
  layout?: Snippet<[task: Snippet, verdict: Snippet, help: Snippet]>;
  /** Revealed one at a time. */
  hints?: readonly (Caption | string)[];
  /** Offered after the last hint. */
  solution?: Snippet | undefined;
}
let { id, label, title, check, children, arena, layout, hints = [], solution }: Props = $props();

setContext('exercise', true); // Step makes no press in its figure

const uid = $props.id();
const kept = $derived(progress.of(id));
let verdict: Verdict | undefined = $state.raw();
let section: HTMLElement;
let verdictElement: HTMLElement;
/** The target of the reader's last press in the exercise. */
let pressed: Element | undefined;
/** The least distance from the verdict to the bottom of the window, while it is pinned. */
let pinPx: number | undefined = $state();
const shown = $derived(verdict ?? before(kept.solved));

// svelte-ignore state_referenced_locally (an id never changes)
if (!isExerciseId(id)) throw new Error(`exercise id ${id}: write it as page/name`);

onMount(() => progress.load());

/** Evaluates a submission. If `counts` is false, the attempt is not recorded. */
export function judge(made: Made, counts = true): void {
  verdict = check(made);
  if (counts && verdict.verdict !== 'open') progress.attempt(id, verdict.verdict === 'right');
  // A figure is judged after each of its actions, and a `layout` reveals its own results.
  if (!layout && pressed && (verdict.verdict !== 'open' || !pressed.closest('.figure'))) void pin();
}

/** Pins a verdict that is out of view, above the pressed control if it would cover that. */
async function pin(): Promise<void> {
  pinPx = undefined;
  await tick();
  const { top, bottom } = verdictElement.getBoundingClientRect();
  if (top >= (document.querySelector('header')?.offsetHeight ?? 0) && bottom <= innerHeight) return;
  pinPx = 0;
  await tick();
  const own = verdictElement.getBoundingClientRect();
  const box = pressed?.closest('button, input, label')?.getBoundingClientRect();
  if (box && box.left < own.right && box.top < own.bottom && box.bottom > own.top)
    pinPx = own.bottom - box.top + 4;
}

function notePress({ target }: Event): void {
  pressed = target as Element;
  if (!verdictElement.contains(pressed)) pinPx = undefined; // a tap must not reach what it covers
}

/** Shows a status message in place of a verdict. With no argument, restores the initial text. */
export function wait(message?: string): void {
  pinPx = undefined;
  verdict = message === undefined ? undefined : { verdict: 'open', message };
}

/** Scrolls the verdict into view. Returns false instead if the reader has left the exercise. */
export function show(): boolean {
  const { top } = verdictElement.getBoundingClientRect();
  // In the full window, the verdict is visible wherever the section is.
  const isInView = top > 0 && Math.min(top, section.getBoundingClientRect().top) < innerHeight;
  if (isInView) verdictElement.scrollIntoView({ block: 'nearest' });
  return isInView;
}

function before(solved: string | undefined): Verdict {
  if (solved === undefined) return { verdict: 'open', message: 'Not solved yet.' };
  return { verdict: 'open', message: `You solved this on ${dayText(solved)}.` };
}

function dayText(day: string): string {
  const options = { dateStyle: 'long', timeZone: 'UTC' } as const;
  return new Date(day).toLocaleDateString('en-US', options);
}
</script>

{#snippet task()}
  <div class="exercise-task">{@render children?.()}</div>
  <p class="without-scripts">
    Your answer is checked by running the engine in your browser, which requires JavaScript.
  </p>
{/snippet}

{#snippet status()}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (any key also releases it) -->
  <p
    class={['verdict', { pinned: pinPx !== undefined }]}
    data-verdict={shown.verdict}
    role="status"
    style:bottom="{pinPx ?? 0}px"
    onclick={() => (pinPx = undefined)}
    bind:this={verdictElement}
  >
    <Prose text={shown.message} />
  </p>
{/snippet}

{#snippet help()}<Hints {id} {hints} {solution} />{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (it only observes the presses on its controls) -->
<section
  class="exercise"
  data-exercise={id}
  aria-labelledby="{uid}-title"
  onpointerdowncapture={notePress}
  onkeydowncapture={notePress}
  bind:this={section}
>
  <p class="block-label">
    <Prose text={label} />{#if kept.solved}<span class="solved">solved</span>{/if}
  </p>
  <!-- Search would treat a heading with an ID as the title of all the text that follows it. -->
  <h3><span id="{uid}-title"><Prose text={title} /></span></h3>
  {#if layout}
    {@render layout(task, status, help)}
  {:else}
    {@render task()}
    <div class="exercise-arena not-content">
      {@render arena?.(
        (made) => judge(made),
        () => wait(),
      )}
    </div>
    {@render status()}
    {@render help()}
  {/if}
</section>

<style>
.exercise-task {
  max-width: var(--measure);
}

.exercise-arena {
  margin-block: var(--space-4);
}

/* The "solved" badge: the square of a correct verdict, followed by the word. */
.solved {
  margin-inline-start: var(--space-3);
  color: var(--right);
}

.solved::before {
  display: inline-block;
  width: 9px;
  height: 9px;
  margin-inline-end: 0.4em;
  content: '';
  background: currentColor;
}

.verdict {
  margin: 0;
  scroll-margin-block-end: var(--space-4);
}

.pinned {
  position: sticky;
  z-index: 5;
  top: var(--sl-nav-height);
  padding: var(--space-2);
  background: var(--surface);
  border: 2px solid;
  cursor: pointer;

  &::after {
    margin-inline-start: auto;
    content: '×' / '';
  }
}
</style>
