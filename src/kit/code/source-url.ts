// The address of a declaration on its source page.

import type { SymbolName } from './symbols.ts';

export function sourceUrl({ path, symbol }: SymbolName): string | undefined {
  const page = path.replace(/^engine\/|\.ts$/g, '');
  return `${import.meta.env.BASE_URL}source/${page}/#${encodeURIComponent(symbol)}`;
}
