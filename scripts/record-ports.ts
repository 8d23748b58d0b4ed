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
import { PAIRS } from '../src/chapters/memory/typescript/scenario.ts';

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

const LANGUAGES: Readonly<Record<string, Language>> = {
  go: {
    source: 'compare.go',
    version: ['go', 'version'],
    build: ['go', 'build', '-o', program, 'compare.go'],
    run: [program],
  },
  java: {
    source: 'Compare.java',
    version: ['javac', '-version'],
    build: ['javac', '-d', made, 'Compare.java'],
    run: ['java', '-cp', made, 'Compare'],
  },
  python: {
    source: 'compare.py',
    version: ['python3', '--version'],
    run: ['python3', 'compare.py'],
  },
  rust: {
    source: 'compare.rs',
    version: ['rustc', '--version'],
    build: ['rustc', '-o', program, 'compare.rs'],
    run: [program],
  },
};

function output([command, ...options]: Command): string {
  return execFileSync(command, options, { cwd: folder, encoding: 'utf8' }).trim();
}

function record({ source, version, build, run }: Language) {
  if (build) output(build);
  const lines = output([...run, ...PAIRS]).split('\n');
  return {
    version: /\d[\d.]*\d/.exec(output(version))?.[0],
    sha256: createHash('sha256')
      .update(readFileSync(join(folder, source)))
      .digest('hex'),
    printed: Object.fromEntries(PAIRS.map((input, i) => [input, lines[i]])),
  };
}

try {
  const records = Object.entries(LANGUAGES).map(([name, language]) => [name, record(language)]);
  const json = JSON.stringify(Object.fromEntries(records), null, 2);
  writeFileSync(join(folder, 'compared.json'), `${json}\n`);
} finally {
  rmSync(made, { recursive: true });
}
