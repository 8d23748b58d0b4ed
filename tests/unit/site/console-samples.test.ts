// Tests that the console samples on the site and in the README work in Safari, both typed line by
// line and pasted whole. Chromium and Firefox accept `await` anywhere. Safari evaluates the input
// unchanged, unless it is a syntax error and is a single statement of one of these forms:
//
//     await f()          x = await f()          const x = await f()

import { globSync, readFileSync } from 'node:fs';
import { Script } from 'node:vm';
import ts from 'typescript';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FerrisConsole } from '../../../engine/index.ts';
import { greeting } from '../../../src/site/greeting.ts';

function parses(code: string): boolean {
  try {
    return new Script(code) !== undefined;
  } catch {
    return false;
  }
}

function safariTakes(code: string): boolean {
  if (parses(code)) return true;
  if (!parses(`(async function(){${code}})`)) return false; // a trailing comment hides the brackets
  const [statement, ...more] = ts.createSourceFile('x.ts', code, ts.ScriptTarget.Latest).statements;
  if (!statement || more.length > 0) return false;
  if (ts.isVariableStatement(statement)) {
    const [declaration, ...others] = statement.declarationList.declarations;
    return others.length === 0 && declaration !== undefined && ts.isIdentifier(declaration.name);
  }
  if (!ts.isExpressionStatement(statement)) return false;
  const { expression } = statement;
  if (!ts.isBinaryExpression(expression)) return ts.isAwaitExpression(expression);
  return ts.isIdentifier(expression.left) && ts.isAwaitExpression(expression.right);
}

test.each([
  ["await f('a')", true],
  ['c = await f()', true],
  ['f() // why', true],
  ['await f() // why', false],
  ['await f()\nawait f()', false],
  ['const { a } = await f()', false],
  ['a = 1\nb = await f()', false],
])('%j: %s', (code, isTaken) => expect(safariTakes(code)).toBe(isTaken));

const isForConsole = (code: string) => /\bferrisdb\.\w+\(|^[cd]\.\w+\(|^table = /m.test(code);

/** Returns every block and inline sample for the console, with its location. */
function samples(): [place: string, code: string][] {
  const pages = ['README.md', ...globSync('content/docs/**/*.mdx')].flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    const blocks = [...text.matchAll(/^```js[^\n]*\n([\s\S]*?)^```/gm)];
    const inline = [...text.replace(/^```[\s\S]*?^```/gm, '').matchAll(/`([^`\n]+)`/g)];
    return [...blocks, ...inline].map(([, code = '']): [string, string] => [path, code.trim()]);
  });
  const greeted = greeting.split('\n\n').map((part): [string, string] => ['the greeting', part]);
  return [...pages, ...greeted].filter(([, code]) => isForConsole(code));
}

test('every sample for the console works in Safari, typed and pasted', () => {
  const all = samples();
  expect(all.length).toBeGreaterThan(12);
  const refused = all.filter(
    ([, code]) => ![code, ...code.split('\n').filter((line) => line.trim())].every(safariTakes),
  );
  expect(refused).toEqual([]);
});

test('a page that uses a console variable also defines it', () => {
  const all = samples();
  const isDefined = (place: string, name: string) =>
    all.some(([other, code]) => other === place && code.includes(`${name} = `));
  const undefinedUses = all.filter(([place, code]) => {
    const name = /^([cd])\./m.exec(code)?.[1];
    return name !== undefined && !isDefined(place, name);
  });
  expect(undefinedUses).toEqual([]);
});

test('the slow disk sample shows that the leader persists an entry last', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  for (const method of ['info', 'table'] as const) vi.spyOn(console, method).mockReturnValue();
  const lines = samples()
    .filter(([place]) => place.endsWith('replication.mdx'))
    .flatMap(([, code]) => code.split('\n'));
  const start = lines.find((line) => line.startsWith('c = '));
  const calls = lines.filter((line) => line !== start);
  const body = `let ${start}; return [[${calls.join()}].at(-1), c.leader()];`;
  const run = new Function('ferrisdb', `return (async () => { ${body} })()`);
  const [events, leader] = await run(new FerrisConsole());
  expect(events.at(-1).node).toBe(leader);
});
