// Adapters between an application's byte streams and the engine's async generators.

import { isBytes, plain } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';

/** The input of `import` and `restore`: a stream or any iterable of byte arrays. */
export type ByteStream =
  | ReadableStream<Uint8Array>
  | AsyncIterable<Uint8Array>
  | Iterable<Uint8Array>;

/**
 * Wraps a generator in a stream that pulls only on demand, so an unread stream holds no resources.
 * Canceling the stream ends the generator.
 */
export function toStream(
  chunks: AsyncGenerator<Uint8Array<ArrayBuffer>, void, void>,
): ReadableStream<Uint8Array<ArrayBuffer>> {
  const source: UnderlyingDefaultSource<Uint8Array<ArrayBuffer>> = {
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
    async cancel() {
      await chunks.return();
    },
  };
  return new ReadableStream(source, { highWaterMark: 0 });
}

/** Iterates over a stream's chunks. @throws FERRIS_INVALID_ARGUMENT if it is not a byte stream */
export async function* chunksOf(stream: ByteStream): AsyncGenerator<Uint8Array, void, void> {
  const chunks = isReadable(stream) ? readAll(stream) : stream;
  if (typeof chunks !== 'object' || chunks === null || !isIterable(chunks)) throw notAStream();
  for await (const chunk of chunks) {
    if (!isBytes(chunk)) throw notAStream();
    yield plain(chunk);
  }
}

function isReadable(stream: ByteStream): stream is ReadableStream<Uint8Array> {
  return typeof (stream as { getReader?: unknown } | null)?.getReader === 'function';
}

function isIterable(chunks: object): boolean {
  return Symbol.asyncIterator in chunks || Symbol.iterator in chunks;
}

/** Uses a reader, because not every browser supports async iteration of a stream. */
async function* readAll(
  stream: ReadableStream<Uint8Array>,
): AsyncGenerator<Uint8Array, void, void> {
  const reader = stream.getReader();
  let isDone = false;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      isDone = done;
      if (done) return;
      yield value;
    }
  } finally {
    if (!isDone) await reader.cancel().catch(() => {}); // report the original error
  }
}

function notAStream(): FerrisError {
  const message = 'a stream must be a ReadableStream or an iterable of Uint8Arrays';
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
