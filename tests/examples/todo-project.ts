// A copy of the to-do example with the built package installed, and the Vite commands that run it.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { onTestFinished } from 'vitest';
import { builtPackage } from '../package/project.ts';

const ROOT = join(import.meta.dirname, '../..');
const VITE = join(ROOT, 'node_modules/vite/bin/vite.js');

/** Vite and its plugins behave differently under Vitest's variables. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV$|MODE$)/.test(name)),
);

const runNode = (cwd: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, args, { cwd, env });

/** Creates the project in `scratch` and returns its path. Other dependencies are the repository's. */
export function createProject(scratch: string): string {
  const [source, project] = [builtPackage(), join(scratch, 'todo')];
  symlinkSync(join(ROOT, 'node_modules'), join(scratch, 'node_modules'), 'junction');
  cpSync(join(ROOT, 'examples/todo'), project, { recursive: true });
  for (const path of ['lib', 'package.json'])
    cpSync(join(source, path), join(project, 'node_modules/ferrisdb', path), { recursive: true });
  return project;
}

/** Runs the production build. */
export async function build(project: string): Promise<void> {
  await runNode(project, VITE, 'build');
}

/** Runs a Vite server until the test ends, and returns its URL. */
export function serve(project: string, command: 'dev' | 'preview'): Promise<string> {
  const server = spawn(process.execPath, [VITE, command, '--port=0'], { cwd: project, env });
  const exited = once(server, 'exit');
  onTestFinished(async () => {
    server.kill();
    await exited;
  });
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (data) => {
        output += data;
        const url = /http:\/\/localhost:\d+\//.exec(stripVTControlCharacters(output));
        if (url) resolve(url[0]);
      });
    void exited.then(() => reject(new Error(`vite ${command} exited:\n${output}`)));
  });
}
