// The serving side of the worker protocol, which answers requests from an open backend. A worker
// uses it to serve its page, and the owner of a shared database to serve the other tabs.

import { viewOf } from '../../base/layout.ts';
import { BatchHeader, entryCountOf } from '../../lsm/batch.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { ADMIN_CALLS, type Backend, type SnapshotId } from '../backend.ts';
import { returnAfterYield } from '../scheduling.ts';
import {
  argumentsOf,
  type CallName,
  type Calls,
  type CustomCalls,
  joinValues,
  MessageBatcher,
  type MethodName,
  type Request,
  type StorageCalls,
  splitGroup,
  toWire,
  type WorkerResponse,
} from './protocol.ts';

/** The destination of the responses, such as a worker's global scope. */
export interface Port {
  postMessage(responses: readonly WorkerResponse[], transfer: ArrayBufferLike[]): void;
}

/** A backend that lets a remote caller choose the ID of a snapshot. */
interface ServedBackend extends Backend {
  snapshotNow(id?: SnapshotId): SnapshotId;
}

type Handlers<Names extends CallName> = {
  [N in Names]: (body: Calls[N]['request']) => Promise<Calls[N]['response']>;
};

export type StorageHandlers = Handlers<keyof StorageCalls>;

/** Serves one backend over one port. */
export class BackendServer {
  readonly #batcher: MessageBatcher<WorkerResponse>;
  readonly #backend: () => ServedBackend;
  readonly #isWorker: boolean;

  /** @param backend returns the backend, or throws if there is none yet */
  constructor(port: Port, backend: () => ServedBackend, storageHandlers?: StorageHandlers) {
    this.#backend = backend;
    this.#isWorker = storageHandlers !== undefined;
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
      const body = await this.#dispatch(request);
      this.#batcher.add({ id, ok: true, body }, transferables(body));
    } catch (error) {
      this.#fail(id, error);
    }
  }

  /** Sends an event of the store, in order with the responses. */
  trace(event: EngineEvent): void {
    this.#batcher.add({ events: [event] }, []);
  }

  /** Tells a worker's page that the browser has deleted the database. */
  reportRemoval(failure: Error): void {
    this.#batcher.add({ removed: toWire(failure) }, []);
  }

  #dispatch({ call, body }: Request): unknown {
    if (Object.hasOwn(this.#handlers, call))
      return this.#handlers[call as keyof CustomCalls](body as never);
    const args = argumentsOf(call as MethodName, body);
    const target = call in ADMIN_CALLS ? this.#backend().admin : this.#backend();
    return Reflect.get(target, call)?.apply(target, args); // some methods are optional
  }

  #fail(id: number, error: unknown): void {
    this.#batcher.add({ id, ok: false, error: toWire(error) }, []);
  }

  readonly #handlers: Handlers<keyof CustomCalls> = {
    write: async ({ group, sync, openEnded, tickets }) => {
      const backend = this.#backend();
      const payloads = splitGroup(group);
      await Promise.all(
        payloads.map((payload, i) => backend.write(payload, sync, openEnded, tickets?.[i])),
      );
      return this.#isWorker ? lastSequenceOf(payloads) : undefined;
    },
    getJoined: async ({ keys, snapshot }) => {
      const backend = this.#backend();
      const parts = splitGroup(keys);
      const { direct } = backend;
      if (direct === undefined) return joinedResponse(await backend.getMany(parts, snapshot));
      return returnAfterYield(joinedResponse(parts.map((key) => direct.getNow(key, snapshot))));
    },
    snapshotNow: async (id) => {
      this.#backend().snapshotNow(id);
      return undefined;
    },
  };
}

/** A store in this thread fills in the headers of the batches that it logs unchanged. */
function lastSequenceOf(payloads: readonly Uint8Array[]): number | undefined {
  const last = payloads.findLast((payload) => entryCountOf(payload) > 0);
  const first = last && viewOf(last).getBigUint64(BatchHeader.at.sequence, true);
  return first ? Number(first) + entryCountOf(last) - 1 : undefined;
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
function transferables(body: unknown): ArrayBufferLike[] {
  if (Array.isArray(body)) return body.flatMap(transferables);
  if (body instanceof Uint8Array) return [body.buffer as ArrayBuffer];
  const { entries } = (body ?? {}) as { entries?: unknown };
  return entries instanceof Uint8Array ? [entries.buffer as ArrayBuffer] : [];
}
