// Tests the globals that the reader's code sees, and the output and progress of test cases.

import { describe, expect, test } from 'vitest';
import { codeVerdict } from '../../../../src/tools/runner/code-verdict.ts';
import { consoleText } from '../../../../src/tools/runner/console-text.ts';
import type { Case, CodeMessage, Program } from '../../../../src/tools/runner/harness.ts';
import { judgeCode } from '../../../../src/tools/runner/judge-code.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';

const load = async (body: string, rest = '') =>
  (await programOf(`export function start(a) {\n${body} }\n${rest}`, 'start')) as Program;

async function messagesOf(body: string, ...runs: Case['run'][]): Promise<CodeMessage[]> {
  const messages: CodeMessage[] = [];
  const harness = { functionName: 'start', cases: runs.map((run) => ({ title: '', run })) };
  await judgeCode(
    harness,
    () => load(body),
    (message) => messages.push(message),
  );
  return messages;
}

const resultsIn = (messages: CodeMessage[]) =>
  messages.flatMap((message) => (message.kind === 'case' ? message.result : []));

test('a second export starts with fresh variables, and is required only on use', async () => {
  const program = await load('return ++n;', 'let n = 0; export const client = () => n += 10;');
  expect([program.restart()(), program.restart('client')()]).toEqual([1, 10]);
  expect(() => program.restart('fetch')).toThrow('Your code declares no function fetch.');
});

test('the ambient supplies randomness and every clock', async () => {
  const program = await load(`return [Math.random(), globalThis.Math.random(), Math.max(1, 2),
    crypto.getRandomValues(new Uint8Array(1))[0], Date.now(), +new Date(), performance.now()];`);
  program.ambient = { random: () => 0.5, nowMs: () => 42 };
  expect(program.restart()()).toEqual([0.5, 0.5, 2, 128, 42, 42, 42]);
});

test('every case gets the same random sequence', async () => {
  const run: Case['run'] = (start) => `${start()} ${start()}`;
  const messages = await messagesOf('return Math.random() + crypto.randomUUID();', run, run);
  const [first, second] = resultsIn(messages).map(({ message }) => message?.split(' '));
  expect(first).toEqual(second);
  expect(first?.[0]).not.toBe(first?.[1]);
});

test.each([
  ['setTimeout(a, 1);', 'node.timer'],
  ['self.setInterval(a, 1);', 'node.timer'],
  ['try { queueMicrotask(a); } catch {}', 'node.timer'],
  ['(async () => { await a; })().catch(a);', 'onMessage or onTimer'],
])('a simulation rejects %s', async (body, advice) => {
  const program = await load(body);
  program.ambient = { nowMs: () => 0 };
  expect(() => program.restart()(() => {})).toThrow(
    expect.objectContaining({ message: expect.stringContaining(advice), line: 2 }),
  );
});

test('starts do not share properties of the global object', async () => {
  const program = await load('globalThis.n ??= 0; self.n++; return self.structuredClone(window.n)');
  const first = program.restart();
  expect([first(), first(), program.restart()()]).toEqual([1, 2, 1]);
  expect('n' in globalThis).toBe(false);
});

describe('console output', () => {
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;

  test.each([
    [['put', { 'a b': '5', c: [1n, null] }], 'put { "a b": "5", c: [1n, null] }'],
    [[new Map([['a', new Set([1])]])], 'Map(1) { "a" => Set(1) { 1 } }'],
    [[Uint8Array.of(104, 105), Uint8Array.of(0)], 'Uint8Array(2) <68 69> "hi" Uint8Array(1) <00>'],
    [[new (class Store {})(), new RangeError('no')], 'Store {} RangeError: no'],
    [['%s has %d%', 'ada', 5, 6], 'ada has 5% 6'],
    [[{ size: 1, sync() {} }, { sync() {} }], '{ size: 1 } { sync: [Function sync] }'],
    [[cycle], '{ self: [Circular] }'],
    [[Array(40).fill(0)], `[${'0, '.repeat(32)}… 8 more]`],
  ])('is readable: %#', (given, text) => {
    expect(consoleText(given)).toBe(text);
  });

  test('is not formatted without a listener', async () => {
    const program = await load('let n = 0; console.log({ get a() { return n++; } }); return n;');
    expect(program.restart()()).toBe(0);
    program.ambient = { log: () => {} };
    expect(program.restart()()).toBe(1);
  });

  test('is attached to the result of a case that has no replay', async () => {
    const messages = await messagesOf(
      'for (let n = 0; n < a; n++) console.warn(n);',
      (start) => void start(2),
      (start) => void start(1000),
      (start) => ({ message: `${start(2)}`, replay: 'moves' }),
    );
    const [few, many, replayed] = resultsIn(messages);
    expect(few?.output).toEqual(['0', '1']);
    expect(many?.output?.slice(19)).toEqual(['19', '… (further output is omitted)']);
    expect(replayed).toEqual({ title: '', passed: false, message: 'undefined', replay: 'moves' });
  });
});

test('progress covers the whole run, never decreases, and is throttled', async () => {
  const run: Case['run'] = (_start, _program, onprogress) => {
    for (let n = 0; n < 10_000; n++) onprogress?.(n % 2 === 0 ? n / 10_000 : 0);
    return undefined;
  };
  const messages = await messagesOf('', run, run);
  const fractions = messages.flatMap((one) => (one.kind === 'progress' ? one.fraction : []));
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  expect(fractions.length).toBeGreaterThan(100);
  expect(fractions.length).toBeLessThan(210);
  expect(fractions.at(-1)).toBe(1);
});

test('a harness can stop at its first failure, and the verdict counts the skipped cases', async () => {
  const cases = [undefined, 'wrong', 'wrong'].map((outcome) => ({ title: '', run: () => outcome }));
  const messages: CodeMessage[] = [];
  const harness = { functionName: 'start', cases, stopsAtFailure: true };
  await judgeCode(
    harness,
    () => load(''),
    (message) => messages.push(message),
  );
  expect(messages.at(-1)).toEqual({ kind: 'end', skippedCount: 1 });
  expect(codeVerdict({ kind: 'ended', cases: resultsIn(messages), skippedCount: 1 }).message).toBe(
    'Case 2 of 3 fails, so the run ended there.',
  );
});
