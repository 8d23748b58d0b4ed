// Reads the text of a preview image from a built page. The built page is the source because the
// question of its opening figure is defined in a component, not in the front matter.

export interface PageText {
  readonly title: string;
  /** The page's group in the sidebar, such as "D. Transactions", or an empty string. */
  readonly part: string;
  /** The question of the opening figure, if the page opens with one. */
  readonly question: string | undefined;
  readonly description: string;
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export function textOf(html: string): PageText {
  const find = (pattern: RegExp, source = html): string => pattern.exec(source)?.[1] ?? '';
  const meta = (name: string): string =>
    decode(find(new RegExp(`<meta property="og:${name}" content="([^"]*)"`)));
  // A figure below the first section heading is an example, and not the subject of the page.
  const opening = find(/<main\b(.*?)(?:class="sl-heading-wrapper|<\/main>)/s);
  const heading = find(/class="figure-question\b[^>]*>(.*?)<\/(?:p|h\d)>/s, opening);
  const question = decode(heading.replace(/<[^>]*>/g, ''));
  return {
    title: meta('title'),
    part: decode(find(/<div class="opening\b[^>]*>\s*<p\b[^>]*>([^<]*)/)),
    question: question.endsWith('?') ? question : undefined,
    description: meta('description'),
  };
}

/** Decodes the entities that Astro and Svelte write, and curls apostrophes as the page's title does. */
function decode(html: string): string {
  return html
    .replace(/&#(x?[\da-f]+);|&(\w+);/gi, (entity, code?: string, name = '') =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name] ?? entity),
    )
    .replace(/(?<=\w)'/g, '’')
    .replace(/\s+/g, ' ')
    .trim();
}
