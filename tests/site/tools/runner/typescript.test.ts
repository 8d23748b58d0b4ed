// Tests that ordinary TypeScript runs with its lines intact, and that other code gets advice.

import { describe, expect, test } from 'vitest';
import { thrownText } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { withoutTypes } from '../../../../src/tools/runner/without-types.ts';
import { solutionOf } from '../../../../src/workshop/solutions.ts';

/** Returns the value of `result` after the code, and checks that the next line has not moved. */
async function evaluate(code: string, result: string): Promise<unknown> {
  const program = await programOf(`${code}\nconst open = (at) => [at(), ${result}];`, 'open');
  if ('message' in program) throw new Error(`${program.message} (line ${program.line})`);
  const [line, value] = program.restart()(program.line) as [number, unknown];
  expect(line).toBe(code.split('\n').length + 1);
  return value;
}

describe('parameter properties', () => {
  test.each([
    [
      'with every modifier and with defaults',
      'class A {\n constructor(private a: number, readonly b = a + 1,\n protected readonly c?: 1, d = 4) {} }',
      { a: 1, b: 2, c: undefined },
    ],
    [
      'are assigned before the fields, and the fields before the body',
      `class A<T> implements B {
        b = this.a + 1;
        #c = this.a + 2;
        constructor(a: string);
        constructor(public a: any) { this.c = this.b * this.#c; }
      }`,
      { a: 1, b: 2, c: 6 },
    ],
    [
      'are assigned after the superclass is constructed',
      `abstract class Base<T> { seen = this.a; constructor(public b: T, public c = 0) {} m() { return 7; } }
      class A<T extends number> extends Base<T> {
        d = this.a + this.b;
        constructor(private a: T) {
          const next = a + 1;
          if (a) super(next, ...[3]); else super();
          this.e = super.m();
        }
      }`,
      { seen: undefined, a: 1, b: 2, c: 3, d: 3, e: 7 },
    ],
    [
      'in nested class expressions',
      `const A = class extends (Object as any) { constructor(public a) { super();
        this.b = new (class extends Array { constructor(public c) { super(2); } })(5).length; } };`,
      { a: 1, b: 2 },
    ],
  ])('%s', async (_, code, fields) => {
    expect(await evaluate(code, '{ ...new A(1) }')).toStrictEqual(fields);
  });
});

test.each([
  ['enum E { A, B = 5, C }', { A: 0, B: 5, C: 6, 0: 'A', 5: 'B', 6: 'C' }],
  ["export enum E {\n  A = 'a', // first\n  'b-c' = `b`,\n}", { A: 'a', 'b-c': 'b' }],
  ['export const enum E { put = -1, delete }', { put: -1, delete: 0, '-1': 'put', 0: 'delete' }],
  ['const enum E {}', {}],
  [
    "const A = 9;\nenum E { A = (1 << 1), B = (A | 1) * E.A, C = <number>'abc'.length }",
    { A: 2, B: 6, C: 3, 2: 'A', 6: 'B', 3: 'C' },
  ],
  ['enum F { X = 2 }\nconst E = (() => { enum F { Y } return F; })();', { Y: 0, 0: 'Y' }],
])('an enum has its members and reverse mappings: %s', async (code, members) => {
  expect(await evaluate(code, 'E')).toStrictEqual(members);
});

test.each([
  'abstract class A { abstract g(): 1; abstract x: 1; f() { return 1; } }\nconst f = new (class extends A {})().f;',
  'export function f(a: 1): 1;\nexport function f(a?: 2): 1;\nexport function f() { return 1; }',
  'const f = () => ({ a: 1 } satisfies A as B).a!;',
  'const g = () => <A>{ a: 1 };\nconst f = () => g().a;',
  'function f() { for (;;) return <{\n a: 1 }>1 }',
  'declare const a: 1;\ndeclare global { var b: 1 }\ndeclare enum C {}\nconst f = () => 1;',
  'export namespace A.B { export type C = 1; interface D {} }\nconst f = () => 1;',
  'function g(this: A, a: number) { return a; }\nconst f = () => g(1);',
  'const f = (): {\n  a: 1;\n} => 1;',
  'function g() { return <\n  T,\n>(a: T) => a; }\nconst f = () => g()(1);',
  'let a = 0 as number\n;[a] = [2]\nlet b = 1 as number\n(a as any) = b\nconst f = () => a',
  'class A {\n set: B\n f() { return 1 }\n a = 2\n private *g() {}\n}\nconst f = new A().f',
  "import { Node, type Server } from './api.ts';\nimport { Files } from 'ferrisdb';\nconst f = () => 1;",
  '#!/usr/bin/env node\nconst f = () => 1;',
])('types do not change the meaning: %s', async (code) => {
  expect(await evaluate(code, 'f()')).toBe(1);
});

test.each([
  ['namespace A { export const b = 1; }', 'Declare them at the top level'],
  ["import fs = require('fs');", 'with `const` or `type`'],
  ['export = {};', 'Write `export function`'],
  ['class A { @logged f() {} }', 'Call the function directly'],
  ['class A { accessor b = 1; }', 'Use a plain field'],
  ['class A { constructor(private a, private b = this.a) {} }', 'Use the parameter by its name'],
])('unsupported syntax comes with an alternative: %s', async (code, advice) => {
  expect(await programOf(`\n${code}`, 'open')).toEqual({
    line: 2,
    message: expect.stringContaining(advice),
  });
});

describe('a missing closing brace', () => {
  test('is located wherever it is deleted from a solution', () => {
    const lines = solutionOf(4).split('\n');
    const closing = [...lines.keys()].filter((index) => lines[index]?.trim() === '}');
    expect(closing.length).toBeGreaterThan(8);
    for (const index of closing) {
      const rest = lines.toSpliced(index, 1);
      const read = withoutTypes(rest.join('\n'));
      const { message = '', line = 0 } = 'message' in read ? read : {};
      expect(message).toMatch(/^SyntaxError: A } is probably missing/);
      const between = rest.slice(Math.min(index, line), Math.max(index, line - 1));
      expect(between.join('\n'), message).toMatch(/^(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)*$/);
    }
  });

  test.each([
    ['function f() {\n', 'after line 1, to close the { on line 1'],
    ['const a = { b: 1;\nf();', 'line 1'],
    ['f(() => {\n  g();\n);', 'before line 3, to close the { on line 1'],
    [`if (a &&\n    b) {\n  f(\`\n\${c}\`);\n}\nif (d) {\n  g();\nh();`, 'before line 8'],
    ['switch (a) {\ncase 1:\n  f();\ncase 2:\n}\nif (b) {\ng();', 'the { on line 6'],
  ])('is found in %j', (code, place) => {
    const read = withoutTypes(code);
    const { message = '', line } = 'message' in read ? read : {};
    expect(`${message} (line ${line})`).toContain(place);
  });

  test('does not hide an earlier error', () => {
    expect(withoutTypes('let = = 1;\nfunction f() {\n  g();')).toMatchObject({ line: 1 });
  });
});

test.each([
  ['Buffer is not defined', 'TextEncoder'],
  ["Can't find variable: require", 'must declare everything'],
  ['process is not defined', 'console.log'],
])('a missing global comes with an alternative: %s', (message, advice) => {
  expect(thrownText(new ReferenceError(message))).toContain(advice);
});
