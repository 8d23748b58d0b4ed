import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sourceSlug } from '../../../src/kit/code/source-url.ts';
import { core } from '../../../src/site/source/core.ts';
import { highlightLines } from '../../../src/site/source/highlight.mjs';
import { linksOf } from '../../../src/site/source/links.ts';
import { publishedFiles } from '../../../src/site/source/published.ts';

test('engine/README.md starts with the reading order of the core', () => {
  const [, first = ''] = readFileSync('engine/README.md', 'utf8').split('\n## ');
  const rows = [...first.matchAll(/^\| \d+ \|.*\| `(.+?)` \| (.+) \|$/gm)];
  expect(rows.map(([, path, subject]) => [`engine/${path}`, subject])).toEqual(
    core.map(({ path, subject }) => [path, subject.replaceAll('’', "'")]),
  );
});

test('a file is published with the pages that refer to it, at a unique address', () => {
  const files = publishedFiles();
  expect(files.get('engine/raft/candidate.ts')).toContain('distribution/election');
  expect(new Set([...files.keys()].map(sourceSlug)).size).toBe(files.size);
});

test('an imported name links to its declaration, if its file is published', () => {
  const links = linksOf('engine/raft/candidate.ts', (path) => path === 'engine/raft/leader.ts');
  expect(links.get('becomeLeader')).toMatch(/\/source\/engine\/raft\/leader\/#becomeLeader$/);
  expect(links.get('decideVote')).toMatch(/\/source\/engine\/raft\/candidate\/#decideVote$/);
  expect(links.has('voteResult')).toBe(false);
});

test('calls and types are links, but variables and properties of the same name are not', () => {
  const links = new Map([['grant', '/grant']]);
  const lines = highlightLines('grant(1);\nlet a: grant;\nb.grant(grant);', links);
  expect(lines.map((line) => line.includes('<a href="/grant">'))).toEqual([true, true, false]);
});
