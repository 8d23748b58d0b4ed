// Tests the probes, the recording and the guard on small modules.

import { afterEach, expect, test } from 'vitest';
import {
  type CompiledBreakpoint,
  checksum,
  labeled,
  server,
} from '../../../../src/kit/play/breakpoint.ts';
import { instrument, instrumentEdit } from '../../../../src/tools/code/instrument.ts';
import { guard, link } from '../../../../src/tools/code/probes.ts';
import type { Call, CallRequest } from '../../../../src/tools/code/protocol.ts';
import { Recording } from '../../../../src/tools/code/recording.ts';
import { watch } from '../../../../src/tools/code/watch.ts';

const path = 'engine/example.ts';

// biome-ignore lint/suspicious/noExplicitAny: the modules are text
type Module = Record<string, any>;

const evaluate = (factory: string): Module =>
  link(path, new Function(`'use strict'; return ${factory}`)(), []);

afterEach(() => {
  watch.recording = undefined;
  guard.reset();
});

const BREAKPOINT = { path, symbol: 'f', id: 0, values: [] };

/** Records `use`, which emits events by calling `emit`. */
function record(
  source: string,
  given: Partial<CompiledBreakpoint>,
  use: (module: Module, emit: () => void, recording: Recording) => void,
  request: Partial<CallRequest> = {},
) {
  const breakpoint = { ...BREAKPOINT, ...given };
  const module = evaluate(instrument(path, source, [breakpoint], '').factory);
  const requests = [{ breakpoint, first: 0, last: 100, end: 100, ...request }];
  const recording = new Recording(requests, (node) => 'ABC'.charAt(node - 1));
  watch.recording = recording;
  use(module, () => recording.cursor++, recording);
  return recording.calls[0];
}

const valuesOf = (call: Call | undefined) => call?.values.map(({ text }) => text);

const BRANCHES = `export function f(n: number): string {
  if (n < 2) return 'old';
  const twice = 2 * n
  if (twice > 9) {
    return 'big';
  }
  return 'new';
}`;
const N = [labeled('n')];

test('without a line, the last statement decides, and a variable that was not reached is omitted', () => {
  const values = [labeled('twice'), labeled('return')];
  const call = record(BRANCHES, { values }, ({ f }) => f(3));
  expect(call).toMatchObject({ lines: [1, 2, 3, 6], decidingLines: [6], outcomes: { 1: false } });
  expect(valuesOf(call)).toEqual(['6', "'new'"]);
  expect(valuesOf(record(BRANCHES, { values }, ({ f }) => f(1)))).toEqual(["'old'"]);
});

test.each([
  [{}, {}, '4'],
  [{ isNext: true }, { first: 1 }, '1'],
  [{ line: "return 'old'" }, {}, '1'],
  [{ when: 'n === +$event.type' }, { event: { type: '3' } }, '3'],
  [{}, { last: 2 }, '7'],
  [{}, { node: 7 }, '7'],
  [{}, { values: { n: '7' } }, '7'],
  [{}, { action: 1 }, '1'],
  [{ line: "'big'" }, { last: 1 }, undefined],
])('the breakpoint %j and the request %j select the call with %s', (breakpoint, request, n) => {
  const use: Parameters<typeof record>[2] = ({ f }, emit, recording) => {
    for (const [action, value] of [3, 1, 7, 4].entries()) {
      recording.beginAction(action);
      recording.node = value;
      f(value);
      emit();
    }
  };
  expect(valuesOf(record(BRANCHES, { ...breakpoint, values: N }, use, request))?.[0]).toBe(n);
});

test.each(['return', 'absent', 'n: number'])('the line "%s" fails the build', (line) => {
  expect(() => record(BRANCHES, { line }, () => {})).toThrow('must occur exactly once');
});

test.each([
  [server('a'), [1, 3], '[A, C]'],
  [checksum('a'), 85981902, '051fface'],
  [labeled('a'), new TextEncoder().encode('Zoë'), "'Zoë'"],
  [labeled('a'), Uint8Array.of(0, 255), '0x00ff'],
])('%j shows %j as %s', (value, given, text) => {
  const call = record('function f(a) { return; }', { values: [value] }, ({ f }) => f(given));
  expect(valuesOf(call)).toEqual([text]);
});

test('a value may call the function that it watches', () => {
  const call = record(BRANCHES, { values: [labeled('f(9)')] }, ({ f }) => f(1));
  expect([call?.lines, valuesOf(call)]).toEqual([[1], ["'big'"]]);
});

test('a step does not mark the lines of a later step', () => {
  const source = `function f(emit) {
    emit(1);
    emit(2);
    return;
  }`;
  const linesAt = (end: number) =>
    record(source, { line: `emit(${end})` }, ({ f }, emit) => f(emit), { end })?.lines;
  expect([linesAt(1), linesAt(2)]).toEqual([[1], [1, 2, 3]]);
});

test('a loop shows only the round with the hit', () => {
  const source = `function* f(items) {
    for (const n of items) {
      if (n < 0) continue;
      yield n;
    }
  }`;
  const call = record(source, { line: 'continue', values: N }, ({ f }) => [...f([1, -1, 2])]);
  expect([call?.lines, call?.outcomes, valuesOf(call)]).toEqual([[1, 2], { 2: true }, ['-1']]);
});

test.each(['for (const n of items) {', 'items.forEach((n) => {'])(
  'after %s, every round is marked, and a condition that varied has no outcome',
  (opening) => {
    const source = `function f(items) {
    ${opening}
      if (n < 0)
        items.at(n);
    }${opening.startsWith('for') ? '' : ');'}
    return;
  }`;
    const call = record(source, {}, ({ f }) => f([-1, 2]));
    expect([call?.lines, call?.outcomes]).toEqual([[1, 2, 3, 5], {}]);
  },
);

test('a closure belongs to its function, even after that has returned', () => {
  const source = `function f() {
    return (n) => {
      n++;
    };
  }`;
  expect(record(source, { line: 'n++' }, ({ f }) => f()(1))?.lines).toEqual([2]);
});

const METHOD = '  #twice(n: number): number {\n    return 2 * n;\n  }';
const FILE = `export class A {\n  get(n: number) {\n    return this.#twice(n);\n  }\n${METHOD}\n}\n`;

function edit(body: string, name = '#twice') {
  const original = { path, symbol: 'A.#twice', text: METHOD, firstLine: 5, breakpoint: BREAKPOINT };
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
