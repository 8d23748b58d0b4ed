<script lang="ts" module>
import type { Snippet } from 'svelte';
import type { Player } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../play/scenario.ts';

/** An additional view of the current state, shown as a tab. */
export interface Lens<W, A extends AnyAction, S, E extends AnyEvent> {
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
  stateHash(): string;
  seek(cursor: number): void;
  /** Seeks to this position in the initial run. */
  show(cursor: number): void;
}
</script>

<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
  // The frame shared by all figures: title, tabs (lenses), drawing (stage), action buttons,
  // playback controls (transport), branches and caption. The styles are in src/kit/styles/figure.css.
  // For usage, see content/docs/contribute/figures.mdx.
  import '../styles/tall.css';
  import { onMount, tick, untrack } from 'svelte';
  import Icon from './Icon.svelte';
  import CaptionText from './CaptionText.svelte';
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
  /** Height of a four-line caption. */
  const CAPTION_PX = 124;

  interface Props {
    scenario: Scenario<W, A, S, E>;
    /** The title, phrased as the question that the figure answers. */
    question: string;
    /** Must be unique on the page. Defaults to the scenario's ID. */
    id?: string;
    width?: 'text' | 'full';
    /** Height reserved for the stage before hydration. */
    stageHeight?: string;
    /** The drawing. `stageLabel` names its tab. */
    stage: Snippet<[Player<W, A, S, E>]>;
    stageLabel?: string;
    lenses?: readonly Lens<W, A, S, E>[];
    /** Use `none` if the stage has its own buttons. */
    actions?: 'row' | 'none';
    /** Whether to show the tab with the engine's source. */
    source?: boolean;
    /** Set for a recorded run, which accepts no actions and cannot be shared as a link. */
    isRecording?: boolean;
    /** A player owned by the caller, with its own scenario. By default the figure creates one. */
    player?: Player<W, A, S, E>;
  }
  let {
    scenario,
    question,
    player = new PlayerClass(scenario),
    id = player.scenario.id,
    width = 'full',
    stageHeight = '16rem',
    stage,
    stageLabel = 'Stage',
    lenses = [],
    actions = 'row',
    source = true,
    isRecording = false,
  }: Props = $props();

  const uid = $props.id();
  let root = $state() as HTMLElement;
  let ready = $state(false);
  let lens = $state('stage');
  let branchesOpen = $state(false);
  let notice = $state('');
  /** The link that was shared last, while its options are shown. */
  let sharedUrl = $state('');
  let scrubbing = $state(false);

  const tabs = $derived([
    { id: 'stage', label: stageLabel },
    ...lenses.map(({ id: key, label }) => ({ id: key, label })),
    { id: 'events', label: 'Events' },
    ...(source ? [{ id: 'source', label: 'Source' }] : []),
  ]);
  /**
   * Used to reveal the branch list when any action, including one from the stage, adds a branch.
   */
  let branchesKnown = untrack(() => player.branches.list.length);
  $effect(() => {
    const { length } = player.branches.list;
    if (length > branchesKnown) {
      branchesOpen = true;
      clearNotice();
    }
    branchesKnown = length;
  });

  /** A figure taller than the window keeps its controls and caption in view (see tall.css). */
  let windowPx = $state(0);
  let heightPx = $state(0);
  let captionPx = $state(0);
  const isTall = $derived(heightPx > windowPx - BARS_PX);
  /** Only grows, and rarely: the whole figure inherits this value, so each change restyles it. */
  let captionRoomPx = $state(CAPTION_PX);
  $effect(() => {
    if (isTall && captionPx > captionRoomPx) captionRoomPx = captionPx;
  });

  // The link describes one position, so its options disappear when the reader moves on.
  $effect(() => {
    void player.cursor;
    clearNotice();
  });

  const shownLens = $derived(lenses.find((candidate) => candidate.id === lens));

  onMount(() => {
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    const listen = () => player.setReducedMotion(motion.matches);
    const seen = new IntersectionObserver(([entry]) => player.setVisible(entry?.isIntersecting ?? true));
    listen();
    const address = followAddress(root, id, player);
    void address.opened.finally(() => (ready = true));
    seen.observe(root);
    motion.addEventListener('change', listen);
    Object.assign(root, { ferrisFigure: hook() });
    return () => {
      seen.disconnect();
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
      stateHash: () => player.stateHash(),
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
    previousMark: () => player.previousMark(),
    nextMark: () => player.nextMark(),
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
    const now = tabs.findIndex((tab) => tab.id === lens);
    lens = tabs[(now + step + tabs.length) % tabs.length]?.id ?? 'stage';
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
  data-scrubbing={scrubbing ? '' : undefined}
  data-tall={ready && isTall ? '' : undefined}
  aria-labelledby="{uid}-question"
  tabindex="-1"
  style:--stage-height={stageHeight}
  style:--caption-room="{captionRoomPx}px"
  bind:this={root}
  bind:offsetHeight={heightPx}
  {onkeydown}
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">{question}</p>
    <div class="figure-lenses" role="tablist" aria-label="View">
      {#each tabs as tab (tab.id)}
        <button
          class="figure-lens"
          type="button"
          role="tab"
          id="{uid}-tab-{tab.id}"
          aria-selected={tab.id === lens}
          aria-controls="{uid}-stage"
          tabindex={tab.id === lens ? 0 : -1}
          onclick={() => (lens = tab.id)}
          onkeydown={onTabKey}>{tab.label}</button
        >
      {/each}
    </div>
  </header>
  <div class="figure-stage" role="tabpanel" id="{uid}-stage" aria-labelledby="{uid}-tab-{lens}">
    {#if lens === 'events'}
      <Lazy load={() => import('../draw/EventList.svelte')} props={{ player }} />
    {:else if lens === 'source'}
      <Lazy load={() => import('../draw/SourcePanel.svelte')} props={{ type: player.entry?.event.type }} />
    {:else if shownLens}
      {@render shownLens.body(player)}
    {:else}
      {@render stage(player)}
    {/if}
  </div>
  {#if actions === 'row'}
    <div class="figure-actions" role="group" aria-label="Actions">
      <!-- Keyed by position, so a pressed button keeps the focus even if its label changes. -->
      {#each player.offers as offer, place (place)}
        <button
          class="action"
          type="button"
          data-kind={offer.kind}
          disabled={offer.unavailable !== undefined}
          title={offer.unavailable}
          onclick={() => player.act(offer.action)}
          >{#if offer.action.do === 'cut'}<Icon name="crash" size={18} />{/if}{player.scenario.label(
            offer.action,
          )}</button
        >
      {/each}
    </div>
  {/if}
  {#if player.ended}
    <p class="figure-note" role="status">
      <span>The run ends here. {player.ended} Go back to do something else, or start over.</span>
      <button class="action" type="button" onclick={startOver}>Start over</button>
    </p>
  {/if}
  <div class="figure-room"></div>
  <!-- svelte-ignore a11y_no_static_element_interactions (only watches the scrubber inside) -->
  <div
    class="figure-controls"
    style:bottom="{captionPx}px"
    onpointerdown={({ target }) => (scrubbing = target instanceof HTMLInputElement)}
    onpointerup={() => (scrubbing = false)}
    onpointercancel={() => (scrubbing = false)}
  >
    <Transport
      {player}
      hintId="{uid}-hint"
      branchesId="{uid}-branches"
      {branchesOpen}
      ontoggle={() => (branchesOpen = !branchesOpen)}
      onshare={share}
      {isRecording}
    />
    <p class="sr-only" id="{uid}-hint">
      Left and Right step through events, or through marks with Shift. Space plays. Up and Down move between the controls.
    </p>
  </div>
  <div class="branches" id="{uid}-branches" role="group" aria-label="Branches" hidden={!branchesOpen}>
    {#each player.branches.list as branch (branch.id)}
      <button
        class="branch"
        type="button"
        aria-pressed={branch.id === player.branches.currentId}
        onclick={() => player.switchTo(branch.id)}>{branch.name}</button
      >
    {/each}
    <button class="branch" type="button" onclick={startOver}>Start over</button>
  </div>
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
  <div class="figure-room"></div>
  <figcaption class="figure-caption" bind:offsetHeight={captionPx} aria-live={player.playing ? 'off' : 'polite'}>
    <CaptionText caption={player.caption} />
  </figcaption>
</figure>

<style>
  /* The page's scroll padding covers its bars plus 1.5rem. The caption needs that 1.5rem below. */
  .figure {
    scroll-margin-top: calc(var(--space-2) - 1.5rem);
  }

  .branches :last-child {
    margin-inline-start: auto;
    border-color: transparent;
  }

  .figure:focus-visible {
    outline-offset: 4px;
  }

  .figure-note {
    display: flex;
    gap: var(--space-2) var(--space-4);
    align-items: center;
    margin: 0;
    padding: var(--space-2) var(--figure-pad);
    background: var(--accent-wash);
  }

  .figure-note .action {
    flex: none;
    margin-inline-start: auto;
  }

  .figure-note[hidden],
  .branches[hidden] {
    display: none;
  }

  .figure-caption :global(code) {
    padding: 0;
    background: none;
    border: 0;
    font-family: var(--font-mono);
    font-size: 0.88em;
  }
</style>
