// Tests the figures, commands and links of the README and the guides that it links to.
// manual-samples.test.ts runs their code samples.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { Results } from '../../../bench/results.ts';
import { floorTable, listenerTable, speedTable } from '../../../bench/sim/tables.ts';
import { MAIN_RESULTS, mainRows } from '../../../bench/summary.ts';
import { plain } from '../../../src/labs/benchmarks/views.ts';
import { codeBlocks } from '../../support/code-blocks.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const readme = read('README.md');
const benchmarks = read('bench/README.md');
const recorded: Results = JSON.parse(read('bench/results/recorded.json'));
const GUIDES = globSync(['*.md', 'docs/*.md', '{bench,examples,src}/README.md']).sort();
const { scripts } = JSON.parse(read('package.json'));

test('the embedded figures match the recorded benchmark', () => {
  const rows = benchmarks.split('\n').filter((line) => /^\|.*\d× \(.*`/.test(line));
  expect(rows).toEqual(mainRows(recorded));
  for (const [suite] of MAIN_RESULTS)
    expect(benchmarks).toContain(`measured on ${recorded.runs[suite]?.date}`);
});

test('the README’s headlines are among the main results, and include a loss', () => {
  const headlines = readme.split('\n').filter((line) => line.includes('×'));
  const results = mainRows(recorded).map((row) =>
    row.replace(/^\| (.+?) \| (\S+ \(.+?\)) (`.+?`).*/, '- $1: $2 $3'),
  );
  expect(results).toEqual(expect.arrayContaining(headlines));
  expect(headlines.join()).toMatch(/ 0\.\d+×/);
});

test('the README names five chapters by their titles', () => {
  const titles = [...readme.matchAll(/^- \*\*(.+?):\*\*/gm)].map(([, title]) => title);
  const pages = globSync('content/docs/*/*.mdx').map(read).join();
  expect(titles.filter((title) => pages.includes(`\ntitle: ${title}\n`))).toHaveLength(5);
});

test('the microbenchmark and simulator figures match the recorded benchmark', () => {
  const { micro, sim, runs } = recorded;
  const rows = [
    ...micro.flatMap(({ unit, rows }) =>
      rows.map((row) => [row.name, `${plain(row.value)} ${unit}`]),
    ),
    ...[speedTable, floorTable, listenerTable].flatMap((tableOf) => tableOf(sim!).rows),
  ];
  const expected = [
    ...rows.map((cells) => `| ${cells.join(' | ')} |`),
    ...['micro', 'sim'].map((part) => `measured on ${runs[part]?.date}`),
  ];
  expect(expected.filter((text) => !benchmarks.includes(text))).toEqual([]);
});

test('the cluster figures match the recorded benchmark', () => {
  const rows: { workload: string; inFlight: number; system: string; perSecond: number }[] =
    JSON.parse(read('bench/cluster/recorded.json')).throughput;
  const writes = (name: string, count: number) =>
    rows
      .filter(({ workload, inFlight }) => workload === 'Writes' && inFlight === count)
      .find(({ system }) => system.startsWith(name))
      ?.perSecond.toLocaleString('en');
  for (const count of [1, 100])
    expect(benchmarks).toContain(
      `, ${count} in flight | ${writes('FerrisDB', count)} per second; etcd reaches ${writes('etcd', count)} |`,
    );
});

test('the duration of the tests matches the testing guide', () => {
  const [, duration] = /`npm test` \| (\d+ minutes)/.exec(read('docs/testing.md'))!;
  expect(readme).toContain(`about ${duration}`);
});

// tests/package/install.extended.test.ts runs the README's commands.
test('the installation commands agree', () => {
  const gettingStarted = read('content/docs/start/getting-started.mdx');
  const commands = (page: string) => codeBlocks(page).find(({ code }) => code.includes('npm pack'));
  expect(commands(gettingStarted)?.code).toBe(commands(readme)!.code);
});

test.each(GUIDES)('%s names only files and npm scripts that exist', (guide) => {
  const text = read(guide);
  const matches = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
  const paths = [
    ...matches(/\]\((?!https?:)([^)#]+)/g).map((link) => join(dirname(guide), link)),
    ...matches(/`((?:engine|src|content|tests|docs|scripts)\/[\w./-]*)`/g),
    ...matches(/\bnode ([\w-]+\/[\w./-]+\.(?:ts|mjs))/g),
  ];
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  expect(matches(/npm run ([\w:-]+)/g).filter((name) => !(name in scripts))).toEqual([]);
});

const linksIn = (guide: string) =>
  [...read(guide).matchAll(/\]\(([^)]+)\)/g)].map(([, link = '']) => link);

test.each(GUIDES)('%s has no link that needs a running site', (guide) => {
  const needsSite = /^(\/|https?:\/\/(localhost|127\.0\.0\.1))/;
  expect(linksIn(guide).filter((link) => needsSite.test(link))).toEqual([]);
});

// A repository page does not render components, so such a page would lack its tables or its code.
test('the README links to no page that components generate', () => {
  const pages = linksIn('README.md').filter((link) => link.endsWith('.mdx'));
  const componentCount = (page: string) => read(page).match(/^<[A-Z]\w* /gm)?.length ?? 0;
  expect(pages).not.toEqual([]);
  expect(pages.filter((page) => componentCount(page) > 1 || /^<Rows /m.test(read(page)))).toEqual(
    [],
  );
});
