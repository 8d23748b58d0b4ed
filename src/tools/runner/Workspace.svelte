<script lang="ts">
// The layout of a code exercise. In the page, its panes form one column. In the full window, the
// reader selects one pane, and the code stays visible with it if there is room:
//
//     wide                           tall                 small
//     title              selector    title    selector    title
//     code             | pane        code                 selector
//     controls verdict |             pane                 pane or code
//                                    controls verdict     controls verdict
//
// Every layout uses the same elements, so switching never resets the editor or a figure.
import { type Snippet, tick } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import { coverPage } from '../../kit/ui/cover-page.ts';

type Pane = 'task' | 'code' | 'results' | 'hints' | 'tools';

interface Props {
  title: string;
  /** Whether to offer the full window. */
  isExpandable: boolean;
  /** Whether the workspace fills the window. */
  isFull: boolean;
  panes: Readonly<Record<Pane, Snippet>>;
  /** Shown below the task in the full window. */
  rules: Snippet | undefined;
  controls: Snippet;
  verdict: Snippet;
  /** A link to show with the verdict. */
  next: { readonly title: string; readonly href: string } | undefined;
  /** Set while there is a run for Escape to stop. */
  onstop: (() => void) | undefined;
}
let {
  title,
  isExpandable,
  isFull = $bindable(),
  panes,
  rules,
  controls,
  verdict,
  next,
  onstop,
}: Props = $props();

const LABELS = { task: 'Task', code: 'Code', results: 'Results', hints: 'Hints', tools: 'Tools' };
const wide = new MediaQuery('min-width: 60rem');
const tall = new MediaQuery('(min-width: 40rem) and (min-height: 56rem)');

let root: HTMLElement;
let opener: HTMLElement | undefined = $state();
/** The selected pane, other than the code. */
let selected: Pane = $state('task');
/** In the small layout, the code replaces the selected pane. */
let prefersCode = $state(true);

const layout = $derived(!isFull ? 'page' : wide.current ? 'wide' : tall.current ? 'tall' : 'small');
const current = $derived(layout === 'small' && prefersCode ? 'code' : selected);
const offered = $derived(
  (Object.keys(LABELS) as Pane[]).filter((pane) => pane !== 'code' || layout === 'small'),
);
const isShown = (pane: Pane) => !isFull || pane === current || !offered.includes(pane);

/** Makes a pane visible. If that hides the focused element, the pane takes the focus. */
export async function show(pane: Pane): Promise<void> {
  const focused = document.activeElement;
  prefersCode = pane === 'code';
  if (pane !== 'code') selected = pane;
  await tick();
  if (focused?.closest('[data-hidden]'))
    root.querySelector<HTMLElement>(`[data-pane="${pane}"]`)?.focus();
}

let pageScrollPx = 0;
let outsideOpener: HTMLElement | undefined;

/** Fills the window. On exit, the focus goes to `from`, or else to the Full window button. */
export function expand(from?: HTMLElement): void {
  if (isFull) return;
  outsideOpener = from;
  pageScrollPx = scrollY;
  prefersCode = true;
  isFull = true;
  // The full window looks like a page, so it has an entry in the history, and Back closes it.
  if (!history.state?.isFullWindow) history.pushState({ isFullWindow: true }, '');
}

function exit(): void {
  if (!history.state?.isFullWindow) return void collapse();
  history.replaceState(null, ''); // a second press must not leave the page
  history.back();
}

async function collapse(): Promise<void> {
  if (!isFull) return;
  isFull = false;
  await tick();
  scrollTo({ top: pageScrollPx, behavior: 'instant' });
  (outsideOpener ?? opener)?.focus();
}

$effect(() => {
  if (!isFull) return;
  const uncover = coverPage(root);
  root.focus();
  return uncover;
});

/** Escape does one thing at a time: it closes a popup, stops the run, or exits the full window. */
function onkeydown({ key, defaultPrevented, repeat, target }: KeyboardEvent): void {
  if (key !== 'Escape' || defaultPrevented || repeat || !(target instanceof Element)) return;
  // Safari does not focus a button on click, so the body may have the focus.
  if (target !== document.body && !root.contains(target)) return;
  if (root.querySelector('[popover]')) return;
  if (onstop) onstop();
  // In the editor, Escape only releases the Tab key.
  else if (isFull && !target.closest('.editor')) exit();
}
</script>

<svelte:window onpopstate={collapse} />
<svelte:body {onkeydown} />

