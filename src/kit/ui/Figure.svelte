<script lang="ts" module>
import type { Snippet } from 'svelte';
import type { Player } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../play/scenario.ts';

/** An additional view of the current state, shown as a tab. */
export interface Tab<W, A extends AnyAction, S, E extends AnyEvent> {
  readonly id: string;
  readonly label: string;
  readonly body: Snippet<[Player<W, A, S, E>]>;
}

/** Props that an exercise passes to reuse a page's figure with its own player and identity. */
export interface FigureOverrides<P> {
  readonly player?: P;
  readonly id?: string;
  readonly question?: string;
}

/** The test hook of a figure: `document.querySelector('[data-figure]').ferrisFigure`. */
export interface FigureHook {
  readonly cursor: number;
  readonly length: number;
  /** Hash of all events in the run. */
  readonly hash: string;
  readonly branches: number;
  /** The sentences from the current position to the end of the run. */
  sentencesAhead(): string[];
  stateHash(): string;
  pause(): void;
  seek(cursor: number): void;
  /** Seeks to this position in the initial run. */
  show(cursor: number): void;
}
</script>

<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
// The frame shared by all figures. From the top: the question and tabs, the drawing (stage), the
// caption, the actions, and the playback controls (transport). The styles are in
// src/kit/styles/figure.css. For usage, see content/docs/contribute/figures.mdx.
import '../styles/tall.css';
import { onMount, tick } from 'svelte';
import Actions, { type Button } from './Actions.svelte';
import Caption from './Caption.svelte';
import { captionText } from '../play/caption.ts';
import { watchVisibility } from '../play/clock.ts';
import { type PlayerKey, playerKey } from '../play/keys.ts';
import Lazy from './Lazy.svelte';
import { followAddress } from '../play/follow-address.ts';
import { scriptOf } from '../play/history.ts';
import { figureOfLink } from '../play/link-figure.ts';
import { Player as PlayerClass } from '../play/player.svelte.ts';
import type { Scenario } from '../play/scenario.ts';
import Transport from './Transport.svelte';

/** Height of the page's fixed bars, rounded down. */
const BARS_PX = 56;

interface Props {
  /** May be omitted if `player` is given. */
  scenario?: Scenario<W, A, S, E>;
  /** The title, phrased as the question that the figure answers. */
  question: string;
  /** Must be unique on the page. Defaults to the scenario's ID. */
  id?: string;
  width?: 'text' | 'full';
  /** Height reserved for the stage before hydration. */
  stageHeight?: string;
  /** The drawing. `stageLabel` names its tab, if there are others. */
  stage: Snippet<[Player<W, A, S, E>]>;
  stageLabel?: string;
  tabs?: readonly Tab<W, A, S, E>[];
  /** The buttons below the caption: the scenario's, none, or a list that depends on the tab. */
  actions?: 'row' | 'none' | ((player: Player<W, A, S, E>, tab: string) => readonly Button<A>[]);
  /** Settings that follow the buttons, such as a RadioRow. */
  controls?: Snippet<[Player<W, A, S, E>, tab: string]> | undefined;
  /** Whether the More panel can show the engine's source. */
  source?: boolean;
  /** Set for a recorded run, which accepts no actions and cannot be shared as a link. */
  isRecording?: boolean;
  /** A player owned by the caller, with its own scenario. By default the figure creates one. */
  player?: Player<W, A, S, E>;
}
let {
  scenario,
  question,
  player = new PlayerClass(scenario as Scenario<W, A, S, E>),
  id = player.scenario.id,
  width = 'full',
  stageHeight = '16rem',
  stage,
  stageLabel = 'Stage',
  tabs = [],
  actions = 'row',
  controls,
  source = true,
  isRecording = false,
}: Props = $props();

const uid = $props.id();
let root = $state() as HTMLElement;
let ready = $state(false);
let tab = $state('stage');
let areToolsOpen = $state(false);
let notice = $state('');
/** The link that was shared last, while its options are shown. */
let sharedUrl = $state('');
let scrubbing = $state(false);

