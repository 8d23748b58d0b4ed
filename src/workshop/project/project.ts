// Packages the reader's code as a zipped Node.js project. Its README describes each file.

import { strToU8, zipSync } from 'fflate';
import test from './files/test.js?raw';
import { PROJECTS, type ProjectKind } from './kinds.ts';

export interface Zip {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Loads only the judge of the requested workshop. */
export async function zipOf(kind: ProjectKind, code: string, step: number): Promise<Zip> {
  const { folder, source } = PROJECTS[kind];
  const own =
    kind === 'raft' ? await import('./raft-files.ts') : await import('./storage-files.ts');
  const files = {
    [`${source}.ts`]: code,
    'test.js': test,
    ...own.files,
    'package.json': json({
      name: folder,
      private: true,
      type: 'module',
      step,
      engines: { node: '>=26' },
    }),
    // Used only by editors. Nothing is compiled.
    'tsconfig.json': json({
      compilerOptions: {
        target: 'esnext',
        module: 'nodenext',
        strict: true,
        noEmit: true,
        allowImportingTsExtensions: true,
        useDefineForClassFields: false, // field initializers may use parameter properties
        ...(kind === 'storage' && { paths: { ferrisdb: ['./ferrisdb.d.ts'] } }),
      },
      include: ['*.ts'],
    }),
  };
  const entries = Object.entries(files).map(([name, text]) => [`${folder}/${name}`, strToU8(text)]);
  return { name: `${folder}-step-${step}.zip`, bytes: zipSync(Object.fromEntries(entries)) };
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
