// Tests running, stopping and judging the reader's code in a real browser worker.

import { expect, test } from 'vitest';
import { SOLUTION } from '../../../../src/chapters/contribute/encode-varint/answers.ts';
import { SOLUTION as REPLAY_SOLUTION } from '../../../../src/chapters/durability/recovery/exercises/answers.ts';
import { codeVerdict } from '../../../../src/tools/runner/code-verdict.ts';
import { runCode } from '../../../../src/tools/runner/run-code.ts';

const start = () =>
  new Worker(
    new URL('../../../../src/chapters/contribute/encode-varint/worker.ts', import.meta.url),
    {
      type: 'module',
    },
  );

const startReplay = () =>
  new Worker(
    new URL('../../../../src/chapters/durability/recovery/exercises/worker.ts', import.meta.url),
    {
      type: 'module',
    },
  );

test('a right answer passes every case', async () => {
  const report = await runCode(start, SOLUTION);
  expect(report.cases.filter(({ passed }) => !passed)).toEqual([]);
  expect(codeVerdict(report)).toEqual({ verdict: 'right', message: 'All 5 cases pass.' });
});

test('power cuts and recoveries of the engine run in a worker too', async () => {
  const report = await runCode(startReplay, REPLAY_SOLUTION);
  expect(codeVerdict(report)).toEqual({ verdict: 'right', message: 'All 7 cases pass.' });
});

test('an exported function is accepted', async () => {
  const { kind, cases } = await runCode(start, `export ${SOLUTION}`);
  expect(kind).toBe('ended');
  expect(cases).toHaveLength(5);
});

test('an anonymous exported function is accepted', async () => {
  const code = `export default ${SOLUTION.replace('encodeVarint', '')}`;
  expect(codeVerdict(await runCode(start, code)).verdict).toBe('right');
});

test('a default-exported function is still available by name', async () => {
  expect(codeVerdict(await runCode(start, `export default ${SOLUTION}`)).verdict).toBe('right');
});

test('TypeScript runs with its types stripped, and exceptions report their line', async () => {
  const typed = SOLUTION.replace('(value)', '(value: number): number[]').replace(
    'bytes = []',
    'bytes: number[] = []',
  );
  expect(codeVerdict(await runCode(start, typed)).verdict).toBe('right');
  const code = `interface Box {\n  bytes: number[];\n}\nconst encodeVarint = (value: number): Box => {\n  throw new Error('no');\n};`;
  const { cases } = await runCode(start, code);
  expect(cases[0]).toMatchObject({ message: 'Error: no', line: 5 });
});

test('a browser without Promise.withResolvers runs code too', async () => {
  const newer = Promise as { withResolvers?: unknown };
  const { withResolvers } = newer;
  delete newer.withResolvers;
  try {
    expect((await runCode(start, SOLUTION)).kind).toBe('ended');
    expect((await runCode(start, 'function (')).line).toBe(1);
  } finally {
    newer.withResolvers = withResolvers;
  }
});

test('each recovery reloads the code, so a power cut loses variables', async () => {
  const code = `let last = 0;\n${REPLAY_SOLUTION.replace('(state.appliedOffset ?? 0)', 'last').replace('state.appliedOffset', 'last')}`;
  const { cases } = await runCode(startReplay, code);
  expect(cases.map(({ passed }) => passed)).toEqual([true, ...Array(6).fill(false)]);
});

/** Takes its time without a loop that could be counted. */
const SLOW = 'Array.from({ length: 1e9 }, () => 0)';

test('slow code is stopped, and the page stays responsive', async () => {
  let beats = 0;
  const heart = setInterval(() => beats++, 20);
  const begun: string[] = [];
  const report = await runCode(start, `function encodeVarint() { return ${SLOW}; }`, {
    limitMs: 500,
    onbegin: (title) => begun.push(title),
  });
  clearInterval(heart);
  expect(report).toMatchObject({ kind: 'stopped', message: '0 to 127 take one byte', cases: [] });
  expect(codeVerdict(report).message).toContain('timed out after 0.5 seconds');
  expect(begun).toEqual(['0 to 127 take one byte']);
  expect(codeVerdict(report).verdict).toBe('wrong');
  expect(beats).toBeGreaterThan(10);
});

test('stopping a run keeps its partial results', async () => {
  const stopper = new AbortController();
  const endless = `/^(a+)+$/.test('${'a'.repeat(50)}b')`; // allocates no memory while it runs
  const code = `function encodeVarint(n) { return n < 128 ? [n] : ${endless}; }`;
  const report = await runCode(start, code, {
    limitMs: 60_000,
    signal: stopper.signal,
    oncase: () => setTimeout(() => stopper.abort()),
  });
  expect(report).toMatchObject({ kind: 'cancelled', cases: [{ passed: true }] });
  const { verdict, message } = codeVerdict(report);
  expect(verdict).toBe('open');
  expect(message).toMatch(/^You stopped the run in the case “.+”\.$/);
});

test('an infinite loop is stopped and reported with its line, and the other cases still run', async () => {
  const code = 'function encodeVarint(value) {\n  while (value !== 0.5) value += 1;\n}';
  const { kind, cases } = await runCode(start, code, { limitMs: 10_000 });
  expect(kind).toBe('ended');
  expect(cases).toHaveLength(5);
  for (const [index, result] of cases.entries()) {
    const rounds = index === 0 ? '5,000,000' : '500,000';
    const message = `The loop on line 2 is still running after ${rounds} iterations.`;
    expect(result).toMatchObject({ message, line: 2 });
  }
});

test('an infinite loop at the top level is also stopped', async () => {
  expect(await runCode(start, '\nfor (;;);')).toMatchObject({ kind: 'broken', line: 2 });
});

test('infinite recursion is reported with the function or the call', async () => {
  const { cases } = await runCode(
    start,
    'function encodeVarint(value) {\n  return encodeVarint(value);\n}',
  );
  expect(cases[0]).toMatchObject({
    message: 'The call stack overflowed. Check for infinite recursion.',
  });
  expect([1, 2]).toContain(cases[0]?.line);
});

test('an exception is shown with its line, and the other cases still run', async () => {
  const code =
    'function encodeVarint(value) {\n\n  if (value > 127) throw new Error("big");\n  return [value];\n}';
  const { kind, cases } = await runCode(start, code);
  expect(kind).toBe('ended');
  expect(cases.map(({ passed }) => passed)).toEqual([true, false, false, false, false]);
  expect(cases[1]).toMatchObject({ message: 'Error: big', line: 3 });
});

test('an exception before the first case reports its location', async () => {
  const report = await runCode(start, '\nundefinedName();\n');
  expect(report).toMatchObject({ kind: 'broken', line: 2, cases: [] });
  expect(report.message).toContain('undefinedName');
});

test('a syntax error reports its line', async () => {
  const report = await runCode(start, 'function encodeVarint(value) {\n  return [value;\n}\n');
  expect(report).toMatchObject({ kind: 'broken', line: 2 });
  expect(report.message).toMatch(/^SyntaxError: /);
});

test('a missing function is named', async () => {
  const report = await runCode(start, 'function encode() {}');
  expect(report.message).toBe('Your code declares no function encodeVarint.');
});

test('a worker that cannot start is not reported as the reader’s failure', async () => {
  const report = await runCode(
    () => new Worker('/no-such-worker.js', { type: 'module' }),
    SOLUTION,
  );
  expect(report.kind).toBe('failed');
  expect(codeVerdict(report).verdict).toBe('open');
});
