import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sourceSlug } from '../../../src/kit/page/source-url.ts';
import { core, coreParts, functionPaths, lineCountOf } from '../../../src/site/source/core.ts';
import { highlightLines } from '../../../src/site/source/highlight.mjs';
import { linksOf } from '../../../src/site/source/links.ts';
import { publishedFiles } from '../../../src/site/source/published.ts';

const PATH_LINES_MAX = 600;

test.each(['One key', 'An election', 'A commit'])(
  'the path "%s" is short, and its functions exist',
  (title) => {
    const steps = functionPaths.get(title) ?? [];
    expect(steps).not.toEqual([]);
    expect(lineCountOf(steps)).toBeLessThanOrEqual(PATH_LINES_MAX);
    for (const { path, note } of steps)
      for (const [, name] of note.matchAll(/`(.+?)`/g))
        expect(readFileSync(path, 'utf8'), path).toContain(name);
  },
);

test('the site shows every row of the reading order in engine/README.md', () => {
  const [, first = ''] = readFileSync('engine/README.md', 'utf8').split('\n## ');
  const rows = first.match(/^\|.*`/gm);
  expect([core, ...functionPaths.values()].flat()).toHaveLength(rows?.length ?? 0);
  const page = readFileSync('content/docs/source/index.mdx', 'utf8');
  const shown = Array.from(page.matchAll(/ (?:title|part)="(.+)"/g), ([, title]) => title);
  expect(shown).toEqual([...functionPaths.keys(), ...coreParts.map(({ title }) => title)]);
});

test('a file is published with the pages that refer to it, at a unique address', {
  tags: 'extended',
}, () => {
  const files = publishedFiles();
  expect(files.get('engine/raft/candidate.ts')).toContain('distribution/election');
  expect(new Set([...files.keys()].map(sourceSlug)).size).toBe(files.size);
});

const LINKED = 'tests/site/pages/linked-sample.ts';

test('a call links to the declaration that its receiver’s type selects', () => {
  const lines = highlightLines(readFileSync(LINKED, 'utf8'), linksOf(LINKED, [LINKED]));
  const marked = lines.filter((line) => line.includes('// →'));
  expect(marked).toHaveLength(8);
  for (const line of marked) {
    const fragment = /href="[^#]+#(.+?)"/.exec(line)?.[1] ?? 'none';
    expect(line).toContain(`// → ${decodeURIComponent(fragment)}<`);
  }
});

test('a name from another file is a link only if that file is published', {
  tags: 'extended',
}, () => {
  const path = 'engine/raft/candidate.ts';
  const links = linksOf(path, [path, 'engine/raft/leader.ts', 'engine/raft/log.ts']);
  const addresses = [...links.values()].join('\n');
  expect(addresses).toMatch(/\/source\/engine\/raft\/leader\/#becomeLeader$/m);
  expect(addresses).toMatch(/\/source\/engine\/raft\/log\/#\w+\.isUpToDate$/m);
  expect(addresses).not.toContain('voteResult');
});

test('a reference to a missing file does not affect the links of other files', {
  tags: 'extended',
}, () => {
  expect(linksOf(LINKED, [LINKED, 'engine/misspelled.ts'])).toEqual(linksOf(LINKED, [LINKED]));
});
