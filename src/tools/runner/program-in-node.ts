// Loads the reader's program in Node.js, as the worker does in a browser:
//
//     const program = await programOf('export function open(files) { ... }', 'open');
//     if ('message' in program) console.error(program.message, program.line);
//     else program.restart()(files).put('ada', '5');

import type { Program } from './harness.ts';
import { loadProgram, SOURCE_NAME } from './program.ts';
import { programText } from './program-text.ts';

/** Returns the program, or an error message with its line. */
export async function programOf(
  code: string,
  functionName: string,
): Promise<Program | { readonly message: string; readonly line: number }> {
  const written = programText(code, functionName);
  if ('message' in written) return written;
  const text = `${written.text}\n//# sourceURL=${SOURCE_NAME}`;
  return loadProgram(`data:text/javascript,${encodeURIComponent(text)}`, functionName);
}
