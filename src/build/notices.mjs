// Writes the site's file of third-party notices.
//
// Several separate builds bundle the site's code, and some of them are cached. Each therefore adds a
// file NAME.packages to its output, which lists the directories of the packages in it. The
// integration replaces those lists with the packages' licenses.

// @ts-check

import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const PACKAGE = /(node_modules\/(@[^/]+\/)?[^./][^/]*\/)+/;
/** The packages whose markup, styles or files are served without passing through such a build. */
const UNBUNDLED = [
  ...['astro', 'pagefind', '@astrojs/starlight', '@electric-sql/pglite', '@expressive-code/core'],
  ...['jetbrains-mono', 'source-sans-3', 'stix-two-text'].map((id) => `@fontsource-variable/${id}`),
].map((name) => `node_modules/${name}`);
/** The notices that the packages omit, such as those of the programs compiled to WebAssembly. */
const SUPPLEMENT = 'src/build/notices.txt';
const RULE = '='.repeat(80);

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8').trim();

/** Returns the contents of a list. @param {{ fileName: string, moduleIds?: string[] }[]} files */
export function packagesIn(files) {
  const ids = files.flatMap(({ moduleIds = [] }) => moduleIds);
  const directories = ids.flatMap((id) => PACKAGE.exec(id.replaceAll('\\', '/'))?.[0] ?? []);
  return [...new Set(directories)].join('\n');
}

/** @param {string} name @returns {import('vite').Plugin} */
export function listPackages(name) {
  return {
    name: 'list-packages',
    applyToEnvironment: ({ config }) => config.consumer === 'client',
    generateBundle(_options, bundle) {
      const source = packagesIn(Object.values(bundle));
      this.emitFile({ type: 'asset', fileName: `${name}.packages`, source });
    },
  };
}

/** @param {string} directory */
function noticeOf(directory) {
  const { name, version, license } = JSON.parse(read(join(directory, 'package.json')));
  const texts = globSync(['{LICENSE,license,NOTICE}{,.*}', 'LICENSE/LICENSE'], { cwd: directory })
    .map((path) => join(directory, path))
    .filter((path) => statSync(path).isFile())
    .map(read);
  if (texts.length === 0 && !read(SUPPLEMENT).includes(name))
    throw new Error(`${name} has no license file. Add its notice to ${SUPPLEMENT}.`);
  return [`${RULE}\n${name} ${version} (${license})\n${RULE}`, ...texts].join('\n\n');
}

/** @returns {import('astro').AstroIntegration} */
export function notices() {
  return {
    name: 'notices',
    hooks: {
      'astro:build:done': ({ dir }) => {
        const root = fileURLToPath(dir);
        const lists = globSync('{,_code/}*.packages', { cwd: root }).map((path) =>
          join(root, path),
        );
        const bundled = lists.flatMap((path) => read(path).match(/.+/g) ?? []);
        const texts = new Set([...bundled, ...UNBUNDLED].map(noticeOf).sort());
        // The byte order mark selects UTF-8 even if the server names no encoding.
        const text = `\uFEFF${[read(SUPPLEMENT), ...texts].join('\n\n')}\n`;
        writeFileSync(join(root, 'third-party-notices.txt'), text);
        for (const path of lists) rmSync(path);
      },
    },
  };
}
