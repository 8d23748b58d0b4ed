// Runs a console sample, and writes the transcript under it. Everything printed stays text.

import { consoleText, valueText } from '../../tools/runner/console-text.ts';
import { type Printed, type Statement, withScratchConsole } from './scratch-console.ts';

export interface Sample {
  /** The statements of the samples that this one continues. Only their errors are shown. */
  readonly earlier: readonly Statement[];
  readonly own: readonly Statement[];
}

/** Defined by console-global.ts. Loading the engine opens no database. */
declare const ferrisdb: { load(): Promise<Parameters<typeof withScratchConsole>[0]> };

const findFigures = async () =>
  (await import('../../tools/console/page-figures.ts')).figureCopies();

/** A dump has a title, and then a heading that is indented past the columns of bytes. */
const DUMP = /^.+\n {40}/;
/** The columns of a dump that hold a field's name and value. */
const MEANING_CHARACTERS = 38;

/** Settles when the runs so far have ended. */
let running: Promise<unknown> = Promise.resolve();

/** @throws if the engine cannot be downloaded */
export async function runSample({ earlier, own }: Sample, output: HTMLElement): Promise<void> {
  const engine = await ferrisdb.load();
  const run = running.then(() =>
    withScratchConsole(engine, findFigures, async (enter) => {
      output.replaceChildren();
      for (const statement of [...earlier, ...own]) {
        await new Promise((resolve) => setTimeout(resolve)); // lets the page paint
        const printed = await enter(statement);
        const isShown = own.includes(statement) || printed.some(({ kind }) => kind === 'error');
        if (!isShown) continue;
        const elements = printed.flatMap(withTitleApart).map(elementOf);
        output.append(inputOf(statement), ...elements);
        for (const one of elements) showMeanings(one);
      }
    }),
  );
  running = run.catch(() => {});
  return run;
}

function element(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...children);
  return created;
}

/** The sample above shows the whole statement, so its first line identifies it. */
function inputOf({ code }: Statement): HTMLElement {
  return element('div', 'input', code.replace(/\n.*/s, ' …'));
}

function elementOf({ kind, values }: Printed): HTMLElement {
  const [first] = values;
  if (kind === 'table') return scrolling(tableOf(first as object));
  if (values.length > 1 || typeof first !== 'string')
    return element('div', kind, values.length > 1 ? consoleText(values) : literalOf(first));
  // A dump or a list of events is aligned in columns, which wrapping would break.
  if (/\n.* {2}/.test(first)) return scrolling(element('div', 'columns', first));
  if (kind !== 'result' || first.includes('\n')) return element('div', kind, first);
  if (!first.startsWith(`${location.origin}/`)) return element('div', kind, literalOf(first));
  return element('div', kind, Object.assign(element('a', 'link', first), { href: first }));
}

/** The title of a dump must not scroll with its columns. */
function withTitleApart(printed: Printed): Printed[] {
  const [text] = printed.values;
  if (typeof text !== 'string' || !DUMP.test(text)) return [printed];
  return text.split(/\n(.*)/s, 2).map((part) => ({ kind: printed.kind, values: [part] }));
}

/** Scrolls a dump past its bytes, if there is no room for their meanings beside them. */
function showMeanings(box: HTMLElement): void {
  const indent = /^ {40,}/.exec(box.textContent)?.[0].length;
  if (indent === undefined) return;
  const characterPx =
    box.scrollWidth / Math.max(...box.textContent.split('\n').map(({ length }) => length));
  if ((indent + MEANING_CHARACTERS) * characterPx > box.clientWidth)
    box.scrollLeft = (indent - 2) * characterPx;
}

/** Quotes strings as the samples do. */
function literalOf(value: unknown): string {
  return valueText(value).replace(/"((?:[^"\\]|\\.)*)"/g, (quoted, text: string) =>
    /['\\]/.test(text) || value instanceof Error ? quoted : `'${text}'`,
  );
}

function scrolling(content: HTMLElement): HTMLElement {
  return Object.assign(element('div', 'scrolling', content), { tabIndex: 0 });
}

/** Like `console.table`, but omits the indexes of an array. */
function tableOf(data: object): HTMLElement {
  const rows = Object.entries(data).map(
    ([name, row]): Record<string, unknown> => ({
      ...(Array.isArray(data) ? {} : { '': name }),
      ...(typeof row === 'object' ? row : { value: row }),
    }),
  );
  const columns = [...new Set(rows.flatMap(Object.keys))];
  const line = (tag: string, cells: readonly unknown[]): HTMLElement =>
    element('tr', '', ...cells.map((cell = '') => element(tag, '', consoleText([cell]))));
  const cellsOf = (row: Record<string, unknown>) => columns.map((column) => row[column]);
  return element('table', '', line('th', columns), ...rows.map((row) => line('td', cellsOf(row))));
}
