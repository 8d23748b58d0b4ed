// Runs the console calls of every chapter, in order, in a new console for each page. A new chapter
// is picked up automatically. JavaScript, in a block or inline, is a console call if:
//
//     it uses `ferrisdb`, or a cluster named `c` or `d`
//     its section's heading, its paragraph or the paragraph above its block mentions the console
//
// A trailing comment that is a value, such as `// 'ok'`, is the result of its statement. If the
// paragraph below a block says "prints `x`" or "returns `x`", a statement in the block must do so.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openConsole, statementsOf } from '../../support/console-session.ts';

interface Sample {
  readonly input: string;
  /** The results that the text states. */
  readonly results: readonly string[];
}

const BLOCK_OR_PARAGRAPH = /^```[\s\S]*?^```|(?:^(?!```).+\n?)+/gm;
const VALUE = /^(['[{].*|-?[\d.]+n?|true|false|null|undefined)$/;
const usesConsole = (code: string): boolean => /\bferrisdb\.\w+\(|^[cd]\.\w+\(/m.test(code);
const mentionsConsole = (text: string): boolean =>
  /\b(the|browser|’s) console\b(?!\.\w)/.test(text);
const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, captured = '']) => captured);

function samplesOf(page: string): Sample[] {
  const parts: string[] = page.match(BLOCK_OR_PARAGRAPH) ?? [];
  return parts.flatMap((part, index): Sample[] => {
    const heading = parts.slice(0, index).findLast((above) => above.startsWith('#')) ?? '';
    const isInSection = mentionsConsole(heading);
    if (!part.startsWith('```'))
      return captures(part, /`([^`\n]+)`/g)
        .filter((code) => /^(\w+ = )?(await )?[\w.]+\(.*\)$/.test(code))
        .filter((code) => usesConsole(code) || isInSection || mentionsConsole(part))
        .map((input) => ({ input, results: [] }));
    const [input] = captures(part, /^```js.*\n([\s\S]*)```/g);
    if (input === undefined) return [];
    if (!usesConsole(input) && !isInSection && !mentionsConsole(parts[index - 1] ?? '')) return [];
    return [{ input, results: captures(parts[index + 1] ?? '', /(?:prints|returns) `([^`]+)`/g) }];
  });
}

/** Runs a page's samples, checks the stated results, and returns each statement's output. */
async function run(page: string): Promise<string[][]> {
  const enter = await openConsole();
  const outputs: string[][] = [];
  for (const { input, results } of samplesOf(page)) {
    const first = outputs.length;
    for (const { code, comment } of statementsOf(input)) {
      const output = await enter(code).catch((cause: unknown) => {
        throw new Error(`${code}: ${cause}`, { cause });
      });
      if (VALUE.test(comment)) expect(output, code).toContain(comment);
      outputs.push(output);
    }
    const lines = outputs.slice(first).flat();
    const unquoted = lines.map((line) => line.replace(/^'(.*)'$/, '$1'));
    for (const result of results) expect([...lines, ...unquoted], input).toContain(result);
  }
  return outputs;
}

const read = (path: string): string => readFileSync(path, 'utf8');
// manual-samples.test.ts runs the samples of the manual.
const CHAPTERS = globSync('content/docs/**/*.mdx', {
  exclude: ['content/docs/{start,reference,contribute}/**'],
})
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => samplesOf(read(path)).length > 0);

test('the chapters have console calls', () => expect(CHAPTERS.length).toBeGreaterThan(10));

test.each(CHAPTERS.toSorted())('%s: the console calls work', async (path) => {
  expect(await run(read(path))).not.toEqual([]);
});

test.each([
  ['In the console, run `db.verify()`.', 'db is not defined'],
  ['Run `c.run(1)` after `c = await ferrisdb.cluster()`.', 'c is not defined'],
  ['## Try it in the console\n\n```js\ntable.get(1)\n```', 'table is not defined'],
  ["```js\nferrisdb.get('a') // 1\n```", "to include '1'"],
  ["```js\nferrisdb.get('a')\n```\n\nThis returns `b`.", "to include 'b'"],
])('the page %j fails', (page, message) => expect(run(page)).rejects.toThrow(message));

test('in the slow disk sample, the leader persists the entry last', async () => {
  const outputs = await run(`${read('content/docs/distribution/replication.mdx')}\n\`c.leader()\``);
  const [events = [], [sentence = ''] = []] = outputs.slice(-2);
  const [leader] = sentence.split(' ');
  expect(events[0]?.split('\n').at(-1)).toMatch(new RegExp(`ms +${leader} +raft.persisted`));
});
