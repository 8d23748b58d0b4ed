// Loads the reader's code from a downloaded project or a single source file. The code is only
// placed in the editor, and does not run until the reader presses Run.

import { unzipSync } from 'fflate';
import { fileText } from '../../kit/engine.ts';
import { PROJECTS, type ProjectKind } from './kinds.ts';

/** Size limits, well above those of any handwritten program. */
const FILE_BYTES_MAX = 10_000_000;
const CODE_BYTES_MAX = 100_000;

const CODE = /\.m?[jt]s$/;

export interface Loaded {
  readonly code?: string;
  /** A status message. */
  readonly message: string;
}

export async function codeIn(kind: ProjectKind, file: File): Promise<Loaded> {
  const { name, size } = file;
  const { source } = PROJECTS[kind];
  const isZip = /\.zip$/i.test(name);
  if (!isZip && !CODE.test(name)) return refused(`${name} is neither a zip nor a .ts or .js file.`);
  if (size > (isZip ? FILE_BYTES_MAX : CODE_BYTES_MAX)) return refused(`${name} is too large.`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const code = isZip ? sourceIn(bytes, source) : bytes;
  if (!code) return refused(`${name} contains no readable ${source}.ts.`);
  try {
    const message = `${name} is in the editor. Press Run to see if it passes.`;
    return { code: fileText(code, { name }), message };
  } catch (error) {
    return refused(`${(error as Error).message}.`);
  }
}

function refused(why: string): Loaded {
  return { message: `${why} Nothing was changed.` };
}

/** Finds the source file at the top of the archive or one directory down. */
function sourceIn(zip: Uint8Array, source: string): Uint8Array | undefined {
  const path = new RegExp(`^(?:[^/]+/)?${source}\\.[jt]s$`);
  try {
    const found = unzipSync(zip, {
      filter: ({ name, originalSize }) => path.test(name) && originalSize <= CODE_BYTES_MAX,
    });
    return Object.values(found)[0];
  } catch {
    return undefined; // corrupt, or not a zip file
  }
}
