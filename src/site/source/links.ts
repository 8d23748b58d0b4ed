// Resolves the names in a source file to the source pages that declare them.

import { posix } from 'node:path';
import { sourceUrl } from '../../kit/code/source-url.ts';
import { type Declaration, declarationsIn } from '../../kit/code/symbols.ts';
import { textOf } from '../status/source.ts';

const IMPORT = /^import (?:type )?\{([^}]*)\} from '(\.[^']+)'/gm;

const parsed = new Map<string, { readonly text: string; readonly found: Declaration[] }>();

/** Returns the declarations of a file, or none if it is not TypeScript. */
export function declarationsOf(path: string): readonly Declaration[] {
  if (!path.endsWith('.ts')) return [];
  const text = textOf(path);
  if (parsed.get(path)?.text !== text) parsed.set(path, { text, found: declarationsIn(text) });
  return parsed.get(path)?.found ?? [];
}

/** Returns the address of each name that a file declares, or imports from a published file. */
export function linksOf(path: string, isPublished: (path: string) => boolean): Map<string, string> {
  const links = new Map<string, string>();
  for (const { symbol } of declarationsOf(path)) links.set(symbol, sourceUrl({ path, symbol }));
  for (const [, names = '', specifier = ''] of textOf(path).matchAll(IMPORT)) {
    const from = posix.join(path, '..', specifier);
    if (!isPublished(from)) continue;
    for (const name of names.split(',')) {
      const [symbol = '', local = symbol] = name
        .trim()
        .replace(/^type /, '')
        .split(' as ');
      if (declarationsOf(from).some((declaration) => declaration.symbol === symbol))
        links.set(local, sourceUrl({ path: from, symbol }));
    }
  }
  return links;
}