{#snippet pane(name: Pane, isProse = false)}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a pane scrolls, by keys too) -->
  <div
    class={['pane', !isProse && 'not-content']}
    data-pane={name}
    data-hidden={isShown(name) ? undefined : ''}
    role={isFull ? 'group' : undefined}
    aria-label={isFull ? LABELS[name] : undefined}
    tabindex={!isFull ? undefined : name === 'code' ? -1 : 0}
  >
    {@render panes[name]()}
    {#if name === 'task' && isFull}{@render rules?.()}{/if}
  </div>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the dialog takes the focus when it opens) -->
<div
  class="workspace"
  data-layout={layout}
  data-full={isFull ? '' : undefined}
  role={isFull ? 'dialog' : undefined}
  aria-modal={isFull || undefined}
  aria-label={isFull ? title : undefined}
  tabindex={isFull ? -1 : undefined}
  bind:this={root}
>
  {#if isFull}
    <div class="head not-content">
      <p>{title}</p>
      <div class="selector" role="group" aria-label="Pane">
        {#each offered as name (name)}
          <button
            class="figure-tab"
            type="button"
            aria-pressed={name === current}
            onclick={() => show(name)}
          >
            {LABELS[name]}
          </button>
        {/each}
      </div>
      <button class="action" type="button" aria-label="Exit full window" onclick={exit}>
        Exit
      </button>
    </div>
  {/if}
  {@render pane('task', true)}
  {@render pane('code')}
  <div class={['controls ui-row not-content', { pinned: isExpandable && !isFull }]}>
    {@render controls()}
    {#if isExpandable && !isFull}
      <button class="action" type="button" bind:this={opener} onclick={() => expand()}>
        Full window
      </button>
    {/if}
  </div>
  {@render pane('tools')}
  {@render pane('results')}
  <div class="status">
    {@render verdict()}
    {#if next}<a class="next ui-text" href={next.href}>Next: {next.title}</a>{/if}
  </div>
  {@render pane('hints', true)}
</div>

<style>
.workspace > * {
  min-width: 0;
  margin: 0;
}

.not-content {
  font: var(--text-ui) / 1.4 var(--font-ui);
}

[data-layout='page'] > :is([data-pane='code'], .status) {
  margin-top: var(--space-4);
}

[data-layout='page'] > .controls {
  margin-top: var(--space-3);
}

/* A long program fills the window, so its controls stay at the bottom edge until it has scrolled by. */
@media (height >= 30rem) {
  .pinned {
    --bleed: var(--space-6);
    position: sticky;
    z-index: 1;
    bottom: 0;
    margin-inline: calc(-1 * var(--bleed));
    padding: var(--space-2) var(--bleed);
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  .pane:has(~ .pinned) :global(:is(a, button)) {
    scroll-margin-bottom: 4rem;
  }
}

@media (max-width: 45em) {
  .pinned {
    --bleed: var(--space-4);
  }
}

[data-layout='page'] > :is(.status, [data-pane='hints']) {
  max-width: var(--measure);
}

.workspace[data-full] {
  position: fixed;
  inset: 0;
  display: grid;
  grid-template: 'head head' auto 'pane pane' minmax(0, 1fr) 'controls status' auto / auto minmax(
      0,
      1fr
    );
  width: auto;
  height: auto;
  margin: 0;
  padding: 0;
  overflow: hidden;
  background: var(--surface);
  border: 0;
  outline: none;
  color: inherit;
}

.workspace[data-layout='tall'] {
  grid-template:
    'head head' auto 'code code' minmax(0, 1fr) 'pane pane' minmax(0, 2fr) 'controls status' auto /
    auto minmax(0, 1fr);
}

/* At 1280 px, the pane has just enough room for the wide layout of a figure. */
.workspace[data-layout='wide'] {
  grid-template:
    'head head head' auto 'code code pane' minmax(0, 1fr) 'controls status pane' auto /
    auto minmax(0, 1fr) min(54%, 56rem);
}

[data-full] > .pane {
  position: relative;
  grid-area: pane;
  isolation: isolate;
  padding: var(--space-3) var(--space-4) 0; /* a tall figure pins its caption to the bottom edge */
  overflow: hidden auto;
  overscroll-behavior: contain;
  outline-offset: -3px;
}

/* A replay fits itself to the pane instead of the window. */
[data-full] > [data-pane='results'] {
  --view-height: 100cqh;
  container-type: size;
}

/* Unlike `display: none`, this preserves the pane's size and scroll position. */
[data-full] > [data-hidden] {
  visibility: hidden;
  opacity: 0; /* also hides descendants that set their own visibility */
  pointer-events: none;
}

[data-full] > [data-pane='code'] {
  display: flex;
  flex-direction: column;
  padding: 0;
}

:is([data-layout='wide'], [data-layout='tall']) > [data-pane='code'] {
  grid-area: code;
}

[data-layout='wide'] > .pane:not([data-pane='code']) {
  border-inline-start: 1px solid var(--line-strong);
}

[data-layout='tall'] > [data-pane='code'] {
  border-bottom: 1px solid var(--line-strong);
}

/* A figure pins its controls only if it is taller than the window, but a pane is shorter. */
@media (height >= 36rem) {
  [data-full] > .pane :global(:is(.figure-controls, .figure-caption)) {
    position: sticky;
    z-index: 3;
    bottom: 0;
    background: var(--surface);
  }
}

[data-full] > :is(.controls, .status) {
  border-top: 1px solid var(--line-strong);
}

[data-full] > .controls {
  grid-area: controls;
  align-items: end;
  padding: var(--space-2) var(--space-4) var(--space-3);
}

[data-full] > .status {
  display: grid;
  grid-area: status;
  align-items: center;
  padding: var(--space-1) var(--space-4) var(--space-2) 0;
  line-height: 1.25;
}

[data-full] > .status > :global(.verdict) {
  padding: 0;
  border: 0;
}

.next {
  display: inline-block;
  padding-block: var(--space-1);
  font-weight: 600;
}

.head {
  display: flex;
  grid-area: head;
  align-items: center;
  gap: 0 var(--space-4);
  padding: var(--space-1) var(--space-4);
  border-bottom: var(--stroke) solid var(--ink);
}

.head p {
  flex: 1;
  font-weight: 600;
}

.selector {
  display: flex;
}

.selector button {
  flex: auto;
  min-width: var(--target);
  font: inherit;
}

.selector [aria-pressed='true'] {
  border-color: var(--ink);
  color: var(--ink);
}

@media (width < 40rem) {
  .head {
    flex-wrap: wrap;
    padding-bottom: 0;
  }

  .selector {
    order: 1;
    width: 100%;
  }

  .selector button {
    padding: 0;
  }
}
</style>
