// The input of `import` and `restore`: a file, a pipe or standard input, optionally gzipped.
// The input is opened and read exactly once, because a pipe cannot be read again.

import { createReadStream, statSync } from 'node:fs';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { FerrisError } from '../engine/base/errors.ts';
import { unlessInterrupted } from './interrupt.ts';

/** Enough bytes to detect the format. */
const HEAD_BYTES = 1024;
const STANDARD_INPUT = ['-', '/dev/stdin', '/dev/fd/0'];

interface Contents {
  /** At least the first HEAD_BYTES bytes, or the entire input if it is shorter. */
  readonly head: Buffer;
  /** The entire input, including `head`. It can be iterated once. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

export interface Input extends Contents {
  /** The name to use in messages. */
  readonly name: string;
  readonly isRegularFile: boolean;
  /** Returns how much has been read, from 0 to 1, or undefined if the size is unknown. */
  fractionRead(): number | undefined;
}

/**
 * Opens the input, passes it to `use`, and closes it.
 * @throws FERRIS_NOT_FOUND, FERRIS_INVALID_ARGUMENT
 */
export async function withInput<T>(
  path: string,
  isPrompt: boolean,
  use: (input: Input) => Promise<T>,
): Promise<T> {
  const isStandardInput = STANDARD_INPUT.includes(path);
  if (isStandardInput && isPrompt) {
    const message = 'the prompt is reading standard input; specify a file';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const name = isStandardInput ? 'standard input' : path;
  const sizeBytes = isStandardInput ? undefined : sizeOf(path);
  const file = isStandardInput ? undefined : createReadStream(path);
  const stream = file ?? process.stdin;
  try {
    const raw = await peek(stream);
    const isGzip = raw.head[0] === 0x1f && raw.head[1] === 0x8b;
    const { head, chunks } = isGzip ? await peek(gunzip(raw.chunks, name)) : raw;
    return await use({
      name,
      head,
      chunks,
      isRegularFile: sizeBytes !== undefined,
      fractionRead: () => (file && sizeBytes ? file.bytesRead / sizeBytes : undefined),
    });
  } finally {
    stream.destroy();
    // Windows may not remove the directory of an open file. Closing a pipe can block, however.
    if (file && sizeBytes !== undefined && !file.closed)
      await new Promise<void>((resolve) => file.once('close', resolve));
  }
}

/** Returns the size of a regular file, or undefined for a pipe or device. */
function sizeOf(path: string): number | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new FerrisError('FERRIS_NOT_FOUND', `there is no file ${path}`);
  if (stats.isDirectory())
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${path} is a directory; specify a file`);
  return stats.isFile() ? stats.size : undefined;
}

async function peek(source: AsyncIterable<Uint8Array>): Promise<Contents> {
  const iterator = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < HEAD_BYTES) {
    const { done, value } = await unlessInterrupted(iterator.next());
    if (done) break;
    head = Buffer.concat([head, value]);
  }
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield head;
    for (;;) {
      const { done, value } = await unlessInterrupted(iterator.next());
      if (done) return;
      yield value;
    }
  }
  return { head, chunks: chunks() };
}

export async function* gunzip(
  chunks: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  try {
    // The callback can ignore errors because iterating over the last stream throws them.
    yield* pipeline(Readable.from(chunks), createGunzip(), () => {});
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (!code?.startsWith('Z_')) throw error;
    const problem = `${name} is a truncated or damaged gzip file: ${message}; use another copy`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', problem);
  }
}
