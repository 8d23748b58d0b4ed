<script lang="ts">
// The frame of every figure that plays: the question above the contents, and below them the
// transport, notices and the share panel. It connects the player to the page and to the keyboard.
// Figure.svelte and LiveFigure.svelte fill it. The styles are in src/kit/styles/figure.css.
import { onMount, type Snippet } from 'svelte';
import type { HTMLAttributes } from 'svelte/elements';
import { isFerrisError } from '../engine.ts';
import { closesPanel, controlByKey } from '../play/keys.ts';
import type { Playback, Stepper } from '../play/playback.svelte.ts';
import Lazy from './Lazy.svelte';
import Prose from './Prose.svelte';
import Transport, { type TransportParts } from './Transport.svelte';

interface Props extends HTMLAttributes<HTMLElement> {
  player: Playback;
  /** Default: the player. */
  stepper?: Stepper;
  question: string;
  /** False until the figure has opened the link in the URL. */
  isReady: boolean;
  transport: TransportParts;
  /** Returns the URL fragment of the displayed position. Absent if the run cannot be shared. */
  linkHere?: (() => string) | undefined;
  /** Set if a link would also contain steps that follow the displayed position. */
  isRewound?: boolean;
  /** The reason that the run cannot continue. */
  ending?: string | undefined;
  /** The reason that the link in the URL was rejected. */
  refusal?: string | undefined;
  onstartover: () => void;
  /** Follows the question. */
  head: Snippet;
  /** Covers the question. */
  cover?: Snippet;
  /** Comes last in the figure. */
  foot: Snippet;
  root?: HTMLElement | undefined;
}
let {
  player,
  stepper = player,
  question,
  isReady,
  transport,
  linkHere,
  isRewound = false,
  ending,
  refusal,
  onstartover,
  head,
  cover,
  foot,
  children,
  root = $bindable(),
  ...attributes
}: Props = $props();

const TOO_LONG = 'This run is too long for a link. Start over, and share a run with fewer actions.';

const uid = $props.id();
/** The outcome of the last press on Share. It has a URL unless the run does not fit in a link. */
let shared: { readonly notice: string; readonly url?: string } | undefined = $state.raw();

onMount(() => player.mount(root as HTMLElement));

// A link describes one position, so its options disappear when the reader moves on.
$effect(() => {
  void [player.cursor, player.attempt];
  shared = undefined;
});
$effect(() => {
  if (player.playing || player.isScrubbing) shared = undefined;
});

async function share(): Promise<void> {
  shared = undefined;
  player.pause();
  try {
    const url = new URL(location.pathname + linkHere?.(), location.href);
    history.replaceState(history.state, '', url.hash);
    shared = { url: url.href, notice: 'The link is in the address bar.' };
    await navigator.clipboard.writeText(url.href);
    const rest = isRewound ? ', and includes the later steps' : '';
    shared &&= { url: url.href, notice: `Link copied. It opens at this exact point${rest}.` };
  } catch (error) {
    shared ??= {
      notice: isFerrisError(error, 'FERRIS_TOO_LARGE') ? TOO_LONG : (error as Error).message,
    };
  }
}

function dismiss(): void {
  shared = undefined;
  // On a phone, Share is hidden and cannot take the focus from More.
  for (const control of ['more', 'share'])
    root?.querySelector<HTMLElement>(`[data-control="${control}"]`)?.focus({ preventScroll: true });
}

/** After a click on an action, the figure takes the keys, so that Space pauses instead of repeating it. */
function onclick({ target, detail }: MouseEvent): void {
  const action = (target as Element).closest(':is(.figure-view, .figure-side) .action');
  const hasFocus = [action, document.body].includes(document.activeElement);
  if (action && detail > 0 && hasFocus) root?.focus({ preventScroll: true });
}

function onkeydown(event: KeyboardEvent): void {
  controlByKey(player, stepper, event);
  if (!shared || !closesPanel(event)) return;
  event.preventDefault(); // the same key would also close a sheet
  dismiss();
}
</script>

{#snippet note(text: string, role: 'status' | 'alert')}
  <p class="figure-note" {role}>
    <Prose {text} />
    <button class="action" type="button" onclick={onstartover}>Start over</button>
  </p>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a click on the drawing gives the figure the keys) -->
<figure
  {...attributes}
  class={['figure not-content', attributes.class]}
  data-state={isReady ? 'ready' : 'loading'}
  data-scrubbing={player.isScrubbing ? '' : undefined}
  data-sharing={shared && ''}
  aria-labelledby="{uid}-question"
  tabindex="-1"
  bind:this={root}
  {onkeydown}
  onclickcapture={onclick}
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question"><Prose text={question} />{@render cover?.()}</p>
    {@render head()}
  </header>
  {#if refusal}{@render note(refusal, 'alert')}{/if}
  {@render children?.()}
  <div class="figure-controls">
    <Transport {player} {stepper} parts={transport} onshare={linkHere && share} />
  </div>
  <div class="figure-sharing" hidden={!shared}>
    <div>
      <p
        class="figure-note"
        {@attach (notice) => {
          if (shared) notice.scrollIntoView({ block: 'nearest' });
        }}
      >
        <span role="status"><Prose text={shared?.notice} /></span>
        {#if shared}
          <button class="dismiss ui-pressable" type="button" aria-label="Dismiss" onclick={dismiss}>
            ×
          </button>
        {/if}
      </p>
      {#if shared?.url && root}
        <Lazy
          load={() => import('./SharePanel.svelte')}
          props={{ figure: root, url: shared.url }}
        />
      {/if}
    </div>
  </div>
  {#if ending}
    {@render note(
      `The run ends here. ${ending} Go back to do something else, or start over.`,
      'status',
    )}
  {/if}
  {@render foot()}
</figure>

<style>
/* The page's scroll padding covers its header plus 1.5rem. The controls need that 1.5rem below. */
.figure {
  scroll-margin-top: calc(var(--space-2) - 1.5rem);
}

.figure[data-preloading] {
  cursor: progress;
}

.figure:focus-visible {
  outline-offset: 4px;
}

.figure-note {
  display: flex;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  padding: var(--space-2) var(--figure-pad);
  background: var(--c-current-wash);
}

.figure-note .action {
  flex: none;
  margin-inline-start: auto;
}

.dismiss {
  flex: none;
  width: var(--target);
  height: var(--target);
  margin: calc(-1 * var(--space-2)) calc(-1 * var(--space-2)) calc(-1 * var(--space-2)) auto;
  font-size: 1.5rem;
}

[hidden] {
  display: none;
}
</style>
