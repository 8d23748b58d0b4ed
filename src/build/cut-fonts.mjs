// An Astro integration that subsets the fonts to the characters in the sources (129 kB to 78 kB).
//
//     src/site/styles/fonts.css  @fontsource-variable/.../x.woff2  ─alias─>  node_modules/.cache/fonts/x.woff2
//
// 1. Only a build subsets the fonts. Other characters that a reader types use the system font.
// 2. After the build, the generated pages are checked, and a missing character fails the build.
// 3. A subset is a modified font under the Open Font License, so it must not have a reserved name.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import subsetFont from 'subset-font';
import { findFiles } from './find-files.mjs';

const CSS = 'src/site/styles/fonts.css';
const SOURCES = '{content,src,engine}/**/*.{md,mdx,ts,mjs,svelte,astro,css,json}';
const FOLDER = 'node_modules/.cache/fonts';
/** JetBrains Mono has ligatures such as `=>`, which the site disables. */
const WITHOUT_LIGATURES = /jetbrains/;
/** The entry of a font's `name` table that has the URL of its license. */
const LICENSE_URL_ID = 14;

/** The non-ASCII characters that these fonts contain. All others use the system font anyway. */
const IN_FONTS = /[\u00a1-\u00ac\u00ae-\u00ff\u2013-\u2044\u20ac\u2122\u2191\u2193\u2212]/;

/**
 * Returns printable ASCII plus every character in the texts.
 * @param {Iterable<string>} texts
 */
function charactersIn(texts) {
  const found = new Set(Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index)));
  for (const text of texts)
    for (const character of text.replace(/[ -~\t\n\r]+/g, '')) found.add(character);
  return found;
}

const textsOf = (pattern, cwd) =>
  findFiles(pattern, cwd).map((path) => readFileSync(join(cwd, path), 'utf8'));

/** @returns {import('astro').AstroIntegration} */
export function cutFonts() {
  let characters = new Set();
  return {
    name: 'cut-fonts',
    hooks: {
      'astro:config:setup': async ({ command, config, updateConfig }) => {
        if (command !== 'build') return;
        const root = fileURLToPath(config.root);
        characters = charactersIn(textsOf(SOURCES, root));
        const alias = await cut(root, [...characters].join(''));
        updateConfig({ vite: { resolve: { alias } } });
      },
      'astro:build:done': ({ dir }) => {
        const shown = charactersIn(textsOf('**/*.html', fileURLToPath(dir)));
        const missed = [...shown].filter((one) => !characters.has(one) && IN_FONTS.test(one));
        if (missed.length > 0)
          throw new Error(
            `The font subsets lack ${missed.join(' ')}; write these characters literally in a source file.`,
          );
      },
    },
  };
}

/**
 * Renames Source Sans to Ferris Sans in an uncompressed font, because Adobe reserves "Source". The
 * names are in UTF-16BE and have the same length, so no offset changes.
 * @param {Buffer} font
 */
function renamed(font) {
  const source = /\0S\0o\0u\0r\0c\0e(?=(\0 )?\0S\0a\0n\0s)/g;
  return Buffer.from(font.toString('latin1').replace(source, '\0F\0e\0r\0r\0i\0s'), 'latin1');
}

async function cut(root, text) {
  mkdirSync(join(root, FOLDER), { recursive: true });
  const paths = readFileSync(join(root, CSS), 'utf8').matchAll(/url\('(.+?\.woff2)'\)/g);
  return Promise.all(
    [...paths].map(async ([, path]) => {
      const font = readFileSync(join(root, 'node_modules', path));
      const noLayoutClosure = WITHOUT_LIGATURES.test(path);
      const options = { noLayoutClosure, preserveNameIds: [LICENSE_URL_ID] };
      const plain = await subsetFont(font, text, { ...options, targetFormat: 'sfnt' });
      const small = await subsetFont(renamed(plain), text, { ...options, targetFormat: 'woff2' });
      const replacement = join(root, FOLDER, basename(path));
      writeFileSync(replacement, small);
      // Use a regular expression, because a string would not match `...woff2?url`.
      return { find: new RegExp(`^${path.replaceAll('.', '\\.')}`), replacement };
    }),
  );
}
