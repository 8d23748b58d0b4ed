// A Markdown plugin that wraps the first figure of a chapter, a challenge or one of three labs in
// `.opening-figure`, whose layout (src/kit/styles/opening.css) fits the first screen. On a page
// that has cues, it wraps every figure outside an exercise in `.figure-slot` (beside.css), and
// records its component there, from which the build draws the stills (src/site/stills/).
//
// If the chapter has a trial, the first wrapper has the ID `edit-code`. The ID changes the label of
// the Code button, and a link to it opens the panel (src/kit/page/page.ts).

import { defineHastPlugin } from 'satteri';
import { allChapters } from '../../site/contents.ts';
import { trialFiles } from '../instrumented-files.mjs';

/** A sweep stays in the text, so that the run of a point can appear beside it. */
const IN_THE_TEXT = /^Prediction$|Sweep$/;
const OTHER_PAGES =
  /\/docs\/(challenges\/(?!index\.)[^/]+|lab\/(storage|transactions|world)\.mdx)$/;
const IMPORT = "import FigureSource from '#src/site/stills/FigureSource.astro';";

/** @type {import('satteri').HastPluginEntry} */
export const markFigures = ({ fileURL, source }) => {
  const path = fileURL?.pathname ?? '';
  const chapter = allChapters.find(({ slug }) => path.endsWith(`/docs/${slug}.mdx`));
  if (!chapter && !OTHER_PAGES.test(path)) return undefined;
  const hasCues = source.includes('<Cue ');
  const hasTrial = trialFiles('.').includes(`src/chapters/${chapter?.slug}/trial.ts`);
  let isMarked = false;
  return defineHastPlugin({
    name: 'mark-figures',
    before(root, context) {
      if (hasCues) context.prependChild(root, { type: 'mdxjsEsm', value: IMPORT });
    },
    mdxJsxFlowElement: {
      filter: [],
      visit(node, context) {
        const has = (prefix) => node.attributes.some(({ name }) => name?.startsWith(prefix));
        if (!has('client:')) return;
        const isFigure =
          !IN_THE_TEXT.test(node.name) && node.children.length === 0 && !has('label');
        const classes = [
          isMarked ? [] : 'opening-figure',
          hasCues && isFigure ? 'figure-slot' : [],
        ].flat();
        const id = hasTrial && !isMarked ? [attribute('id', 'edit-code')] : [];
        isMarked = true;
        if (classes.length === 0) return;
        const children = hasCues && isFigure ? [sourceOf(node)] : [];
        context.wrapNode(
          node,
          element('div', [attribute('class', classes.join(' ')), ...id], children),
        );
      },
    },
  });
};

/** @param {string} name @param {unknown} value */
const attribute = (name, value) => ({ type: 'mdxJsxAttribute', name, value });

/** @param {string} name @param {object[]} attributes @param {object[]} children */
const element = (name, attributes, children = []) => ({
  type: 'mdxJsxFlowElement',
  name,
  attributes,
  children,
});

/** Turns `<Memtable client:use size={2} />` into `<FigureSource component={Memtable} size={2} />`. */
function sourceOf({ name, attributes }) {
  const component = attribute('component', { type: 'mdxJsxAttributeValueExpression', value: name });
  const props = attributes.filter((one) => !one.name?.startsWith('client:'));
  return element('FigureSource', [component, ...props]);
}
