// Runs the manual's React and Vue samples on the real frameworks, which it installs in a temporary
// directory. Each program in programs/ fails with an assertion error, or prints nothing.

import { execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { codeBlocks } from '../../support/code-blocks.ts';
import { compiledUrl } from '../../support/compiled.ts';

const ROOT = join(import.meta.dirname, '../../..');
const TIMEOUT_MS = 600_000; // npm, on a slow network and a shared machine
const PACKAGES = 'jsdom@31.3.0 react@19.3.1 react-dom@19.3.1 svelte@5.66.0 vue@3.5.49';

let cwd = '';

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  writeFileSync(join(cwd, 'package.json'), '{"private":true,"type":"module"}');
  // The npm variables of this process describe the repository, not `cwd`.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD)/i.test(name)),
  );
  execSync(`npm install --no-audit --no-fund --prefer-offline ${PACKAGES}`, { cwd, env });

  const ferrisdb = join(cwd, 'node_modules/ferrisdb');
  const entry = JSON.stringify(compiledUrl('package/node.ts'));
  mkdirSync(ferrisdb);
  writeFileSync(join(ferrisdb, 'package.json'), '{"type":"module","exports":"./index.js"}');
  writeFileSync(join(ferrisdb, 'index.js'), `export * from ${entry};`);

  cpSync(join(import.meta.dirname, 'programs'), cwd, { recursive: true });
  const page = readFileSync(join(ROOT, 'content/docs/start/live-queries.mdx'), 'utf8');
  const compilerOptions = { jsx: ts.JsxEmit.ReactJSX, target: ts.ScriptTarget.ESNext };
  for (const { language, title = '', code } of codeBlocks(page)) {
    if (language === 'vue') writeFileSync(join(cwd, title), code);
    if (language !== 'jsx') continue;
    const { outputText } = ts.transpileModule(code, { compilerOptions });
    writeFileSync(join(cwd, title.replace('.jsx', '.js')), outputText);
  }
}, TIMEOUT_MS);

afterAll(() => rmSync(cwd, { recursive: true, force: true }), TIMEOUT_MS);

test.each(['react', 'vue', 'svelte'])('%s', (name) => {
  const env = { ...process.env, NODE_ENV: 'development' }; // production builds omit their warnings
  const options = { cwd, env, encoding: 'utf8', timeout: 60_000 } as const;
  const { status, stderr } = spawnSync(process.execPath, [`${name}.mjs`], options);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