const allTabs = $derived([{ id: 'stage', label: stageLabel }, ...tabs]);
const buttons = $derived(
  actions === 'row' ? player.buttons : actions === 'none' ? [] : actions(player, tab),
);

/** A figure taller than the window keeps its caption and controls in view (see tall.css). */
let windowPx = $state(0);
let heightPx = $state(0);
const isTall = $derived(heightPx > windowPx - BARS_PX);

// Highlights the parts that the step names. An event or another tab may have added some.
let hasHighlights = false;
$effect(() => {
  const focus = player.step?.focus ?? [];
  void [player.cursor, tab];
  if (focus.length === 0 && !hasHighlights) return;
  hasHighlights = focus.length > 0;
  for (const element of root.querySelectorAll('[data-part], [data-focus]')) {
    const names = element.getAttribute('data-part')?.split(' ') ?? [];
    element.toggleAttribute(
      'data-focus',
      names.some((name) => focus.includes(name)),
    );
  }
});

// The link describes one position, so its options disappear when the reader moves on.
$effect(() => {
  void player.cursor;
  clearNotice();
});

const shownTab = $derived(tabs.find((candidate) => candidate.id === tab));

onMount(() => {
  const motion = matchMedia('(prefers-reduced-motion: reduce)');
  const listen = () => player.setReducedMotion(motion.matches);
  const stopWatching = watchVisibility(root, (isVisible) => player.setVisible(isVisible));
  listen();
  const address = followAddress(root, id, player);
  void address.opened.finally(() => (ready = true));
  motion.addEventListener('change', listen);
  Object.assign(root, { ferrisFigure: hook() });
  return () => {
    stopWatching();
    motion.removeEventListener('change', listen);
    address.stop();
    player.destroy();
  };
});

function hook(): FigureHook {
  return {
    get cursor() {
      return player.cursor;
    },
    get length() {
      return player.length;
    },
    get hash() {
      return player.run.hash;
    },
    get branches() {
      return player.branches.list.length;
    },
    sentencesAhead: () => player.stepsAhead().map(({ caption }) => captionText(caption)),
    stateHash: () => player.stateHash(),
    pause: () => player.pause(),
    seek: (cursor) => player.seek(cursor),
    show: (cursor) => player.visit(scriptOf(player.scenario), cursor),
  };
}

function clearNotice(): void {
  notice = '';
  sharedUrl = '';
}

function startOver(): void {
  clearNotice();
  if (figureOfLink(location.hash) === id) {
    history.replaceState(history.state, '', location.pathname + location.search);
  }
  player.reset();
}

const linkHere = () => new URL(location.pathname + player.share(id), location.href).href;

async function share(): Promise<void> {
  clearNotice();
  player.pause();
  try {
    const url = linkHere();
    history.replaceState(history.state, '', new URL(url).hash);
    sharedUrl = url;
    notice = 'The link is in the address bar.';
    await navigator.clipboard.writeText(url);
    notice = 'Link copied. It opens the figure at this exact point.';
  } catch (error) {
    if (!notice) notice = (error as Error).message;
  }
}

const COMMANDS: Partial<Record<PlayerKey, () => void>> = {
  toggle: () => player.toggle(),
  back: () => player.back(),
  forward: () => player.forward(),
  previousEvent: () => player.moveByEvents(-1),
  nextEvent: () => player.moveByEvents(1),
  start: () => player.seek(0),
  end: () => player.seek(player.length),
};

function onkeydown(event: KeyboardEvent): void {
  const key = playerKey(event);
  const command = key && COMMANDS[key];
  if (event.defaultPrevented || !command || keepsKey(event.target as HTMLElement, key)) return;
  event.preventDefault();
  command();
}

/**
 * Reports whether `target` handles the key itself: any key in a text field, Space on a button.
 */
function keepsKey(target: HTMLElement, key: PlayerKey): boolean {
  if (target.closest('select, textarea, input:not([type="range"]), [contenteditable]')) return true;
  return key === 'toggle' && target.closest('button, a, summary, [role="tab"]') !== null;
}

