// Packages the reader's code as a zipped Node.js project. Its README describes each file.

import judge from 'virtual:workshop-judge';
import { strToU8, zipSync } from 'fflate';
import types from './files/ferrisdb.d.ts?raw';
import main from './files/main.js?raw';
import readme from './files/README.md?raw';
import test from './files/test.js?raw';

export function zipOf(code: string, step: number): Uint8Array<ArrayBuffer> {
  const files = {
    'store.ts': code,
    'main.js': main,
    'test.js': test,
    'judge.js': judge,
    'ferrisdb.d.ts': types,
    'README.md': readme,
    'package.json': json({
      name: 'my-store',
      private: true,
      type: 'module',
      step,
      engines: { node: '>=22.18' },
    }),
    // Used only by editors. Nothing is compiled.
    'tsconfig.json': json({
      compilerOptions: {
        target: 'esnext',
        module: 'nodenext',
        strict: true,
        noEmit: true,
        paths: { ferrisdb: ['./ferrisdb.d.ts'] },
      },
      include: ['*.ts'],
    }),
  };
  const entries = Object.entries(files).map(([name, text]) => [`my-store/${name}`, strToU8(text)]);
  return zipSync(Object.fromEntries(entries));
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
