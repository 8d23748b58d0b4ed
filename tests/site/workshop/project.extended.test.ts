// Tests the downloadable project by unpacking the zip, running its commands and importing it again.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FaultyFiles } from '../../../engine/env/simulated/files-faulty.ts';
import type { Files } from '../../../src/workshop/project/files/storage/ferrisdb.d.ts';
import { codeIn } from '../../../src/workshop/project/load.ts';
import { zipOf } from '../../../src/workshop/project/project.ts';
import { raftSolutionOf } from '../../../src/workshop/raft/solutions.ts';

/** Node.js alone rejects the enum, the parameter property and the import. */
const TYPESCRIPT = `import { File as Log } from 'ferrisdb';
enum Kind { Put }
class Unused { constructor(private kind = Kind.Put) {} }
`;
const CODE = readFileSync('src/workshop/solutions/03-checksums.ts', 'utf8') + TYPESCRIPT;
const { name: zipName, bytes: zip } = await zipOf('storage', CODE, 3);
const zipFile = new File([zip], zipName);
const RAFT = raftSolutionOf(4);
const raftZip = await zipOf('raft', RAFT, 4);
const raftZipFile = new File([raftZip.bytes], raftZip.name);

/** Unpacks a project for the enclosing suite, and returns a function that runs Node.js in it. */
function unpacked(bytes: Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'project-'));
  beforeAll(() => {
    for (const [name, content] of Object.entries(unzipSync(bytes)))
      writeFileSync(join(folder, basename(name)), content);
  });
  afterAll(() => rmSync(folder, { recursive: true }));
  return (...args: string[]) => {
    const { stdout, stderr, status } = spawnSync(process.execPath, args, {
      cwd: folder,
      encoding: 'utf8',
    });
    return { stdout, stderr, status };
  };
}

describe('a Raft project in Node', () => {
  const node = unpacked(raftZip.bytes);

  test('test.js tests the step that it was exported from', { tags: 'extended' }, () => {
    const { stdout, status } = node('test.js');
    expect(stdout).toMatch(/Step 4: All \d+ cases pass\./);
    expect(stdout).toMatch(/^Write latency +(\d+) ms +\1 ms$/m);
    expect(status).toBe(0);
  });

  test('test.js prints the failing run of a later step', { tags: 'extended' }, () => {
    const { stdout, status } = node('test.js', '5');
    expect(stdout).toMatch(/^fails .*\n.*\n\n(?:.*\n){3,}\nStep 5: /m);
    expect(status).toBe(1);
  });
});

describe('a storage project in Node', () => {
  const node = unpacked(zip);

  test('test.js tests the store against the step that it was exported from', {
    tags: 'extended',
  }, () => {
    const { stdout, status } = node('test.js');
    expect(stdout).toMatch(/Step 3: All \d+ cases pass\./);
    expect(status).toBe(0);
  });

  test('test.js prints the failing run with the responsible lines', () => {
    const { stdout, status } = node('test.js', '4');
    expect(stdout).toContain('this.log.append(frame(encode(key, value)));');
    expect(stdout).toContain('log is lost, because its name was not durable.');
    expect(status).toBe(1);
  });

  test('main.js uses the store on real files', { tags: 'extended' }, () => {
    expect(node('main.js', 'put', 'ada', '5')).toEqual({ stdout: '', stderr: '', status: 0 });
    expect(node('main.js', 'get', 'ada').stdout).toBe('5\n');
    expect(node('main.js').stdout).toContain('node main.js put ada 5');
  });
});

describe('a storage project that Windows PowerShell has saved', () => {
  const saved = (source: Uint8Array) =>
    unpacked(zipSync({ ...unzipSync(zip), 'saved/store.ts': source }));
  const utf16 = saved(Buffer.from(`\ufeff${CODE.replaceAll('\n', '\r\n')}`, 'utf16le'));
  const unmarked = saved(Buffer.from(CODE, 'utf16le'));

  test('test.js and main.js read UTF-16 with CRLF', { tags: 'extended' }, () => {
    expect(utf16('test.js', '1').stdout).toMatch(/Step 1: All \d+ cases pass\./);
    expect(utf16('main.js', 'put', 'ada', '5')).toEqual({ stdout: '', stderr: '', status: 0 });
  });

  test('test.js explains a file that it cannot decode', { tags: 'extended' }, () => {
    const { stdout, ...rest } = unmarked('test.js');
    expect(stdout).toMatch(/store\.ts, line 1: .*save the file as UTF-8\.\n$/);
    expect(rest).toEqual({ stderr: '', status: 1 });
  });
});

test('the bundled types match the engine’s', () => {
  const files: Files = new FaultyFiles();
  files.create('log').append(strToU8('bytes'));
  expect(files.list()).toEqual(['log']);
});

describe('importing a project', () => {
  test('the code can be imported from the zip or from store.ts alone', async () => {
    expect((await codeIn('storage', zipFile)).code).toBe(CODE);
    for (const saved of [CODE, `\ufeff${CODE}`, Buffer.from(`\ufeff${CODE}`, 'utf16le')])
      expect((await codeIn('storage', new File([saved], 'store.ts'))).code).toBe(CODE);
  });

  test('a Raft project can be imported only into the Raft workshop', async () => {
    expect((await codeIn('raft', raftZipFile)).code).toBe(RAFT);
    expect((await codeIn('raft', zipFile)).message).toContain('contains no readable raft.ts');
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
    ['a legacy encoding', new File([Buffer.from('// é\n', 'latin1')], 'a.ts'), /line 1.*as UTF-8/],
    ['unmarked UTF-16', new File([Buffer.from(CODE, 'utf16le')], 'a.ts'), /NUL.*as UTF-8/],
    [
      'a picture named as code',
      new File([Buffer.from('89504e470d0a1a0a00', 'hex')], 'a.ts'),
      /UTF-8/,
    ],
    ['a huge program', new File(['x'.repeat(100_001)], 'huge.js'), /is too large/],
  ])('%s is rejected with an explanation and changes nothing', async (_, file, message) => {
    const loaded = await codeIn('storage', file);
    expect(loaded.code).toBeUndefined();
    expect(loaded.message).toMatch(message);
    expect(loaded.message).toMatch(/Nothing was changed\.$/);
  });
});
