// Tests parsing files with a layout that the reader wrote. Any layout must produce a result or an
// error, and terminate.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Span } from '../../../engine/base/layout.ts';
import { MemoryFiles } from '../../../engine/index.ts';
import { leavesOf } from '../../../src/kit/draw/hex-grid.ts';
import type { Program } from '../../../src/tools/runner/harness.ts';
import { programOf } from '../../../src/tools/runner/program-in-node.ts';
import { solutionOf } from '../../../src/workshop/solutions.ts';
import { LAYOUT } from '../../../src/workshop/work/layout-of-solution.ts';
import { describeBy, type Layout, readLayout } from '../../../src/workshop/work/layout-text.ts';

const layoutOf = (text: string): Layout => {
  const read = readLayout(text);
  if (!('layout' in read)) throw new Error(read.message);
  return read.layout;
};

const leaves = (span: Span) => leavesOf([span]).map((leaf) => leaf.span);

/** Checks that every byte belongs to exactly one field. */
function expectTiled(span: Span, sizeBytes: number): void {
  let at = 0;
  for (const { offset, size } of leaves(span)) {
    expect(offset).toBe(at);
    at += size;
  }
  expect(at).toBe(sizeBytes);
}

test('the files of the last solution are parsed to the last byte', async () => {
  const files = new MemoryFiles();
  const program = (await programOf(solutionOf(12), 'open')) as Program;
  // biome-ignore lint/suspicious/noExplicitAny: a reader's store
  const store = program.restart()(files) as any;
  for (const name of ['ada', 'bo', 'cy']) store.put(name, `${name.length} crabs`);
  store.delete('bo');
  store.flush();
  store.put('di', '1');
  const layout = layoutOf(LAYOUT);
  expect(files.list().length).toBeGreaterThan(2);
  for (const name of files.list()) {
    const file = files.open(name);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    const whole = describeBy(layout, name, bytes);
    expectTiled(whole, bytes.length);
    const kinds = leaves(whole).map(({ kind }) => kind);
    expect(kinds, name).not.toContain('corrupt');
    if (name.endsWith('.table')) expect(JSON.stringify(whole)).toContain('"3 crabs"');
  }
});

describe('a layout error is reported with its line', () => {
  test.each([
    ['.log frame*', 1, 'The structure frame is not defined.'],
    ['.log a:4\nframe what?', 2, '“what?” is not a valid field.'],
    ['\n# files\n.log', 3, '.log has no fields.'],
  ])('%j', (text, line, message) => {
    expect(readLayout(text)).toEqual({ line, message: expect.stringContaining(message) });
  });
});

test('any bytes under any layout are tiled', async () => {
  const field = fc.constantFrom(
    'n:1',
    'n:4',
    'm:2le',
    'm:8',
    'key:text*n',
    'x:bytes*m',
    'b*',
    'a*n',
    'b*3',
  );
  const line = (name: string) =>
    fc.array(field, { minLength: 1 }).map((words) => `${name} ${words.join(' ')}`);
  await fc.assert(
    fc.property(
      line('*'),
      line('a'),
      line('b'),
      fc.uint8Array({ maxLength: 60 }),
      (...[top, a, b, bytes]) => {
        const whole = describeBy(layoutOf([top, a, b].join('\n')), 'file', bytes);
        expectTiled(whole, bytes.length);
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});
