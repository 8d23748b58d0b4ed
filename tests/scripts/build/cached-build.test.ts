// The cache of the builds that tests share.

import { execFile, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cachedBuild, readInputs } from '../../../scripts/build/cached-build.ts';
import { prebuilt } from '../../../src/build/prebuild.mjs';
import { scratch } from '../../cli/ferrisdb.ts';

function removedAfterTest(path: string): string {
  onTestFinished(() => fs.rmSync(path, { recursive: true, force: true }));
  return path;
}

/** Creates a project whose build copies the directory `src`. */
function newProject() {
  const [root, name] = [scratch(), randomUUID()];
  const file = join(root, 'src/a');
  fs.mkdirSync(join(root, 'src'));
  fs.writeFileSync(file, 'one');
  const copy = vi.fn((sources: string, output: string) =>
    fs.cpSync(join(sources, 'src'), output, { recursive: true }),
  );
  const build = () => removedAfterTest(cachedBuild(name, readInputs(root, ['src']), copy));
  return { file, copy, build };
}

test('a build is repeated only if the contents or the names of its inputs change', () => {
  const { file, copy, build } = newProject();
  const first = build();
  fs.writeFileSync(file, 'two');
  expect(fs.readFileSync(join(build(), 'a'), 'utf8')).toBe('two');
  fs.writeFileSync(file, 'one');
  expect(build()).toBe(first);
  expect(copy).toHaveBeenCalledTimes(2);
  fs.renameSync(file, `${file}b`);
  expect(fs.readdirSync(build())).toEqual(['ab']);
});

test('a build that failed or was killed is not used', () => {
  const { copy, build } = newProject();
  copy.mockImplementationOnce((_, output) => {
    fs.writeFileSync(join(output, 'partial'), '');
    throw new Error('syntax error');
  });
  expect(build).toThrow('syntax error');
  const target = build();
  expect(fs.readdirSync(target)).toEqual(['a']);

  const { pid } = spawnSync(process.execPath, ['--version']);
  fs.renameSync(target, removedAfterTest(`${target}.${pid}`));
  expect(build()).toBe(target);
  expect(copy).toHaveBeenCalledTimes(3);
});

test('a cached part repeats the warnings of its build', { tags: 'extended' }, () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const program = `console.log('unknown tag'); console.error('unused import');
    fs.writeFileSync('out/builder', String(process.pid));`;
  const [name, part] = [randomUUID(), { inputs: [], command: ['-e', program], directory: 'out' }];
  const files = prebuilt(name, part);
  expect(files.map(([path]) => path)).toEqual(['./builder']);
  expect(prebuilt(name, part)).toEqual(files);
  const warning = `[WARN] [${name}] unknown tag\nunused import`;
  expect(warn.mock.calls).toEqual([[warning], [warning]]);
});

test('concurrent processes get the same complete build', { tags: 'extended' }, async () => {
  const program = `
    const { cachedBuild } = await import(${JSON.stringify(new URL('../../../scripts/build/cached-build.ts', import.meta.url))});
    const target = cachedBuild('${randomUUID()}', [], (_, output) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      fs.writeFileSync(output + '/builder', String(process.pid));
    });
    console.log(JSON.stringify([target, fs.readFileSync(target + '/builder', 'utf8')]));`;
  const run = () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', program]);
  const results = (await Promise.all([run(), run(), run()])).map(({ stdout }) => stdout);
  removedAfterTest(JSON.parse(results[0]!)[0]);
  expect(new Set(results).size).toBe(1);
});
