/**
 * Parses tokens.css, so that the style guide and the contrast test use the actual design tokens.
 *
 * The parser requires one declaration per line, its description in a comment on the same line, and
 * six-digit hex colors.
 */

/** The site's color themes. */
export type Theme = 'light' | 'dark';

/** A token's name (including `--`), value and description. */
export type Token = { name: string; value: string; meaning: string };

const declaration = /^\s*(--[\w-]+):\s*([^;]+);\s*(?:\/\*\s*(.*?)\s*\*\/)?/;

/** The tokens of the first rule whose selector ends in `selector`, in the order of the file. */
export function tokensOf(css: string, selector: string): Token[] {
  const start = css.indexOf(`${selector} {`);
  if (start < 0) throw new Error(`tokens.css has no rule that ends in ${selector}`);
  const body = css.slice(css.indexOf('{', start) + 1, css.indexOf('\n}', start));
  return body.split('\n').flatMap((line) => {
    const found = declaration.exec(line);
    return found ? [{ name: found[1]!, value: found[2]!, meaning: found[3] ?? '' }] : [];
  });
}

/** Returns a theme's selector in tokens.css. */
export function themeRule(theme: Theme): string {
  return `:root[data-theme='${theme}']`;
}

/** Returns a theme's colors by token name. */
export function colorsOf(css: string, theme: Theme): Map<string, string> {
  const tokens = tokensOf(css, themeRule(theme));
  return new Map(
    tokens.filter((t) => /^#[0-9a-f]{6}$/.test(t.value)).map((t) => [t.name, t.value]),
  );
}
