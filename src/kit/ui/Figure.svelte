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
</script>

<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
// The figure of a scenario. From the top: the question and tabs, the drawing (stage), the caption,
// the actions, and the playback controls (transport). The styles are in src/kit/styles/figure.css
// and opening.css. For usage, see content/docs/contribute/figures.mdx.
import { flushSync, hasContext, onMount, setContext, tick, untrack } from 'svelte';
import Actions, { type Button } from './Actions.svelte';
import Caption from './Caption.svelte';
import { captionText } from '../text/caption.ts';
import type { FigureView, Sheet } from './figure-view.ts';
import Frame from './Frame.svelte';
import { closesPanel, SHORTCUTS } from '../play/keys.ts';
import Icon from './Icon.svelte';
import Lazy from './Lazy.svelte';
import { followAddress } from '../play/follow-address.ts';
import { clearLink, figureOfLink } from '../play/link-figure.ts';
import { type Moment, poseOf } from '../play/moment.ts';
import { Player as PlayerClass } from '../play/player.svelte.ts';
import type { Scenario } from '../play/scenario.ts';
import { Story } from '../play/story.svelte.ts';
import Prose from './Prose.svelte';
import SheetControls from './SheetControls.svelte';
import { Slider } from './slider.svelte.ts';
import { submitButton, suggestedButton } from './suggested-button.ts';
import type { TransportParts } from './Transport.svelte';

interface Props {
  /** May be omitted if `player` is given. */
  scenario?: Scenario<W, A, S, E>;
  /** The title, phrased as the question that the figure answers. */
  question: string;
  /** Must be unique on the page. Defaults to the scenario's ID. */
  id?: string;
  /** Height reserved for the stage before hydration. */
  stageHeight?: string;
  /** The drawing. `stageLabel` names its tab, if there are others. */
  stage: Snippet<[Player<W, A, S, E>]>;
  stageLabel?: string;
  tabs?: readonly Tab<W, A, S, E>[];
  /** The buttons that follow the caption: the scenario's, none, or a list that depends on the tab. */
  actions?: 'row' | 'none' | ((player: Player<W, A, S, E>, tab: string) => readonly Button<A>[]);
  /** Settings that follow the buttons, such as a RadioRow. */
  controls?: Snippet<[Player<W, A, S, E>, tab: string]> | undefined;
  /** A setting of the whole run, which follows the question. */
  setting?: Snippet;
  /** Set for a recorded run, which accepts no actions and cannot be shared as a link. */
  isRecording?: boolean;
  /** Set to false if the figure runs none of the engine, so that a Code panel would be empty. */
  hasCode?: boolean;
  /** Shows the Code button even if the figure does not open its page. */
  offersCode?: boolean;
  /** The number of suggested presses that Step makes before the story ends. An exercise has none. */
  storyPresses?: number | undefined;
  /** Set to false for a lab or a game with its own Start over. By default, it then has no presses. */
  hasStory?: boolean | undefined;
  /** Makes the slider stop at every event, as in an exercise, to choose the moment of a crash. */
  stopsAtEvents?: boolean | undefined;
  /** A player owned by the caller, with its own scenario. By default the figure creates one. */
  player?: Player<W, A, S, E>;
}
let {
  scenario,
  question,
  player = new PlayerClass(scenario as Scenario<W, A, S, E>),
  id = player.scenario.id,
  stageHeight = '16rem',
  stage,
  stageLabel = 'Stage',
  tabs = [],
  actions = 'row',
  controls,
  setting,
  isRecording = false,
  hasCode = !isRecording,
  offersCode = false,
  hasStory = !isRecording,
  storyPresses = hasStory ? 1 : 0,
  stopsAtEvents = false,
}: Props = $props();

const CONTROLS = 'button, [role="button"], [type="radio"]';

const isExercise = hasContext('exercise');
// svelte-ignore state_referenced_locally (a figure keeps its player and its story)
const story = new Story(player, isExercise ? 0 : storyPresses, () => {
  flushSync(); // the step that has just completed may change the buttons
  return suggestedButton(root);
});
// svelte-ignore state_referenced_locally (as above)
player.shortensRepeats = !isExercise && !isRecording;
$effect.pre(() => {
  void player.run;
  untrack(() => story.noteRun());
});

