import { pathToFileURL } from 'node:url';
import { markdownToHtml, mdxToJs } from 'satteri';
import { describe, expect, test } from 'vitest';
import { baseLinks } from '../../../src/build/markdown/base-links.mjs';
import { markTerms } from '../../../src/build/markdown/mark-terms.mjs';

// A repository can have the same name as a part of the site.
describe.each(['/', '/ferrisdb/', '/sql/', '/reference/'])('under %s', (base) => {
  async function linksIn(markdown: string): Promise<string[] | null> {
    const { html } = await markdownToHtml(markdown, {
      fileURL: pathToFileURL('content/docs/sql/planner.mdx'),
      hastPlugins: [baseLinks(base), markTerms(base)],
    });
    return html.match(/(?<=(href|src)=")[^"]+/g);
  }

  test('links, images and glossary terms get the base once', async () => {
    expect(await linksIn('[a](/) [b](/sql/) ![c](/sql/c.png) A tombstone.')).toEqual(
      ['', 'sql/', 'sql/c.png', 'reference/glossary/#tombstone'].map((path) => base + path),
    );
  });

  test('attributes of components get the base', async () => {
    const { code } = await mdxToJs('<Card href="/sql/" />', { hastPlugins: [baseLinks(base)] });
    expect(code).toContain(`"${base}sql/"`);
  });

  test('other URLs are unchanged', async () => {
    const urls = ['https://example.org/', '//example.org/', '#sql', '../sql/'];
    expect(await linksIn(urls.map((url) => `[a](${url})`).join(' '))).toEqual(urls);
  });
});
