// Tests the downloadable project by unpacking the zip, running its commands and importing it again.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FaultyFiles } from '../../../engine/index.ts';
import type { Files } from '../../../src/workshop/project/files/ferrisdb.d.ts';
import { codeIn } from '../../../src/workshop/project/load.ts';
import { zipOf } from '../../../src/workshop/project/project.ts';

const CODE = readFileSync('src/workshop/solutions/03-checksums.ts', 'utf8');
const zip = zipOf(CODE, 3);
const zipFile = new File([zip], 'my-store-step-3.zip');

describe('in Node', () => {
  const folder = mkdtempSync(join(tmpdir(), 'my-store-'));
  const node = (...args: string[]) => {
    const { stdout, stderr, status } = spawnSync(process.execPath, args, {
      cwd: folder,
      encoding: 'utf8',
    });
    return { stdout, stderr, status };
  };

  beforeAll(() => {
    for (const [name, bytes] of Object.entries(unzipSync(zip)))
      writeFileSync(join(folder, name.replace('my-store/', '')), bytes);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test('test.js tests the store against the step that it was exported from', () => {
    const { stdout, status } = node('test.js');
    expect(stdout).toContain('Step 3: All 7 cases pass.');
    expect(status).toBe(0);
  });

  test('test.js prints the failing run with the responsible lines', () => {
    const { stdout, status } = node('test.js', '4');
    expect(stdout).toContain('this.log.append(frame(encode(key, value)));');
    expect(stdout).toContain('The power fails. The directory was not synced, so log may be lost.');
    expect(status).toBe(1);
  });

  test('main.js uses the store on real files', () => {
    expect(node('main.js', 'put', 'ada', '5')).toEqual({ stdout: '', stderr: '', status: 0 });
    expect(node('main.js', 'get', 'ada').stdout).toBe('5\n');
    expect(node('main.js').stdout).toContain('node main.js put ada 5');
  });
});

test('the bundled types match the engine’s', () => {
  const files: Files = new FaultyFiles();
  files.create('log').append(strToU8('bytes'));
  expect(files.list()).toEqual(['log']);
});

describe('importing a project', () => {
  test('the code can be imported from the zip or from store.ts alone', async () => {
    expect((await codeIn(zipFile)).code).toBe(CODE);
    expect((await codeIn(new File([CODE], 'store.ts'))).code).toBe(CODE);
  });

  test.each([
    ['a picture', new File(['GIF89a'], 'crab.gif'), /neither a zip nor a \.ts or \.js file/],
    [
      'a damaged zip',
      new File([zip.slice(0, 2_000)], 'half.zip'),
      /contains no readable store\.ts/,
    ],
    ['no zip at all', new File(['text'], 'text.zip'), /contains no readable store\.ts/],
    [
      'another zip',
      new File([zipSync({ 'a.txt': strToU8('a') })], 'a.zip'),
      /contains no readable store/,
    ],
    ['a huge program', new File(['x'.repeat(100_001)], 'huge.js'), /is too large/],
  ])('%s is rejected with an explanation and changes nothing', async (_, file, say) => {
    const loaded = await codeIn(file);
    expect(loaded.code).toBeUndefined();
    expect(loaded.say).toMatch(say);
    expect(loaded.say).toMatch(/Nothing was changed\.$/);
  });
});