const uid = $props.id();
let root = $state() as HTMLElement;
let ready = $state(false);
// svelte-ignore state_referenced_locally (a figure keeps its scenario)
let tab = $state(poseOf(player.scenario.id)?.tab ?? 'stage');
let viewElement: HTMLElement;
let sheet: Sheet | undefined = $state.raw();
let onresume: (() => void) | undefined = $state.raw();
/** The reader's tab, to which the figure returns after the cues. */
let ownTab = 'stage';
let areToolsOpen = $state(false);
/** Set while a setting or the tab changes, which the buttons follow even inside an action. */
let isUnsteady = $state(false);
let isCodeOpen = $state(false);
/** Counts the requests for the editor from elsewhere on the page (see page.ts). */
let editRequests = $state(0);
/** Set while the state of an edited engine cannot be drawn. */
let redraw: (() => void) | undefined = $state.raw();

const allTabs = $derived([{ id: 'stage', label: stageLabel }, ...tabs]);
const buttons = $derived(
  actions === 'row' ? player.buttons : actions === 'none' ? [] : actions(player, tab),
);

// Highlights the parts that the step names. An event, a tab or a `Lazy` view may have added some.
let lazyLoads = $state(0);
setContext('lazy-load', () => lazyLoads++);
let hasHighlights = false;
$effect(() => {
  const focus = player.step?.focus ?? [];
  void [player.cursor, tab, lazyLoads];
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

// The text marks the cues that describe the step (src/kit/cue/page.ts).
const shownStep = $derived(player.step ?? (player.playing || player.cursor));
$effect(() => {
  void [shownStep, player.run];
  untrack(() =>
    root.dispatchEvent(new CustomEvent('figure-step', { bubbles: true, detail: player })),
  );
});

// A failure opens the tab that shows it, and the original engine returns to the reader's tab.
const failureTab = $derived(player.failureTab);
const isEdited = $derived(player.isEdited);
$effect(() => {
  const before = untrack(() => tab);
  return isEdited ? () => (tab = before) : undefined;
});
$effect(() => {
  if (untrack(() => allTabs).some((one) => one.id === failureTab)) tab = failureTab as string;
});

const shownTab = $derived(tabs.find((candidate) => candidate.id === tab));

/** Until the figure has its elements, it assumes a suggested press. */
let hasSuggestion = $state(true);
$effect(() => {
  void [player.state, player.run, buttons, tab, lazyLoads];
  if (story.awaitsPress) hasSuggestion = suggestedButton(root) !== undefined;
});

const { isAtEnd, isAtPrompt } = $derived(player);
const beginsPress = $derived(story.awaitsPress && hasSuggestion);
const replays = $derived(isAtEnd && !player.isEndless && !(beginsPress && isAtPrompt));
const isUntouched = $derived(isAtPrompt && !story.hasActed);

// svelte-ignore state_referenced_locally (a figure keeps its player)
const slider = new Slider(player, story, () => ({
  countsEvents: stopsAtEvents || isExercise,
  beginsPress,
}));
const { countsEvents } = $derived(slider);
$effect(() => slider.noteShown(slider.scale.value));
const current = $derived.by(() => {
  const step = countsEvents && player.isMoving ? player.step : player.currentStep;
  if (!step) return undefined;
  const played = player.stepsOf(step.action).filter(({ isDetail }) => !isDetail);
  const nth = played.findIndex(({ index }) => index >= step.index);
  const name = played.every(({ name }) => name) ? played[nth]?.name : undefined;
  if (played.length > 1) return { step, label: name ?? `${nth + 1} of ${played.length}` };
  const sole = player.run.history.actions[step.action];
  const label = name ?? (sole ? player.scenario.label(sole) : 'Start');
  return countsEvents ? undefined : { step, label };
});
/** It searches the page, so it is checked once for each step. */
const isPremise = $derived(shownStep !== undefined && player.premise !== undefined);
const transport: TransportParts = $derived({
  back: {
    control: 'back',
    text: 'Back',
    icon: 'back',
    'aria-label': 'Step back',
    'aria-disabled': !story.canGoBack,
  },
  play: {
    ...(replays && !player.playing && { text: 'Replay' }),
    'aria-disabled': replays && player.length === player.start,
  },
  afterPlay: {
    control: 'forward',
    text: 'Step',
    icon: 'forward',
    onclick: () => story.forward(),
    'aria-label': 'Step forward',
    'aria-keyshortcuts': SHORTCUTS.forward,
    'aria-disabled': !beginsPress && !story.canGoForward,
  },
  scrubber: {
    label: countsEvents ? 'Event' : 'Step',
    valueText: [
      countsEvents ? `${player.cursor} of ${player.length}` : (current?.label ?? []),
      captionText(player.caption),
    ]
      .flat()
      .join(': '),
    scale: slider.scale,
    onresize: (px) => (slider.widthPx = px),
    onrelease: (value) => slider.release(value),
    hasLabels: true,
    dragsByEvents: areToolsOpen,
    current,
    hidesLaterNames: isPremise,
  },
  afterScrubber: player.hasRunAside
    ? { control: 'reset', text: 'Return to your run', onclick: () => view.leave() }
    : hasStory
      ? {
          control: 'reset',
          text: 'Start over',
          icon: 'restart',
          onclick: startOver,
          'aria-disabled': isUntouched,
        }
      : undefined,
  last: {
    control: 'more',
    text: 'More',
    icon: 'more',
    onclick: () => (areToolsOpen = !areToolsOpen),
    'aria-label': 'More: events, speed and branches',
    'aria-expanded': areToolsOpen,
    'aria-controls': `${uid}-tools`,
  },
  hint: 'Left and Right move between steps, or between single events with Shift.',
});

const view: FigureView = {
  show(moment, isPressed) {
    if (!player.isCued) ownTab = tab;
    enterTab(moment.tab ?? 'stage');
    return player.showCue(moment as Moment<A>, isPressed);
  },
  leave() {
    if (player.isCued) enterTab(ownTab);
    player.leaveCue();
  },
  setPaused: (resume) => (onresume = resume),
  setSheet: (shown) => flushSync(() => (sheet = shown)),
};

function enterTab(id: string): void {
  tab = id;
  areToolsOpen = false;
  viewElement.scrollTo(0, 0);
}

function resumeFollowing(): void {
  root.focus({ preventScroll: true }); // the pressed button is about to disappear
  onresume?.();
}

onMount(() => {
  Object.assign(root, { ferrisView: view, ferrisStory: story });
  root.addEventListener('click', notePress, true);
  root.addEventListener('input', noteInput);
  root.addEventListener('keydown', closeTools);
  root.addEventListener('pointerup', explainDisabled);
  const address = followAddress(root, id, player);
  void address.opened.finally(() => (ready = true));
  return address.stop;
});

function startOver(): void {
  if (figureOfLink(location.hash) === id) clearLink();
  if (!(document.activeElement as Element).closest('.figure-tools, .transport'))
    root.focus({ preventScroll: true }); // the pressed button is about to disappear
  story.notePress(false);
  player.reset();
}

function notePress({ target }: MouseEvent): void {
  const control = (target as Element).closest<HTMLElement>(CONTROLS);
  if (!control || control.closest('.figure-controls')) return;
  story.notePress(control === suggestedButton(root));
  if (control.role === 'tab') releaseButtons();
  const text = control.matches('.action') ? control.textContent.trim() : undefined;
  player.pressLabel = control.dataset['label'] ?? text;
  setTimeout(() => (player.pressLabel = undefined)); // a form is submitted after the click
}

function releaseButtons(): void {
  isUnsteady = true;
  setTimeout(() => (isUnsteady = false)); // the control's own handler runs later
}

function noteInput({ target }: Event): void {
  const field = target as HTMLInputElement;
  if (field.closest('.figure-controls')) return;
  if (field.type !== 'text') releaseButtons();
  if (isExercise || field.type !== 'text' || !field.closest('.figure-view, .figure-side')) return;
  const submission = () => submitButton(root, field);
  story.noteInput(field.value !== '' && submission() ? submission : undefined);
}

/** A touch screen has no tooltips, so a press on a disabled action shows its reason. */
function explainDisabled({ target }: PointerEvent): void {
  const reason = (target as Element).closest<HTMLElement>('.action:disabled')?.title;
  if (reason && !player.isMoving) player.notify(reason);
}

function toggleCode({ currentTarget }: { currentTarget: HTMLElement }): void {
  const wantsEditor = currentTarget.hasAttribute('data-edits');
  currentTarget.removeAttribute('data-edits');
  isCodeOpen = wantsEditor || !isCodeOpen;
  editRequests = wantsEditor ? editRequests + 1 : 0;
}

/** A drawing assumes a correct engine, so it may throw on the state of an edited one. */
function onDrawingError(error: unknown, reset: () => void): void {
  if (!player.isEdited) throw error;
  redraw = reset;
}
$effect(() => {
  void [player.state, tab];
  const reset = untrack(() => redraw);
  redraw = undefined;
  reset?.();
});

function closeTools(event: KeyboardEvent): void {
  if (!areToolsOpen || !closesPanel(event)) return;
  event.preventDefault(); // the same key would also close a sheet
  areToolsOpen = false;
  root.querySelector<HTMLElement>('[data-control="more"]')?.focus({ preventScroll: true });
}

async function onTabKey(event: KeyboardEvent): Promise<void> {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step === undefined || event.shiftKey) return;
  event.preventDefault();
  releaseButtons();
  const now = allTabs.findIndex((one) => one.id === tab);
  tab = allTabs.at((now + step) % allTabs.length)?.id ?? 'stage';
  await tick();
  root.querySelector<HTMLElement>('[role="tab"][aria-selected="true"]')?.focus();
}
</script>

<Frame
  {player}
  stepper={story}
  {question}
  {transport}
  isReady={ready}
  linkHere={isRecording ? undefined : () => player.share(id)}
  isRewound={!isAtEnd && story.hasActed}
  ending={player.ended}
  refusal={player.refusal?.message}
  onstartover={startOver}
  role={sheet && 'dialog'}
  data-figure={id}
  data-sheet={sheet && ''}
  data-width="full"
  data-offers-code={offersCode ? '' : undefined}
  data-tools={areToolsOpen ? '' : undefined}
  data-preloading={player.isPreloading ? '' : undefined}
  data-edited={player.isEdited ? '' : undefined}
  style="--stage-height: {stageHeight}"
  bind:root
>
  {#snippet cover()}
    {#if onresume}
      <button class="following-paused" type="button" onclick={resumeFollowing}>
        This is your run, and not the text’s. <u>Follow the text</u>
      </button>
    {/if}
  {/snippet}
  {#snippet head()}
    {@render setting?.()}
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
            <Prose text={label} />
          </button>
        {/each}
      </div>
    {/if}
    {#if hasCode}
      <button class="figure-code" type="button" aria-expanded={isCodeOpen} onclick={toggleCode}>
        <Icon name={isCodeOpen ? 'close' : 'code'} size={18} />
        <span><Prose text={isCodeOpen ? 'Close' : 'Code'} /></span><span class="editable">
          Edit code
        </span>
      </button>
    {/if}
  {/snippet}
  <div class="figure-view" data-pagefind-ignore bind:this={viewElement}>
    <div
      class="figure-stage"
      translate="no"
      id="{uid}-stage"
      role={tabs.length > 0 ? 'tabpanel' : undefined}
      aria-labelledby={tabs.length > 0 ? `${uid}-tab-${tab}` : undefined}
    >
      <svelte:boundary onerror={onDrawingError}>
        {@render (shownTab?.body ?? stage)(player)}
      </svelte:boundary>
      {#if redraw}<p>This view cannot draw the state that the edited engine reached.</p>{/if}
    </div>
  </div>
  <div class="figure-side">
    <Caption {player} />
    {#if buttons.length > 0 || controls}
      <Actions {player} {buttons} {isUnsteady} children={controls && settings} />
    {/if}
  </div>
  {#if isCodeOpen}
    <div class="figure-code-panel">
      <Lazy
        load={() => import('../../tools/code/panel/CodePanel.svelte')}
        props={{ player, figure: root, editRequests, onclose: () => (isCodeOpen = false) }}
      />
    </div>
  {/if}
  {#snippet foot()}
    <div class="figure-tools ui-stack" id="{uid}-tools" hidden={!areToolsOpen}>
      {#if areToolsOpen}
        <Lazy
          load={() => import('./Tools.svelte')}
          props={{
            player,
            figure: root,
            onstartover: isRecording ? undefined : startOver,
            onclose: () => (areToolsOpen = false),
          }}
        />
      {/if}
    </div>
    {#if sheet}<SheetControls {sheet} />{/if}
  {/snippet}
</Frame>

{#snippet settings()}{@render controls?.(player, tab)}{/snippet}
