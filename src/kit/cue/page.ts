// The script of a page that has cues. It plays a cue or a still that the reader presses, and
// connects the margin to the reading.

import type { PredictionDeclaration } from '../exercise/prediction.ts';
import { showLoadFailure } from '../page/load-failure.ts';
import { startedPlayer } from '../page/started-player.ts';
import { figureOfLink } from '../play/link-figure.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { FigureElement, SheetLink } from '../ui/figure-view.ts';
import { connectSlider } from '../what-if/slider.ts';
import { follow, restorePointing, yieldToCue, yieldToReader } from './follow.ts';
import { figureNamed, fillMargin, hasMargin, holdInMargin } from './margin.ts';
import { isSameCue, markSteps, planOf } from './marks.ts';
import { partsIn, point, scrollWithinFigure } from './parts.ts';
import { all, content, premiseOf } from './reading.ts';
import { dropStaleEntry, openSheet } from './sheet.ts';

/** The last element that called a figure. An earlier call that is still waiting gives way to it. */
let caller: HTMLElement | undefined;

/**
 * Brings a figure into view, and returns its player unless the reader has called another since.
 * @param cue the cue that is about to play, if any
 */
async function call(
  figure: FigureElement,
  from: HTMLElement,
  cue?: HTMLElement,
): Promise<AnyPlayer | undefined> {
  caller = from;
  if (hasMargin.matches) holdInMargin(figure);
  yieldToCue(figure);
  from.dataset['taken'] = '';
  const player = await startedPlayer<AnyPlayer>(figure).catch(showLoadFailure);
  delete from.dataset['taken'];
  if (!player || caller !== from) return undefined;
  if (!hasMargin.matches)
    openSheet(figure, from, { previous: linkFrom(cue, -1), next: linkFrom(cue, 1) });
  return player;
}

/** Returns the figure's previous or next cue, unless a heading or a prediction comes first. */
function linkFrom(cue: HTMLElement | undefined, direction: 1 | -1): SheetLink | undefined {
  if (!cue) return undefined;
  const stops = all(`h2, .predict, summary, .cue[data-of="${cue.dataset['of']}"]`);
  const ahead = direction > 0 ? stops : stops.toReversed();
  const other = ahead.slice(ahead.indexOf(cue)).find((stop) => !isSameCue(stop, cue));
  if (!other?.matches('.cue') || other.closest('details') !== cue.closest('details'))
    return undefined;
  const fragments = stops.filter((stop) => isSameCue(stop, other));
  const words = fragments.map(({ textContent }) => textContent).join(' ');
  return { words, onpress: () => void press(other) };
}

/** @param from the cue, or the still of its result */
async function press(cue: HTMLElement, from = cue): Promise<void> {
  const plan = planOf(cue);
  const figure = figureNamed(plan.figure) as FigureElement;
  if (!(await call(figure, from, cue))) return;
  const isDrawn = plan.isName && from === cue && partsIn(figure, plan.part).length > 0;
  if (!isDrawn) await figure.ferrisView?.show({ ...plan, ...premiseOf(cue) }, true);
  point(figure, plan.part);
}

/** A share link, or a position in a figure's script. */
type Destination = NonNullable<PredictionDeclaration['see']>;

function showAnswer(event: CustomEvent<Destination>): void {
  void showRun(event, event.detail, event.target as HTMLElement);
}

function onclick(event: MouseEvent): void {
  const target = event.target as Element;
  const still = target.closest<HTMLElement>('.still');
  const cue = still && all(`.cue[data-index="${still.dataset['cue']}"]`)[0];
  if (cue) void press(cue, still);
  const link = target.closest<HTMLAnchorElement>('[data-sweep] a[href^="#f="]');
  if (link && !event.defaultPrevented && !opensElsewhere(event))
    void showRun(event, link.hash, link);
}

/** Shows a run as a cue would, instead of letting `event` scroll and replace the reader's run. */
async function showRun(event: Event, see: Destination, from: HTMLElement): Promise<void> {
  const id = typeof see === 'string' ? figureOfLink(see) : see.figure;
  const figure = figureNamed(id);
  if (!figure?.closest('.figure-slot')) return;
  event.preventDefault();
  point();
  const player = await call(figure, from);
  const moment = player && (await import('./answer.ts')).momentOf(see, player.scenario);
  if (moment) await figure.ferrisView?.show(moment, true);
}

