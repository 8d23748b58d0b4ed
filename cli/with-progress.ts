// Shows the progress of a stream of bytes on the terminal.

import type { Input } from './input.ts';
import { Progress } from './terminal.ts';

/** Passes the chunks through. If they come from `input`, the line also shows a percentage. */
export async function* withProgress(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  label: string,
  input?: Input,
): AsyncGenerator<Uint8Array> {
  const progress = new Progress(label, 'byte');
  let bytes = 0;
  try {
    for await (const chunk of chunks) {
      bytes += chunk.length;
      progress.show(bytes, input?.fractionRead());
      yield chunk;
    }
  } finally {
    progress.end();
  }
}
