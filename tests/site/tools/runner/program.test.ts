// Tests loading the reader's code as a program that can be restarted and always terminates.

import { describe, expect, test, vi } from 'vitest';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';

async function load(code: string): Promise<Program> {
  const program = await programOf(code, 'open');
  if ('message' in program) throw new Error(`${program.message} (line ${program.line})`);
  return program;
}

describe('the function is found', () => {
  test.each([
    ['declared', 'function open(by) { return 1 + by; }'],
    ['exported', 'export function open(by) { return 1 + by; }'],
    ['an arrow', 'export const open = (by: number) => 1 + by'],
    ['exported below', 'const open = (by) => 1 + by;\nexport { open }'],
    ['exported under its name', 'const start = (by) => 1 + by;\nexport { start as open };'],
    ['the default', 'export default function (by) { return 1 + by; }\n[1].at(0);'],
    ['the default, an arrow', 'export default (by) => 1 + by'],
    ['the default, in parentheses', 'export default (function (by) { return 1 + by; });'],
    ['the default, with another name', 'export default function start(by) { return 1 + by; }'],
    [
      'the default, by its name',
      'function start(by) { return 1 + by; }\nexport { start as default };',
    ],
    [
      'with types of the engine',
      "import type { Files } from 'ferrisdb';\nexport function open(by: Files) { return 1 + by; }",
    ],
    [
      'with types one by one',
      "import { type Files } from 'ferrisdb';\nexport const open = (by: Files) => 1 + by;",
    ],
    [
      'beside a function that is called assert',
      'function assert() {}\nfunction open(by) { return 1 + by; }',
    ],
  ])('%s', async (_, code) => {
    expect((await load(code)).restart()(2)).toBe(3);
  });

  test('as a class', async () => {
    const program = await load(
      'export default class Store {\n  constructor(by) { this.by = by; }\n}',
    );
    expect(program.restart()(2)).toEqual({ by: 2 });
  });

  test('or the error names the missing function', async () => {
    const program = await load('function start() {}\nconst open = 7;');
    expect(() => program.restart()).toThrow('Your code declares no function open.');
  });
});

test.each([
  ["\nimport { open } from 'node:fs';", 2, 'Imports are not supported here'],
  ["import 'ferrisdb';", 1, 'Imports are not supported here'],
  ["export * from 'ferrisdb';", 1, 'Imports are not supported here'],
  ['const a = 1;\nconst b = await a;', 2, 'Top-level `await` is not supported here'],
  ['for await (const a of []);', 1, 'Top-level `await` is not supported here'],
])(
  'code that cannot run is reported with its line and an explanation: %s',
  async (code, line, message) => {
    expect(await programOf(code, 'open')).toEqual({
      line,
      message: expect.stringContaining(message),
    });
  },
);

test('each of thousands of starts gets fresh variables', async () => {
  const program = await load('let count = 0;\nexport const open = () => () => ++count;');
  const first = program.restart()() as () => number;
  first();
  for (let n = 0; n < 10_000; n++) expect((program.restart()() as () => number)()).toBe(1);
  expect(first()).toBe(2);
});

test('the current line is available from deep within the engine', async () => {
  const program = await load(
    'export function open(deep) {\n  const at = 20;\n  return deep(\n    at,\n  );\n}',
  );
  const deep = (n: number): unknown => (n === 0 ? program.line() : deep(n - 1));
  expect(program.restart()(deep)).toBe(3);
  expect(program.line()).toBeUndefined();
});

test('the stack lists the reader’s lines, innermost first', async () => {
  const program = await load(
    'const helper = (act) => act();\nexport function open(act) {\n  return helper(act);\n}',
  );
  expect(program.restart()(program.stack)).toEqual([1, 3]);
  expect(program.stack()).toEqual([]);
});

describe('an infinite loop is stopped and correctly identified', () => {
  const says = (line: number) =>
    `The loop on line ${line} is still running after 5,000,000 iterations.`;

  test.each([
    ['while', 1, 'while (true);'],
    ['do', 1, 'let n = 0; do n++; while (n > 0)'],
    ['for, in a loop that ends', 2, 'for (const a of [1, 2])\n  for (;;);'],
    ['around a loop that ends', 1, 'for (;;)\n  for (const a of [1, 2, 3]) a.at;'],
    ['in a function that is called', 2, 'const f = () => {\n  while (true) {}\n}; f();'],
    ['with a catch in it', 2, 'while (true) { try {\n for (;;); } catch {} }'],
    ['inside of a catch', 1, 'try { for (;;); } catch {}'],
  ])('%s', async (_, line, body) => {
    const program = await load(`export function open() { ${body} }`);
    const open = program.restart();
    expect(() => open()).toThrow(says(line));
  });

  test('a loop with expensive iterations is stopped by the time limit', async () => {
    const program = await load('export function open() { for (;;); }');
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
    expect(() => program.restart()()).toThrow('The loop on line 1 is still running after 350,000');
    clock.mockRestore();
  });

  test('many calls of a million iterations each are not treated as an infinite loop', {
    tags: 'extended',
  }, async () => {
    const program = await load(
      'export const open = () => ({ sum() { let n = 0; while (n < 1e6) n++; return n; } });',
    );
    const store = program.restart()() as { sum(): number };
    for (let n = 0; n < 20; n++) expect(program.call(() => store.sum())).toBe(1e6);
  });
});