/** Lets the keyboard scroll a drawing for as long as it is taller than its room, or a sheet scale it. */
function watchOverflow(view: HTMLElement): void {
  const observer = new ResizeObserver(() => {
    const stage = view.firstElementChild as HTMLElement;
    if (view.closest('[data-sheet]'))
      view.style.setProperty('--fit', String(view.clientHeight / stage.offsetHeight));
    if (view.scrollHeight > view.clientHeight) view.tabIndex = 0;
    else view.removeAttribute('tabindex');
  });
  for (const box of [view, ...view.children]) observer.observe(box);
}

function followStep({ target, detail: player }: CustomEvent<AnyPlayer>): void {
  const figure = target as HTMLElement;
  // The console also plays actions.
  if (player.playing && !player.isCued) yieldToReader(figure);
  const isInUse = figure.matches('[data-beside], [data-sheet]') || !hasMargin.matches;
  if (isInUse && !player.isFollowing && (player.isCued || !player.isPrompting))
    markSteps(figure.dataset['figure'], player);
  scrollWithinFigure(figure.querySelector('[data-pointed], [data-focus]'));
}

function onFigureUse(event: Event): void {
  const target = event.target as Element;
  const figure = target.closest<FigureElement>('.figure-slot .figure');
  const isUse = (event as KeyboardEvent).key !== 'Tab' && !target.closest('.following-paused');
  if (figure && isUse) yieldToReader(figure);
}

function opensElsewhere({ ctrlKey, metaKey, shiftKey }: MouseEvent): boolean {
  return ctrlKey || metaKey || shiftKey;
}

/** Delegates an event of the cues, because a translator's copy of a cue has no listeners. */
function onCue<Type extends keyof HTMLElementEventMap>(
  type: Type,
  handle: (cue: HTMLElement, event: HTMLElementEventMap[Type]) => void,
): void {
  content.addEventListener(type, (event) => {
    const cue = (event.target as Element).closest<HTMLElement>('.cue');
    if (cue) handle(cue, event);
  });
}

function listenToCues(): void {
  onCue('click', (cue, event) => {
    if (opensElsewhere(event)) return;
    event.preventDefault();
    event.stopPropagation();
    void press(cue);
  });
  onCue('keydown', (cue, event) => {
    if (event.key !== ' ') return;
    event.preventDefault();
    cue.click();
  });
  for (const type of ['pointerover', 'focusin'] as const)
    onCue(type, (cue) => {
      const { figure, part } = planOf(cue);
      if (part) point(figureNamed(figure), part);
    });
  for (const type of ['pointerout', 'focusout'] as const)
    onCue(type, (cue) => {
      if (planOf(cue).part && !document.querySelector('[data-sheet]')) restorePointing();
    });
}

if (document.documentElement.hasAttribute('data-cues')) {
  listenToCues();
  all('.what-if').forEach(connectSlider);
  // The text follows after the figure has been painted, so that it never delays a press.
  document.addEventListener('figure-step', (event) =>
    requestAnimationFrame(() => setTimeout(followStep, 0, event)),
  );
  document.addEventListener('prediction-see', (event) => showAnswer(event as CustomEvent));
  // A figure in the margin must not contradict the verdict, but a sheet would cover the verdict.
  document.addEventListener(
    'prediction-answer',
    (event) => hasMargin.matches && showAnswer(event as CustomEvent),
  );
  document.addEventListener('pointerdown', () => point());
  for (const type of ['pointerdown', 'keydown', 'figure-reveal', 'figure-use'])
    content.addEventListener(type, onFigureUse);
  addEventListener('click', onclick);
  all('.figure-slot .figure-view').forEach(watchOverflow);
  dropStaleEntry();
  fillMargin(follow);
  // The page's first script may have revealed the figure of a share link before this one ran.
  const linked = figureNamed(figureOfLink(location.hash));
  if (linked?.closest('.figure-slot'))
    linked.dispatchEvent(new Event('figure-reveal', { bubbles: true }));
}
