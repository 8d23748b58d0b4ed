// Chooses the cues that a reader sees without pressing anything (docs/decisions/0065), and adds the
// choices to a chapter's HTML.
//
// 1. Each paragraph, list item or table with cues has a *main cue*, which the margin follows.
//    It is the last one with a result, because a paragraph usually leads up to its point.
// 2. Each section has a *still* of one cue, for a window without a margin. It follows the
//    section's first passage, and shows its last main cue. If that picture is not new, or needs a
//    browser, another cue takes its place. A what-if figure after that passage replaces the still.
// 3. Neither answers a later prediction, nor operates an exercise.
//
// A cue's `illustrates` overrides the first two rules, and can give a section several stills.

import { group } from 'd3';
import { type HTMLElement, parse } from 'node-html-parser';
import { momentOf } from '../../kit/cue/answer.ts';
import type { PlannedCue } from '../../kit/cue/cue.ts';
import { figureOfLink } from '../../kit/play/link-figure.ts';
import { drawStill, pictureOf } from './draw-still.ts';
import type { FigureSource, PageRecord } from './page-record.ts';

interface PlacedCue extends PlannedCue {
  readonly element: HTMLElement;
  /** Its position among the page's cues. */
  readonly number: number;
  /** Undefined if its figure is part of an exercise. */
  readonly source: FigureSource | undefined;
}

type Insertion = readonly [offset: number, text: string];

export function illustrate(html: string, record: PageRecord): string {
  const root = parse(html);
  const predictions = root.querySelectorAll('.predict[data-see]');
  const cues = root
    .querySelectorAll('.cue')
    .map((element, number) => place(element, number, root, record))
    .filter((one) => one.cue.illustrates !== 'nothing')
    .filter((one) => !predictions.some((prediction) => answers(one, prediction)));
  const blocks = group(cues, ({ element }) => element.closest('p, li, table'));
  const mains = [...blocks.values()].map(mainOf);
  const insertions = mains.map(
    ({ element, source }): Insertion => [
      element.range[0] + '<a'.length,
      ` data-main="${source ? 'follows' : ''}"`,
    ],
  );
  return [...insertions, ...stillsOf(root, cues, mains), ...headingsAfterText(root)]
    .sort(([a], [b]) => a - b)
    .reduceRight(
      (text, [offset, added]) => text.slice(0, offset) + added + text.slice(offset),
      html,
    );
}

function place(
  element: HTMLElement,
  number: number,
  root: HTMLElement,
  record: PageRecord,
): PlacedCue {
  const planned = record.cues[Number(element.getAttribute('data-index'))] as PlannedCue;
  const slot = root
    .querySelector(`[data-figure="${planned.plan.figure}"]`)
    ?.closest('.figure-slot');
  const marker = slot?.querySelector('.exercise')
    ? undefined
    : slot?.querySelector('template[data-index]');
  return {
    ...planned,
    element,
    number,
    source: record.figures[Number(marker?.getAttribute('data-index'))],
  };
}

/** Reports whether a cue precedes a prediction, and reaches the moment that answers it. */
function answers({ element, cue, plan, run }: PlacedCue, prediction: HTMLElement): boolean {
  const see = JSON.parse(prediction.getAttribute('data-see') ?? '');
  const figure = typeof see === 'string' ? figureOfLink(see) : see.figure;
  if (element.range[0] > prediction.range[0] || figure !== plan.figure) return false;
  const answer = momentOf(see, cue.of);
  if (!answer) return false;
  const { actions } = answer.history;
  const isSameRun = JSON.stringify(plan.history.actions) === JSON.stringify(actions);
  return isSameRun && plan.cursor >= Math.min(answer.cursor, run.entries.length);
}

function mainOf(cues: readonly PlacedCue[]): PlacedCue {
  return (
    cues.find(({ cue }) => cue.illustrates === 'section') ??
    cues.find(({ cue }) => cue.illustrates === 'paragraph') ??
    cues.findLast(({ isOpeningPicture, plan }) => !isOpeningPicture && !plan.isName) ??
    (cues[0] as PlacedCue)
  );
}

function* stillsOf(
  root: HTMLElement,
  cues: readonly PlacedCue[],
  mains: readonly PlacedCue[],
): Generator<Insertion> {
  const headings = root.querySelectorAll('h2');
  const sectionOf = ({ range }: HTMLElement) =>
    headings.findLast((heading) => heading.range[0] < range[0]);
  const pictures = root.querySelectorAll('.figure-slot .figure').map((figure) => ({
    offset: figure.range[0],
    section: sectionOf(figure),
    picture: pictureOf(figure),
  }));
  const whatIfOffsets = root
    .querySelectorAll('.what-if')
    .map((figure) => figure.previousElementSibling?.range[1]);
  const candidates = cues
    .filter(({ element }) => !element.closest('details, .exercise, .predict'))
    .map((one) => ({
      ...one,
      rank: one.cue.illustrates === 'section' ? 0 : mains.includes(one) ? 1 : 2,
      offset: endOfPassage(one.element, root),
    }));

  for (const [section, own] of group(candidates, ({ element }) => sectionOf(element))) {
    let hasStill = false;
    // Marked cues keep their order. Otherwise, a passage's last cue has priority.
    for (const one of own.sort(
      (a, b) =>
        a.rank - b.rank || a.offset - b.offset || (a.rank === 0 ? 1 : -1) * (a.number - b.number),
    )) {
      if (hasStill && one.rank > 0) break;
      const { source, number, offset } = one;
      if (whatIfOffsets.includes(offset)) break;
      const still = source && drawStill(one, source, `still-${number}`);
      const above = pictures
        .sort((a, b) => a.offset - b.offset)
        .findLast((other) => other.offset < offset);
      const nearby = [above, ...pictures.filter((other) => other.section === section)];
      if (!still || nearby.some((other) => other?.picture === still.picture)) continue;
      pictures.push({ offset, section, picture: still.picture });
      const index = one.element.getAttribute('data-index');
      const attributes = `data-cue="${index}" tabindex="-1" data-pagefind-ignore`;
      yield [offset, `<div class="still" ${attributes}>${still.html}</div>`];
      hasStill = true;
    }
  }
}

/** Marks each heading that follows a section with an empty margin, which needs no room at its end. */
function* headingsAfterText(root: HTMLElement): Generator<Insertion> {
  const headings = root.querySelectorAll('.sl-heading-wrapper.level-h2');
  const pictures = root.querySelectorAll('.cue, .figure-slot').map(({ range }) => range[0]);
  for (const [position, { range, rawTagName }] of headings.entries()) {
    const start = headings[position - 1]?.range[0];
    if (start !== undefined && !pictures.some((offset) => offset > start && offset < range[0]))
      yield [range[0] + `<${rawTagName}`.length, ' data-after-text'];
  }
}

/** Returns the end of a cue's paragraph or list, and of whatever it introduces with a colon. */
function endOfPassage(cue: HTMLElement, root: HTMLElement): number {
  let block = cue;
  while (block.parentNode !== root) block = block.parentNode as HTMLElement;
  for (let next = block.nextElementSibling; next; next = next.nextElementSibling) {
    // A figure shows its opening, which comes before the result of any cue.
    const isFigure = next.classList.contains('figure-slot') && !next.querySelector('.exercise');
    if (!block.text.trimEnd().endsWith(':') && !isFigure) break;
    block = next;
  }
  return block.range[1];
}
