// Runs every JavaScript and TypeScript sample in the README and the manual, and the examples in the
// public API's doc comments. A new sample is picked up automatically:
//
//     imports `vitest`     runs as a test in this process
//     imports `ferrisdb`   runs as a program; a `text` block directly after it is its output
//     anything else        is console input; a trailing comment is the result of its line

import { execFile } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect, promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FerrisConsole } from '../../../engine/index.ts';
import { FerrisLevel } from '../../../engine/level.ts';
import * as api from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';
import { startCluster } from '../../cli/servers.ts';
import { type CodeBlock, codeBlocks } from '../../support/code-blocks.ts';
import { compiled } from '../../support/compiled.ts';
import { lastingFiles } from '../../support/console-session.ts';
import { oneIn } from '../../support/tiers.ts';

const PAGES = globSync([
  '*.md',
  'docs/*.md',
  'content/docs/start/*.mdx',
  'content/docs/reference/{console,errors}.mdx',
]).sort();
const ENTRY_POINTS = {
  ferrisdb: compiled('package/node.ts'),
  'drizzle-orm/sqlite-core': 'node_modules/drizzle-orm/sqlite-core/index.js',
  kysely: 'node_modules/kysely/dist/index.js',
  'ferrisdb/conformance': compiled('engine/conformance/index.ts'),
  'ferrisdb/engine': compiled('engine/node.ts'),
  'ferrisdb/drizzle': compiled('engine/sql/adapters/drizzle.ts'),
  'ferrisdb/kysely': compiled('engine/sql/adapters/kysely.ts'),
  'ferrisdb/level': compiled('engine/level.ts'),
  'ferrisdb/sql/load': compiled('engine/sql/transfer/load/index.ts'),
  'ferrisdb/sql': compiled('engine/sql/index.ts'),
};

const samples = PAGES.flatMap((page) =>
  codeBlocks(readFileSync(page, 'utf8'))
    .filter(({ language }) => language === 'js' || language === 'ts')
    .map((block) => ({ ...block, page, name: `${page}: ${block.title ?? 'example'}` })),
);
const unitTests = samples.filter(({ code }) => code.includes("from 'vitest'"));
const programs = samples.filter(
  (sample) => sample.code.includes("from 'ferrisdb") && !unitTests.includes(sample),
);
const consoleInput = samples.filter(({ code }) => !/^import /m.test(code));

test('every sample is run by one of the tests below', () => {
  expect(unitTests.length + programs.length + consoleInput.length).toBe(samples.length);
  expect(programs.filter(({ output }) => output !== undefined).length).toBeGreaterThan(10);
  expect(consoleInput.length).toBeGreaterThan(5);
});

/** Runs `body` as an async function in which the properties of `scope` are variables. */
function evaluate(body: string, scope: object): Promise<unknown> {
  const run = new Function(...Object.keys(scope), `return (async () => {\n${body}\n})()`);
  return run(...Object.values(scope));
}

/** Starts a cluster for the program, and points the program at it instead of the sample address. */
async function withOwnCluster(code: string, directory: string): Promise<string> {
  const address = /connect\('[^']*'/;
  expect(code).toMatch(address);
  const { flag } = await startCluster(1);
  const source = await api.open({ files: api.memoryFiles() });
  await source.put('order 1', 'two coffees');
  const backup = await new Response(source.backup()).arrayBuffer();
  await source.close();
  writeFileSync(join(directory, 'shop.backup'), new Uint8Array(backup));
  return code.replace(address, `connect('${flag.replace('--cluster=', '')}'`);
}

for (const { name, language, code, output } of oneIn(20, programs))
  test(`${name} runs and prints its output`, async () => {
    const cwd = scratch();
    let program = /(?<!sql\.)connect\(/.test(code) ? await withOwnCluster(code, cwd) : code;
    for (const [name, path] of Object.entries(ENTRY_POINTS))
      program = program.replace(`from '${name}'`, `from "${pathToFileURL(path)}"`);
    const file = `sample.m${language}`;
    writeFileSync(join(cwd, file), program);
    const env = { ...process.env, FORCE_COLOR: '0', NO_COLOR: undefined };
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [file], { cwd, env });
    expect(stderr).toBe('');
    if (output !== undefined) expect(stdout).toBe(output);
  });

test.each(unitTests)('$name passes', async ({ code }) => {
  onTestFinished(() => void vi.useRealTimers());
  const bodies: (() => Promise<void>)[] = [];
  const collect = (_name: string, body: () => Promise<void>) => bodies.push(body);
  await evaluate(code.replace(/^import .*/gm, ''), { ...api, expect, vi, test: collect });
  expect(bodies).not.toEqual([]);
  for (const body of bodies) await body();
});

/** Enters a page's blocks into one console session, line by line. */
async function enter(blocks: readonly CodeBlock[]): Promise<void> {
  const printed: string[] = [];
  vi.spyOn(console, 'info').mockImplementation((line) => printed.push(line));
  vi.spyOn(console, 'table').mockImplementation(() => {});
  const ferrisdb = new FerrisConsole();
  onTestFinished(async () => {
    await ferrisdb.close();
    vi.restoreAllMocks();
  });
  await ferrisdb.open({ files: lastingFiles() });
  const scope: Record<string, unknown> = { ferrisdb };
  for (const line of blocks.flatMap(({ code }) => code.split('\n').filter(Boolean))) {
    const [, variable, expression, comment] = /^(?:(\w+) = )?(.*?)(?: \/\/ (.*))?$/.exec(line)!;
    printed.length = 0;
    const value = await evaluate(`return ${expression}`, scope);
    if (variable) scope[variable] = value;
    if (comment === undefined || printed.some((text) => text.endsWith(comment))) continue;
    expect(inspect(value).replaceAll('[ ', '[').replaceAll(' ]', ']'), line).toBe(comment);
  }
}

test.each([...new Set(consoleInput.map(({ page }) => page))])(
  '%s: the console returns the results in the comments',
  (page) => enter(consoleInput.filter((sample) => sample.page === page)),
);

// The files are listed without a glob, so that renaming one fails the test.
const docExamples = [
  ...['database', 'open', 'reader', 'restore', 'transaction'].map((name) => `api/${name}`),
  'txn/subspace',
  'txn/tuple',
  'level',
]
  .map((name) => `engine/${name}.ts`)
  .flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(/@example\n([\s\S]*?)\*\//g)].map(
      ([, lines = ''], index) => ({ path, number: index + 1, code: lines.replace(/^ *\*/gm, '') }),
    ),
  );

test.each(docExamples)('$path: example $number runs', async ({ code }) => {
  const db = await api.open({ files: api.memoryFiles() });
  onTestFinished(() => db.close());
  class LevelInMemory extends FerrisLevel {
    constructor(name: string, options?: object) {
      super(api.memoryFiles(name), options);
    }
  }
  const scope = { ...api, db, nodeFiles: api.memoryFiles, FerrisLevel: LevelInMemory };
  await evaluate(code, scope);
});
