// The reader's code as a small project for Node, in a zip: what each file is for is in its README.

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
    // For editors: nothing is compiled.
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
