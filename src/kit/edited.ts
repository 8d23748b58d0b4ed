// Copies of the engine with edits to its source. This module runs only in Node.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { InputOptions } from 'rolldown';

export interface Edit {
  /** A path from the project's root. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}

/** Returns the code of one module that contains `entry` and its imports, with the edits applied. */
export async function bundleEdited(
  entry: string,
  edits: readonly Edit[],
  options: InputOptions = {},
): Promise<string> {
  const { build } = await import('rolldown');
  const { output } = await build({
    ...options,
    input: resolve(entry),
    tsconfig: false,
    write: false,
    treeshake: { moduleSideEffects: false },
    output: { comments: { jsdoc: false } },
    plugins: edits.map(({ file, find, replace }) => ({
      name: 'edit',
      transform: {
        filter: { id: new RegExp(`/${file}$`) },
        handler: (text: string) => text.replace(find, () => replace),
      },
    })),
  });
  return output[0].code;
}

/** Imports an edited copy of `entry`, which shares no classes with the original. */
export async function importEdited<Module>(entry: string, edit: Edit): Promise<Module> {
  if (readFileSync(edit.file, 'utf8').split(edit.find).length !== 2)
    throw new Error(`Update the edit, because ${edit.file} must contain this once: ${edit.find}`);
  const code = Buffer.from(await bundleEdited(entry, [edit])).toString('base64');
  return import(/* @vite-ignore */ `data:text/javascript;base64,${code}`);
}
