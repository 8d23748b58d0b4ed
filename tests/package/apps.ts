// The smallest application for each framework. Each one counts its visits in a shared database, and
// shows the storage backend and the count in an <output> element.

export interface App {
  /** The packages that are installed besides FerrisDB, at pinned versions. */
  readonly packages: readonly string[];
  readonly files: Readonly<Record<string, string>>;
}

const visit = (open: 'open' | 'openLazy', base = 'ferrisdb', sql = 'ferrisdb/sql') => `
import { ${open}, opfsFiles } from '${base}';
import { sqlDatabase } from '${sql}';

export async function visit() {
  try {
    const db = await ${open}({ files: opfsFiles('app'), shared: true, encoding: 'utf8' });
    globalThis.app = db;
    const sql = sqlDatabase(db);
    await sql.query('CREATE TABLE IF NOT EXISTS visits (id INTEGER PRIMARY KEY)');
    const [[count]] = (await sql.query('SELECT count(*) + 1 FROM visits')).rows;
    await sql.query('INSERT INTO visits VALUES (?)', [count]);
    return \`\${db.kind} in \${db.runsIn}, visit \${count}\`;
  } catch (error) {
    return String(error);
  }
}`;

const MAIN = `
import { visit } from './visit.js';
visit().then((text) => (document.querySelector('output').textContent = text));`;

const PAGE = '<!doctype html><output></output><script type="module" src="main.js"></script>';

export const NEXT: App = {
  packages: ['next@16.5.3', 'react@19.3.1', 'react-dom@19.3.1'],
  files: {
    'next.config.js': `export default { output: 'export' };`,
    'app/visit.js': visit('open'),
    'app/layout.js': 'export default ({ children }) => <html><body>{children}</body></html>;',
    'app/page.js': `'use client';
      import { useEffect, useState } from 'react';
      import { visit } from './visit.js';

      export default function Page() {
        const [text, setText] = useState('');
        useEffect(() => void visit().then(setText), []);
        return <output>{text}</output>;
      }`,
  },
};

export const WEBPACK: App = {
  packages: ['webpack@5.114.6', 'webpack-cli@8.1.2'],
  files: { 'src/visit.js': visit('openLazy'), 'src/index.js': MAIN, 'dist/index.html': PAGE },
};

export const SVELTEKIT: App = {
  packages: [
    '@sveltejs/adapter-static@4.0.2',
    '@sveltejs/kit@3.7.1',
    '@sveltejs/vite-plugin-svelte@7.5.0',
    'svelte@5.66.0',
    'vite@8.4.6',
  ],
  files: {
    'vite.config.js': `
      import adapter from '@sveltejs/adapter-static';
      import { sveltekit } from '@sveltejs/kit/vite';
      export default { plugins: [sveltekit({ adapter: adapter() })] };`,
    'src/app.html':
      '<!doctype html><head>%sveltekit.head%</head><body><div>%sveltekit.body%</div></body>',
    'src/routes/visit.js': visit('openLazy'),
    'src/routes/+page.js': 'export const prerender = true;',
    'src/routes/+page.svelte': `
      <script>
        import { onMount } from 'svelte';
        import { visit } from './visit.js';

        let text = $state('');
        onMount(async () => (text = await visit()));
      </script>
      <output>{text}</output>`,
  },
};

/** The test copies the package's lib/browser/ to public/ferrisdb/. */
export const NO_BUNDLER: App = {
  packages: [],
  files: {
    'public/visit.js': visit('open', './ferrisdb/ferrisdb.js', './ferrisdb/ferrisdb-sql.js'),
    'public/main.js': MAIN,
    'public/index.html': PAGE,
  },
};
