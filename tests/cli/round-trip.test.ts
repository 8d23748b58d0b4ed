// Export followed by import is the identity, in every format.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fixturePath, releasesWith } from '../compatibility/fixtures.ts';
import { oneIn, sampleSize } from '../support/tiers.ts';
import { scratch } from './ferrisdb.ts';
import { cli, contentsOf, databaseWith, type Entries, entriesOf } from './in-process.ts';

const RUNS = { seed: 27, numRuns: sampleSize(5, 50, 'CLI_RUNS') };
const TEXT_FORMATS = ['jsonl', 'json', 'csv', 'tsv'];

const awkward = fc.constantFrom(...',;|\t\r\n"\'\\ =+-@＝＋－＠\ufeff\u00a0\u0301\0{[a1', '\r\n');
const text = fc.oneof(
  fc.string({ unit: awkward, maxLength: 5 }),
  fc.string({ unit: 'binary', maxLength: 5 }),
  fc.constantFrom('', 'key', 'value', '2023', '__proto__', '{"hex":"00"}'),
);
const cleanText = text.map((cell) => cell.trim().normalize('NFC'));
const jsonValue = fc.oneof(
  text.map((value) => JSON.stringify(value)),
  fc.json({ maxDepth: 1 }),
  fc.constantFrom('12345678901234567891', '1e400', '-0', '1.50', ' [\n1]'),
);

/** Generates entries whose values are JSON objects that start with their key. */
function tables(name: fc.Arbitrary<string>, field: fc.Arbitrary<string>): fc.Arbitrary<Entries> {
  const header = fc.uniqueArray(name, { minLength: 1, maxLength: 4 });
  const rows = fc.array(fc.tuple(name, field, field, field), { minLength: 1, maxLength: 4 });
  return fc.tuple(header, rows).map(([columns, cells]) =>
    cells.map(([key, ...rest]) => {
      const values = [JSON.stringify(key), ...rest];
      const fields = columns.map((column, index) => `${JSON.stringify(column)}:${values[index]}`);
      return [key, `{${fields.join(',')}}`];
    }),
  );
}

interface RoundTrip {
  readonly before: Map<string, string>;
  readonly after: Map<string, string>;
  readonly isWarned: boolean;
}

async function roundTrip(entries: Entries, format: string, ...flags: string[]): Promise<RoundTrip> {
  const source = await databaseWith(entries);
  const file = `${source}.${format}`;
  const copy = `${source}-copy`;
  const { status, stderr } = await cli([source, 'export', file, ...flags]);
  expect(status, stderr).toBe(0);
  const isImported = (await cli([copy, 'import', file])).status === 0;
  return {
    before: toHex(entries),
    after: toHex(isImported ? await entriesOf(copy) : []),
    isWarned: stderr.includes('--layout entries'),
  };
}

function toHex(entries: Entries): Map<string, string> {
  const hex = (data: string | Uint8Array): string => Buffer.from(data).toString('hex');
  return new Map(entries.map(([key, value]) => [hex(key), hex(value)]));
}

const REGRESSIONS: Entries[] = [
  [['theme', '{"key":"theme","value":"dark"}']],
  [
    ['a\r\nb', 'x\ry'],
    ['＋81 3', '＠home'],
    ['=1+1', '@SUM(A1)'],
    ['-5', "'=x"],
    ['  padded ', '+49'],
    ['', ''],
    [' ', '\n'],
    ['\u00a0', ''],
  ],
  [
    [' =1', " '=1"],
    ["' =1", '\u00a0\t@a '],
    [' -5', " '-5"],
    ["\t'=1", " '\t"],
  ],
  [['zeros', '\0'.repeat(60)]],
  [[' a', '{"id":" a"}']],
  [['e\u0301', '{"id":"e\u0301"}']],
  [['undefined', '{}']],
  [['a;b', '{"x;y":"a;b"}']],
  [['a,b', '{"x,y":"a,b"}']],
  [
    ['a', '{"user":"a"}'],
    ['b', '{"order":"b"}'],
  ],
];

describe.each([...TEXT_FORMATS, 'ferrisdb'])('%s', (format) => {
  async function expectIdentity(entries: Entries): Promise<void> {
    const { before, after, isWarned } = await roundTrip(entries, format);
    expect(after).toEqual(before);
    expect(isWarned).toBe(false);
  }

  test('known awkward entries are unchanged', { tags: 'extended' }, async () => {
    for (const entries of REGRESSIONS) await expectIdentity(entries);
  });

  test('arbitrary entries are unchanged', { tags: 'extended' }, async () => {
    const data = format.endsWith('sv') ? text : fc.oneof(text, fc.uint8Array());
    const entries = fc.array(fc.tuple(data, data), { minLength: 1, maxLength: 40, size: 'max' });
    await fc.assert(fc.property(entries, expectIdentity), RUNS);
  });

  test('imported tables are unchanged', { tags: 'extended' }, async () => {
    const cells = cleanText.map((cell) => JSON.stringify(cell));
    const entries = tables(cleanText.filter(Boolean), cells);
    await fc.assert(fc.property(entries, expectIdentity), RUNS);
  });

  test('other rows are unchanged, or export names the layout that preserves them', {
    tags: 'extended',
  }, async () => {
    const property = fc.property(tables(text, jsonValue), async (entries) => {
      let result = await roundTrip(entries, format);
      if (result.isWarned) result = await roundTrip(entries, format, '--layout', 'entries');
      expect(result.after).toEqual(result.before);
    });
    await fc.assert(property, RUNS);
  });
});

// A release exported each file. The matching .scan file is its `scan --json` after it imported
// that file again.
describe.each(oneIn(4, releasesWith('text')))('exports of release %s', (release) => {
  const files = ['entries', 'rows', 'typed'].flatMap((name) =>
    TEXT_FORMATS.map((format) => `${name}.${format}`),
  );
  test.each(files)('%s imports with the same result', async (name) => {
    const file = fixturePath(release, `text/${name}`);
    const data = scratch();
    expect((await cli([data, 'import', file])).status).toBe(0);
    let expected = readFileSync(`${file}.scan`, 'utf8');
    // Releases before 0.8.0 trimmed a quoted cell.
    if (readFileSync(file, 'utf8').includes('" e\u0301"') && name.endsWith('sv'))
      expected = expected.replace('é', ' é');
    expect(await contentsOf(data)).toBe(expected);
  });
});
