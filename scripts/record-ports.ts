// Compiles and runs the programs on the TypeScript by example page, and records their output and
// compiler versions:
//
//     node scripts/record-ports.ts            needs rustc, go, python3 and javac on the PATH
//
// CI needs none of these, because a test only compares the sources with the recorded ones.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { INPUTS, PAIRS } from '../src/chapters/memory/typescript/inputs.ts';

const folder = fileURLToPath(new URL('../src/chapters/memory/typescript/ports/', import.meta.url));
const made = mkdtempSync(join(tmpdir(), 'ports-'));
const program = join(made, 'program');

type Command = readonly [program: string, ...given: string[]];

interface Language {
  readonly source: string;
  readonly version: Command;
  readonly build?: Command;
  readonly run: Command;
}

/** Returns the commands for the ports of one function, such as `varint` and `Varint` in Java. */
const languagesOf = (name: string, javaClass: string): Readonly<Record<string, Language>> => ({
  go: {
    source: `${name}.go`,
    version: ['go', 'version'],
    build: ['go', 'build', '-o', program, `${name}.go`],
    run: [program],
  },
  java: {
    source: `${javaClass}.java`,
    version: ['javac', '-version'],
    build: ['javac', '-d', made, `${javaClass}.java`],
    run: ['java', '-cp', made, javaClass],
  },
  python: {
    source: `${name}.py`,
    version: ['python3', '--version'],
    run: ['python3', `${name}.py`],
  },
  rust: {
    source: `${name}.rs`,
    version: ['rustc', '--version'],
    build: ['rustc', '-o', program, `${name}.rs`],
    run: [program],
  },
});

function output([command, ...options]: Command): string {
  return execFileSync(command, options, { cwd: folder, encoding: 'utf8' }).trim();
}

function record({ source, version, build, run }: Language, given: readonly string[]) {
  if (build) output(build);
  const lines = output([...run, ...given]).split('\n');
  return {
    version: /\d[\d.]*\d/.exec(output(version))?.[0],
    sha256: createHash('sha256')
      .update(readFileSync(join(folder, source)))
      .digest('hex'),
    printed: Object.fromEntries(given.map((input, i) => [input, lines[i]])),
  };
}

function save(file: string, languages: Record<string, Language>, given: readonly string[]): void {
  const records = Object.entries(languages).map(([name, one]) => [name, record(one, given)]);
  writeFileSync(join(folder, file), `${JSON.stringify(Object.fromEntries(records), null, 2)}\n`);
}

try {
  const varints = INPUTS.map(({ hex }) => hex);
  save('printed.json', languagesOf('varint', 'Varint'), varints);
  save('compared.json', languagesOf('compare', 'Compare'), PAIRS);
} finally {
  rmSync(made, { recursive: true });
}
