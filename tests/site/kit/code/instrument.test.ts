// Tests the probes, the recording and the guard on small modules.

import { afterEach, expect, test } from 'vitest';
import { callsIn } from '../../../../src/kit/code/calls.ts';
import { instrument, instrumentEdit } from '../../../../src/kit/code/instrument.ts';
import { guard, link } from '../../../../src/kit/code/probes.ts';
import type { Call } from '../../../../src/kit/code/protocol.ts';
import { Recording } from '../../../../src/kit/code/recording.ts';
import { watch } from '../../../../src/kit/code/watch.ts';

const path = 'engine/example.ts';

// biome-ignore lint/suspicious/noExplicitAny: the modules are text
type Module = Record<string, any>;

const evaluate = (factory: string): Module =>
  link(path, new Function(`'use strict'; return ${factory}`)(), []);

afterEach(() => {
  watch.recording = undefined;
  guard.reset();
});

/** Records `use`, which emits events by calling `emit`, from the `first` event on. */
function record(source: string, use: (module: Module, emit: () => void) => void, first = 0) {
  const module = evaluate(instrument(path, source, '').factory);
  const recording = new Recording(first, 100, { path, symbol: 'f' });
  watch.recording = recording;
  use(module, () => recording.position.cursor++);
  return (from = first, end = Math.max(recording.position.cursor, 1)) =>
    callsIn(recording, from, end);
}

const valuesOf = (call: Call | undefined) =>
  call?.observations.map(({ line, expression, value }) => `${line}: ${expression} ${value}`);

test('a call has the lines that ran and the values that its conditions evaluated', () => {
  const source = `export function f(a: { term: number }, key: Uint8Array): string {
    if (a.term < 2) return 'old';
    if (a.term === 9 && key.length > 0) {
      return 'nine';
    }
    return key !== undefined ? 'new' : 'none';
  }`;
  const [call] = record(source, ({ f }) => f({ term: 3 }, new TextEncoder().encode('crab')))();
  expect(call?.lines).toEqual([1, 2, 5]);
  expect(valuesOf(call)).toEqual([
    '1: a.term 3',
    '1: if false',
    "5: key 'crab'",
    "5: return 'new'",
  ]);
});

test('recording evaluates nothing twice and calls no getter', () => {
  let reads = 0;
  const counted = {
    get next() {
      return ++reads;
    },
  };
  const [call] = record('function f(a) { if (a && a.next > 0) return; }', ({ f }) => f(counted))();
  expect(reads).toBe(1);
  expect(valuesOf(call)).toEqual(['0: a {…}', '0: a.next 1', '0: if true', '0: return ']);
});

test('the rarest path of the preferred function is first, and a reporter is left out', () => {
  const source = `function f(n) { return g(n) ? 1 : 0; }
    function g(n) { traceIt(n); return n > 5; }
    function traceIt(n) { if (n > 0) return; }`;
  const calls = record(source, ({ f }) => [1, 9, 2, 3].map(f))();
  expect(calls.map(({ symbol }) => symbol)).toEqual(['f', 'f', 'g']);
  expect(valuesOf(calls[0])).toContain('0: return 1');
});

test.each([0, 1])('a step shows its part of a longer call, if recording starts at %i', (first) => {
  const source = `function f(emit) {
    [1, 2].forEach(() => emit());
    emit();
    return 1;
  }`;
  const calls = record(source, ({ f }, emit) => f(emit), first);
  expect(calls(1, 2)[0]?.lines).toEqual([1]);
  expect(calls(2, 3)[0]?.lines).toEqual([2, 3]);
});

test('a generator appears only in the steps in which it ran, with its last round', () => {
  const source = `function* f(items) {
    for (const item of items) {
      if (item < 0) continue;
      yield item;
    }
  }`;
  const calls = record(source, ({ f }, emit) => {
    for (const _ of f([1, -1, 2])) [emit(), emit()];
  });
  expect(calls(1, 2)).toEqual([]);
  expect(valuesOf(calls(2, 3)[0])).toEqual(['2: item 2', '2: if false']);
});

test('a closure belongs to its function, even after that has returned', () => {
  const source = `function f() {
    return (n) => {
      if (n > 0) n++;
    };
  }`;
  const calls = record(source, ({ f }, emit) => {
    const later = f();
    [emit(), later(1), emit()];
  });
  expect(calls(0, 1)[0]?.lines).toEqual([1]);
  expect(calls(1, 2)[0]).toMatchObject({ symbol: 'f', lines: [2] });
});

const METHOD = '  #twice(n: number): number {\n    return 2 * n;\n  }';
const FILE = `export class A {\n  get(n: number) {\n    return this.#twice(n);\n  }\n${METHOD}\n}\n`;

function edit(body: string, name = '#twice') {
  const original = { path, symbol: 'A.#twice', text: METHOD, firstLine: 5 };
  return instrumentEdit(FILE, original, `${name}(n) {\nlet m = n;\n${body}\n}`);
}

test('an edit replaces a private method, and may catch its own exceptions', () => {
  const body = 'try { [1].forEach(() => { throw 1; }); } catch {} return 3 * m;';
  expect(new (evaluate(edit(body) as string)['A'])().get(2)).toBe(6);
  expect(guard.fault).toBeUndefined();
});

test.each([
  ['return missing;', 'exception', /ReferenceError: missing/],
  ['throw "no";', 'exception', /threw no/],
  ['return this.#twice(n);', 'exception', /recursion does not end/],
  ['while (m > 0) m++;', 'endless loop', /does not end/],
])('the guard reports the line of %s', (body, kind, message) => {
  expect(() => new (evaluate(edit(body) as string)['A'])().get(2)).toThrow();
  expect(guard.fault).toEqual({ kind, message: expect.stringMatching(message), line: 2 });
});

test('a syntax error has its line, and a renamed function is reported as such', () => {
  expect(edit('return 2 *;')).toMatchObject({ kind: 'syntax', line: 2 });
  expect(edit('', '#thrice')).toEqual({
    kind: 'syntax',
    message: 'The engine calls #twice, so the edit must declare it.',
  });
});
