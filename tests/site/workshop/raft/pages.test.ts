// Tests that the Raft workshop's pages agree with its list of steps.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { raftSteps } from '../../../../src/workshop/raft/steps.ts';

const pageOf = (slug: string) => readFileSync(`content/docs/workshop/raft/${slug}.mdx`, 'utf8');

test.each(raftSteps)('step $number has a page, an overview row and a next link', (step) => {
  const { number, slug, title, gains } = step;
  const page = pageOf(slug);
  expect(page).toContain(`\ntitle: ${title}\n`);
  expect(page).toContain(`<RaftStep\n  number={${number}}\n`);
  expect(/\*\*Next\.\*\* \[.*?\]\((.*?)\)/.exec(page)?.[1]).toBe(
    `/workshop/raft/${raftSteps[number]?.slug ?? 'live'}/`,
  );
  expect(pageOf('index')).toContain(
    `| ${number} | [${title}](/workshop/raft/${slug}/) | ${gains} |`,
  );
});

test('the page of rules quotes every marked rule once', () => {
  const names = (text: string, pattern: RegExp) =>
    Array.from(text.matchAll(pattern), ([, name]) => name).sort();
  const steps = raftSteps.map(({ slug }) => pageOf(slug)).join('');
  const marked = names(steps, /\{\/\* rule: (.+) \*\/\}/g);
  expect(names(pageOf('rules'), /<Rule name="(.+)"/g)).toEqual(marked);
  expect(steps.match(/end of rule/g)).toHaveLength(marked.length);
});
