// Compares a test's output with a recorded file. `npm run record` runs the tests that import this
// module with UPDATE_GOLDEN=1, which rewrites the files. Review every difference before committing.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';

/** Expects the file, whose path is relative to the project's root, to contain `text`. */
export function expectRecorded(path: string, text: string): void {
  const file = join(import.meta.dirname, '../..', path);
  const recorded = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  if (process.env['UPDATE_GOLDEN'] === '1' && text !== recorded) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  } else {
    expect(text, `${path} differs; if the change is intended, use npm run record`).toBe(recorded);
  }
}

/** Expects `tests/fixtures/golden/<name>` to contain the text, or the object as JSON. */
export function expectGolden(name: string, value: string | object): void {
  const text = typeof value === 'string' ? value : `${JSON.stringify(value, null, 2)}\n`;
  expectRecorded(`tests/fixtures/golden/${name}`, text);
}
