// Reads a page's title from its front matter, so that link text stays current.

import { existsSync, readFileSync } from 'node:fs';

const titles = new Map<string, string>();

/** @param page the path relative to the base, without a trailing slash */
export function titleOf(page: string): string {
  const known = titles.get(page);
  if (known !== undefined) return known;
  const file = `content/docs/${page}.mdx`;
  const source = readFileSync(existsSync(file) ? file : `content/docs/${page}/index.mdx`, 'utf8');
  const title = /^title: (['"]?)(.*)\1$/m.exec(source)?.[2] ?? page;
  titles.set(page, title);
  return title;
}