async function onTabKey(event: KeyboardEvent): Promise<void> {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step === undefined || event.shiftKey) return;
  event.preventDefault();
  const now = allTabs.findIndex((one) => one.id === tab);
  tab = allTabs.at((now + step) % allTabs.length)?.id ?? 'stage';
  await tick();
  root.querySelector<HTMLElement>('[role="tab"][aria-selected="true"]')?.focus();
}
</script>

<svelte:window bind:innerHeight={windowPx} />

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a click on the drawing gives the figure the keys) -->
<figure
  class="figure not-content"
  data-figure={id}
  data-width={width}
  data-state={ready ? 'ready' : 'loading'}
  data-preloading={player.isPreloading ? '' : undefined}
  data-scrubbing={scrubbing ? '' : undefined}
  data-tall={ready && isTall ? '' : undefined}
  aria-labelledby="{uid}-question"
  tabindex="-1"
  style:--stage-height={stageHeight}
  bind:this={root}
  bind:offsetHeight={heightPx}
  {onkeydown}
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">{question}</p>
    {#if tabs.length > 0}
      <div class="figure-tabs" role="tablist" aria-label="View">
        {#each allTabs as { id: tabId, label } (tabId)}
          <button
            class="figure-tab"
            type="button"
            role="tab"
            id="{uid}-tab-{tabId}"
            aria-selected={tabId === tab}
            aria-controls="{uid}-stage"
            tabindex={tabId === tab ? 0 : -1}
            onclick={() => (tab = tabId)}
            onkeydown={onTabKey}
          >
            {label}
          </button>
        {/each}
      </div>
    {/if}
  </header>
  <div
    class="figure-stage"
    id="{uid}-stage"
    role={tabs.length > 0 ? 'tabpanel' : undefined}
    aria-labelledby={tabs.length > 0 ? `${uid}-tab-${tab}` : undefined}
  >
    {@render (shownTab?.body ?? stage)(player)}
  </div>
  <div class="figure-room"></div>
  <Caption {player} />
  {#if buttons.length > 0 || controls}
    <Actions {player} {buttons}>{@render controls?.(player, tab)}</Actions>
  {/if}
  <div class="figure-room"></div>
  <!-- svelte-ignore a11y_no_static_element_interactions (only watches the scrubber inside) -->
  <div
    class="figure-controls"
    onpointerdown={({ target }) => (scrubbing = target instanceof HTMLInputElement)}
    onpointerup={() => (scrubbing = false)}
    onpointercancel={() => (scrubbing = false)}
  >
    <Transport
      {player}
      hintId="{uid}-hint"
      toolsId="{uid}-tools"
      bind:areToolsOpen
      onshare={isRecording ? undefined : share}
    />
    <p class="sr-only" id="{uid}-hint">
      Left and Right move between steps, or between single events with Shift. Space plays. Up and
      Down move between the controls.
    </p>
  </div>
  {#if player.ended}
    <p class="figure-note" role="status">
      <span>The run ends here. {player.ended} Go back to do something else, or start over.</span>
      <button class="action" type="button" onclick={startOver}>Start over</button>
    </p>
  {/if}
  {#if player.refusal}
    <p class="figure-note" role="alert">
      {player.refusal.message}
      <button class="action" type="button" onclick={startOver}>Start over</button>
    </p>
  {/if}
  <p class="figure-note" role="status" hidden={!notice}>{notice}</p>
  {#if sharedUrl}
    <Lazy load={() => import('./SharePanel.svelte')} props={{ figure: root, url: sharedUrl }} />
  {/if}
  <div class="figure-tools ui-stack" id="{uid}-tools" hidden={!areToolsOpen}>
    {#if areToolsOpen}
      <Lazy
        load={() => import('./Tools.svelte')}
        props={{ player, hasSource: source, onstartover: isRecording ? undefined : startOver }}
      />
    {/if}
  </div>
</figure>

<style>
/* The page's scroll padding covers its bars plus 1.5rem. The controls need that 1.5rem below. */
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
  background: var(--accent-wash);
}

.figure-note .action {
  flex: none;
  margin-inline-start: auto;
}

.figure-tools {
  padding: var(--space-3) var(--figure-pad);
  border-top: 1px solid var(--line);
}

[hidden] {
  display: none;
}
</style>
