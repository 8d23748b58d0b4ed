// Draws a still: a figure's own component, rendered at the moment of a cue, and reduced to its
// drawing and its caption.

import { type HTMLElement, parse } from 'node-html-parser';
import { render } from 'svelte/server';
import type { PlannedCue } from '../../kit/cue/cue.ts';
import { selectorOf } from '../../kit/cue/parts.ts';
import { withPose } from '../../kit/play/moment.ts';
import type { FigureSource } from './page-record.ts';

const CONTROLS = 'form, .action, .figure-actions, .radio-row, .ui-field, input, select, textarea';
const INTERACTIVE = [
  'tabindex',
  'href',
  'aria-live',
  'aria-controls',
  'aria-describedby',
  'aria-labelledby',
];

export interface Still {
  readonly html: string;
  readonly picture: string;
}

/** Returns a text that is equal for two drawings if they look the same, apart from highlights. */
export function pictureOf(figure: HTMLElement): string {
  const html = figure.querySelector('.figure-stage')?.innerHTML ?? '';
  return html.replaceAll(/<!--.*?-->| (id|name|for|aria-[a-z]+)="[^"]*"|url\(#.*?\)/g, '');
}

/**
 * Returns undefined if the view needs a browser.
 * @param idPrefix is unique on the page
 */
export function drawStill(
  { plan, run, focus }: PlannedCue,
  { component, props }: FigureSource,
  idPrefix: string,
): Still | undefined {
  const root = parse(withPose({ ...plan, run }, () => render(component, { props, idPrefix }).body));
  const figure = root.querySelector(`[data-figure="${plan.figure}"]`);
  const view = figure?.querySelector('.figure-view');
  const caption = figure?.querySelector('.figure-caption');
  if (!figure || !view || !caption || view.querySelector('[data-lazy]')) return undefined;
  const picture = pictureOf(figure);

  const names = plan.part?.split(' ') ?? focus;
  for (const part of names.length > 0 ? view.querySelectorAll(selectorOf(names)) : [])
    part.setAttribute('data-focus', '');
  for (const control of view.querySelectorAll(CONTROLS)) control.remove();
  for (const element of view.querySelectorAll('*'))
    for (const name of INTERACTIVE) if (element.hasAttribute(name)) element.removeAttribute(name);
  view.setAttributes({ class: 'figure-view', inert: '', 'aria-hidden': 'true' });

  // The elements around the figure can have styles for its drawing.
  for (let inner = figure; inner.parentNode; inner = inner.parentNode)
    inner.parentNode.set_content([inner]);
  const classes = figure.getAttribute('class') ?? '';
  figure.setAttributes({
    class: classes,
    'data-width': 'full',
    style: figure.getAttribute('style') ?? '',
  });
  figure.set_content(`${view}<figcaption class="figure-caption">${caption.innerHTML}</figcaption>`);
  return { html: withOwnIds(root, idPrefix), picture };
}

/** A drawing can refer to its own patterns and markers by fixed IDs. */
function withOwnIds(root: HTMLElement, prefix: string): string {
  const ids = root.querySelectorAll('[id]').map(({ id }) => id);
  return ids
    .filter((id) => !id.startsWith(prefix))
    .reduce(
      (html, id) =>
        html
          .replaceAll(` id="${id}"`, ` id="${prefix}-${id}"`)
          .replaceAll(`(#${id})`, `(#${prefix}-${id})`),
      root.toString(),
    );
}
