// The serving side of the worker protocol, which answers requests from an open backend. A worker
// uses it to serve its page, and the owner of a shared database to serve the other tabs.

import type { EngineEvent } from '../../trace/events.ts';
import type { Backend, SnapshotId } from '../backend.ts';
import { returnAfterYield } from '../scheduling.ts';
import {
  type CallName,
  type Calls,
  joinValues,
  MessageBatcher,
  type Request,
  splitGroup,
  toWire,
  type WorkerResponse,
} from './protocol.ts';

/** The destination of the responses, such as a worker's global scope. */
export interface Port {
  postMessage(responses: readonly WorkerResponse[], transfer: Transferable[]): void;
}

/** A backend that lets a remote caller choose the ID of a snapshot. */
interface ServedBackend extends Backend {
  snapshotNow(id?: SnapshotId): SnapshotId;
}

type Handlers<Names extends CallName> = {
  [N in Names]: (body: Calls[N]['request']) => Promise<Calls[N]['response']>;
};

/** The calls that work on storage instead of an open database, which only a worker serves. */
type StorageCall = 'open' | 'restoreBegin' | 'restorePart' | 'restoreEnd' | 'repair';
export type StorageHandlers = Handlers<StorageCall>;

/** Serves one backend over one port. */
export class BackendServer {
  readonly #batcher: MessageBatcher<WorkerResponse>;
  readonly #backend: () => ServedBackend;

  /** @param backend returns the backend, or throws if there is none yet */
  constructor(port: Port, backend: () => ServedBackend, storageHandlers?: StorageHandlers) {
    this.#backend = backend;
    Object.assign(this.#handlers, storageHandlers);
    this.#batcher = new MessageBatcher(
      (responses, transfer) => port.postMessage(responses, transfer),
      (response, error) => {
        if ('id' in response) this.#fail(response.id, error);
      },
    );
  }

  /** Handles one request and sends its response. Never throws. */
  async handle(request: Request): Promise<void> {
    const { id } = request;
    try {
      const handlers = this.#handlers as Handlers<CallName>;
      const handler = handlers[request.call] as (body: unknown) => Promise<unknown>;
      const body = await handler(request.body);
      this.#batcher.add({ id, ok: true, body }, transferables(body));
    } catch (error) {
      this.#fail(id, error);
    }
  }

  /** Sends an event of the store, in order with the responses. */
  trace(event: EngineEvent): void {
    this.#batcher.add({ events: [event] }, []);
  }

  #fail(id: number, error: unknown): void {
    this.#batcher.add({ id, ok: false, error: toWire(error) }, []);
  }

  readonly #handlers: Handlers<Exclude<CallName, StorageCall>> = {
    write: async ({ group, sync, openEnded, tickets }) => {
      const backend = this.#backend();
      const payloads = splitGroup(group);
      await Promise.all(
        payloads.map((payload, i) => backend.write(payload, sync, openEnded, tickets?.[i])),
      );
      return undefined;
    },
    get: ({ key, snapshot }) => this.#backend().get(key, snapshot),
    getJoined: async ({ keys, snapshot }) => {
      const backend = this.#backend();
      const parts = splitGroup(keys);
      if (backend.getNow === undefined)
        return joinedResponse(await backend.getMany(parts, snapshot));
      return returnAfterYield(joinedResponse(parts.map((key) => backend.getNow?.(key, snapshot))));
    },
    getMany: ({ keys, snapshot }) => this.#backend().getMany(keys, snapshot),
    scanPage: ({ range, snapshot }) => this.#backend().scanPage(range, snapshot),
    has: ({ key, snapshot }) => this.#backend().has(key, snapshot),
    openScan: ({ range, snapshot }) => this.#backend().openScan(range, snapshot),
    nextPage: (scan) => this.#backend().nextPage(scan),
    closeScan: async (scan) => {
      await this.#backend().closeScan(scan);
      return undefined;
    },
    commit: ({ commit, sync }) => this.#backend().commit(commit, sync),
    watch: async ({ id, key, seen }) => {
      await this.#backend().watch(id, key, seen);
      return undefined;
    },
    watchRange: async ({ id, start, end, ignoresExpiry }) => {
      await this.#backend().watchRange(id, start, end, ignoresExpiry);
      return ignoresExpiry;
    },
    cancelWatch: async (id) => {
      this.#backend().cancelWatch(id);
      return undefined;
    },
    snapshot: () => this.#backend().snapshot(),
    snapshotNow: async (id) => {
      this.#backend().snapshotNow(id);
      return undefined;
    },
    releaseSnapshot: async (id) => {
      await this.#backend().releaseSnapshot(id);
      return undefined;
    },
    flush: async () => {
      await this.#backend().flush();
      return undefined;
    },
    compact: async ({ start, end }) => {
      await this.#backend().compact(start, end);
      return undefined;
    },
    setOptions: (options) => this.#backend().setOptions(options),
    stats: () => this.#backend().stats(),
    latencies: () => this.#backend().latencies(),
    beginImport: () => this.#backend().beginImport(),
    addToImport: async ({ id, batch }) => {
      await this.#backend().addToImport(id, batch);
      return undefined;
    },
    endImport: async (id) => {
      await this.#backend().endImport(id);
      return undefined;
    },
    cancelImport: async (id) => {
      await this.#backend().cancelImport(id);
      return undefined;
    },
    openBackup: () => this.#backend().openBackup(),
    readBackup: ({ id, name, offset, length }) =>
      this.#backend().readBackup(id, name, offset, length),
    closeBackup: async (id) => {
      await this.#backend().closeBackup(id);
      return undefined;
    },
    verify: () => this.#backend().verify(),
    receiptsOf: async (writer) => this.#backend().receiptsOf?.(writer),
    reopenIfFailed: async () => {
      this.#backend().reopenIfFailed?.();
      return undefined;
    },
    close: async () => {
      await this.#backend().close();
      return undefined;
    },
  };
}

/** Above this average size, values are transferred separately so the page need not copy them. */
const JOINED_BYTES_MAX = 1024;

/** Copies values out of the store's memory for a `getJoined` response. */
function joinedResponse(
  values: readonly (Uint8Array | undefined)[],
): Calls['getJoined']['response'] {
  const bytes = values.reduce((sum, value) => sum + (value?.length ?? 0), 0);
  if (bytes <= values.length * JOINED_BYTES_MAX) return joinValues(values);
  return values.map((value) => value?.slice());
}

/** Returns the buffers that were allocated for this response and can be transferred. */
function transferables(body: unknown): Transferable[] {
  if (Array.isArray(body)) return body.flatMap(transferables);
  if (body instanceof Uint8Array) return [body.buffer as ArrayBuffer];
  const { entries } = (body ?? {}) as { entries?: unknown };
  return entries instanceof Uint8Array ? [entries.buffer as ArrayBuffer] : [];
}
