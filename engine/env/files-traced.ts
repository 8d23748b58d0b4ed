// A decorator that reports the operations on any file system as trace events.
//
// Events are ordered so that every prefix of the trace describes the disk's actual state. This
// makes "a power cut at this event" well defined:
//
//     file.sync  --->  [ disk operation ]  --->  file.durable       requested, then completed
//                      [ disk operation ]  --->  file.append        completed, then reported
//
// 1. A sync request is reported before the disk is called. Its completion is reported when the
//    watermark advances, either immediately or when the disk calls back.
// 2. Every other operation is reported after it succeeds. A call that throws emits no event.
// 3. Appended bytes are copied, because the caller may reuse its buffer.
//
// The decorator is installed only when tracing is on, so it otherwise adds nothing to the hot path.

import { copyOf } from '../base/bytes.ts';
import type { FerrisError } from '../base/errors.ts';
import type { Trace } from '../trace/events.ts';
import type { File, Files } from './files.ts';

/** Wraps `inner` to send file.* and directory.* events to `trace`. Replaces `inner.onDurable`. */
export function tracedFiles(inner: Files, trace: Trace): Files {
  return new TracedFiles(inner, trace);
}

/** The last watermark reported for a file, and a handle from which to read the current one. */
interface Watched {
  readonly handle: File;
  reportedBytes: number;
}

class TracedFiles implements Files {
  onDurable: (() => void) | undefined;
  readonly #inner: Files;
  readonly #trace: Trace;
  readonly #watched = new Map<string, Watched>();
  #directoryReportedDurable = true;

  constructor(inner: Files, trace: Trace) {
    this.#inner = inner;
    this.#trace = trace;
    inner.onDurable = () => {
      this.reportDurable();
      this.onDurable?.();
    };
  }

  get excessFiles(): number | undefined {
    return this.#inner.excessFiles;
  }

  list(): string[] {
    return this.#inner.list();
  }

  exists(name: string): boolean {
    return this.#inner.exists(name);
  }

  create(name: string): File {
    const file = this.#inner.create(name);
    this.#trace({ type: 'file.create', file: name });
    return this.#watch(file);
  }

  open(name: string): File {
    return this.#watch(this.#inner.open(name));
  }

  delete(name: string): void {
    this.#inner.delete(name);
    this.#watched.delete(name);
    this.#trace({ type: 'file.delete', file: name });
  }

  syncDirectory(): void {
    this.#directoryReportedDurable = false;
    this.#trace({ type: 'directory.sync' });
    this.#inner.syncDirectory();
    this.reportDurable();
  }

  get directoryDurable(): boolean {
    return this.#inner.directoryDurable;
  }

  get failure(): FerrisError | undefined {
    return this.#inner.failure;
  }

  /** Reports every watermark that has advanced since it was last reported. */
  reportDurable(): void {
    for (const [file, watched] of this.#watched) {
      const { durableBytes } = watched.handle;
      if (durableBytes === watched.reportedBytes) continue;
      watched.reportedBytes = durableBytes;
      this.#trace({ type: 'file.durable', file, durableBytes });
    }
    if (this.#directoryReportedDurable || !this.#inner.directoryDurable) return;
    this.#directoryReportedDurable = true;
    this.#trace({ type: 'directory.durable' });
  }

  #watch(handle: File): File {
    const { name, durableBytes } = handle;
    const reportedBytes = this.#watched.get(name)?.reportedBytes ?? durableBytes;
    // A closed handle still reports `durableBytes`, so keeping the newest one is enough.
    this.#watched.set(name, { handle, reportedBytes });
    return new TracedFile(handle, this, this.#trace);
  }
}

class TracedFile implements File {
  readonly #inner: File;
  readonly #files: TracedFiles;
  readonly #trace: Trace;

  constructor(inner: File, files: TracedFiles, trace: Trace) {
    this.#inner = inner;
    this.#files = files;
    this.#trace = trace;
  }

  get name(): string {
    return this.#inner.name;
  }

  get size(): number {
    return this.#inner.size;
  }

  get durableBytes(): number {
    return this.#inner.durableBytes;
  }

  append(bytes: Uint8Array, lazily?: boolean): void {
    const offset = this.#inner.size;
    this.#inner.append(bytes, lazily);
    this.#trace({ type: 'file.append', file: this.name, offset, bytes: copyOf(bytes) });
  }

  read(offset: number, into: Uint8Array): number {
    const size = this.#inner.read(offset, into);
    this.#trace({ type: 'file.read', file: this.name, offset, size });
    return size;
  }

  sync(growing?: boolean): void {
    this.#trace({ type: 'file.sync', file: this.name, size: this.size });
    this.#inner.sync(growing);
    this.#files.reportDurable();
  }

  close(): void {
    this.#inner.close();
  }
}
