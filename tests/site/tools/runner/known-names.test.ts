// Tests the editor's completions and the documentation that it shows at the cursor.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FILE_NAMES } from '../../../../src/tools/runner/file-names.ts';
import { type KnownName, nameAt, namesAfter } from '../../../../src/tools/runner/known-names.ts';

const PUT = { name: 'put', signature: 'put(key: string): void', message: 'Yours.' };
const NAMES: readonly KnownName[] = [...FILE_NAMES, PUT];

/** Of which type the names are that may stand at the end of the code. */
function offered(code: string): string | undefined {
  const found = namesAfter(NAMES, code, code);
  return found && [...new Set(found.map(({ of }) => of ?? 'none'))].join();
}

test.each([
  ['files.', 'Files'],
  ['this.#files.cr', 'Files'],
  ['files.open(name).', 'File'],
  ['const log = files.create("log");\nlog.app', 'File'],
  ['let log = files.exists(name) ? files.open(name) : files.create(name);\nlog.', 'File'],
  ['function read(log: File) {\n  log?.', 'File'],
  ['const keys = new Map();\nkeys.', undefined],
  ['const names = files.list();\nnames.', undefined],
  ['pu', 'none'],
  ['', 'none'],
])('%s is followed by names of: %s', (code, of) => {
  expect(offered(code)).toBe(of);
});

test('the name at the cursor is found from either end, and from inside its call', () => {
  const code = 'log = files.open(name); log.append(bytes)';
  expect(nameAt(NAMES, code, code.indexOf('open'))?.of).toBe('Files');
  expect(nameAt(NAMES, code, code.indexOf('append') + 6)?.name).toBe('append');
  expect(nameAt(NAMES, code, code.indexOf('bytes'))?.name, 'in its call').toBe('append');
  expect(nameAt(NAMES, code, code.length)).toBeUndefined();
});

test('every suggested member exists in the engine', () => {
  const source = readFileSync('engine/env/files.ts', 'utf8');
  for (const { of, name } of FILE_NAMES) {
    const type = source.slice(source.indexOf(`export interface ${of} {`));
    expect(type.slice(0, type.indexOf('\n}')), `${of}.${name}`).toMatch(
      new RegExp(`^  (?:readonly )?${name}[(:]`, 'm'),
    );
  }
});
