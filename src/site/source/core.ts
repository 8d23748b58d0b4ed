// The reading order, from the tables of engine/README.md: three paths by function, and the core, which
// is the set of engine files that hold its ideas.

import type { SymbolName } from '../../kit/play/breakpoint.ts';
import { findDeclaration } from '../../tools/code/symbols.ts';
import { textOf } from '../status/source.ts';

export interface CoreFile {
  readonly path: string;
  /** A phrase that describes the file’s contents. */
  readonly subject: string;
}

export interface CorePart {
  readonly title: string;
  readonly files: readonly CoreFile[];
}

export interface PathStep extends SymbolName {
  /** A guide to the function's important and skippable parts, with code in backticks. */
  readonly note: string;
}

const STEP_ROW = /^\| \[`(.+?)`\]\((.+?)\) \| (.+) \|$/gm;
const FILE_ROW = /\| `(.+?)` \| (.+) \|$/gm;

const [, readingOrder = ''] = textOf('engine/README.md').replaceAll("'", '’').split('\n## ');
const sections = readingOrder.split('\n### ').slice(1);

/** The steps of each path, by its heading. */
export const functionPaths: ReadonlyMap<string, readonly PathStep[]> = new Map(
  sections.slice(0, -1).map((section) => [
    section.slice(0, section.indexOf('\n')),
    Array.from(section.matchAll(STEP_ROW), ([, symbol = '', path, note = '']) => ({
      path: `engine/${path}`,
      symbol,
      note,
    })),
  ]),
);

/** Counts the lines of the functions, with their doc comments. Throws if one does not exist. */
export function lineCountOf(steps: readonly PathStep[]): number {
  return steps
    .map((step) => findDeclaration(textOf(step.path), step))
    .reduce((sum, { firstLine, lastLine }) => sum + lastLine - firstLine + 1, 0);
}

/** A part starts at each row whose first cell is a title. */
export const coreParts: readonly CorePart[] = (sections.at(-1) ?? '')
  .split(/^\| (?=[A-Z])/m)
  .slice(1)
  .map((rows) => ({
    title: rows.slice(0, rows.indexOf(' |')),
    files: Array.from(rows.matchAll(FILE_ROW), ([, path, subject = '']) => ({
      path: `engine/${path}`,
      subject,
    })),
  }));

export const core: readonly CoreFile[] = coreParts.flatMap(({ files }) => files);
