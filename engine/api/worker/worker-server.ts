// The worker's side of the worker protocol, which serves a page's requests from a `LocalBackend`.

import { FerrisError } from '../../base/errors.ts';
import { opfsFiles } from '../../env/opfs/files-opfs.ts';
import type { EngineEvent } from '../../trace/events.ts';
import { Restoration } from '../backups.ts';
import type { LocalBackend } from '../local/local-backend.ts';
import { openLocal } from '../local/open-local.ts';
import { repair } from '../repair.ts';
import { returnAfterYield } from '../scheduling.ts';
import { MessageBatcher } from './message-batcher.ts';
import {
  type CallName,
  type Calls,
  joinValues,
  type Request,
  splitGroup,
  toWire,
  type WorkerResponse,
} from './protocol.ts';

/** The part of a worker's global scope that the server uses. */
export interface Port {
  postMessage(responses: readonly WorkerResponse[], transfer: Transferable[]): void;
}

type Handlers = { [N in CallName]: (body: Calls[N]['request']) => Promise<Calls[N]['response']> };

/** Serves one database over one port. */
export class WorkerServer {
  readonly #batcher: MessageBatcher<WorkerResponse>;
  #backend: LocalBackend | undefined;
  #restoration: Restoration | undefined;

  constructor(port: Port) {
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
      const handler = this.#handlers[request.call] as (body: unknown) => Promise<unknown>;
      const body = await handler(request.body);
      this.#batcher.add({ id, ok: true, body }, transferables(body));
    } catch (error) {
      this.#fail(id, error);
    }
  }

  #fail(id: number, error: unknown): void {
    this.#batcher.add({ id, ok: false, error: toWire(error) }, []);
  }

  readonly #handlers: Handlers = {
    open: async ({ name, options, traced }) => {
      const trace = traced
        ? (event: EngineEvent) => this.#batcher.add({ events: [event] }, [])
        : undefined;
      this.#backend = await openLocal(opfsFiles(name), { ...options, trace });
      return { ...this.#backend.facts, runsIn: 'a worker' };
    },
    write: async ({ group, sync, openEnded }) => {
      const backend = this.#open();
      const payloads = splitGroup(group);
      await Promise.all(payloads.map((payload) => backend.write(payload, sync, openEnded)));
      return undefined;
    },
    get: ({ key, snapshot }) => this.#open().get(key, snapshot),
    getJoined: async ({ keys, snapshot }) => {
      const backend = this.#open();
      return returnAfterYield(
        joinedResponse(splitGroup(keys).map((key) => backend.getNow(key, snapshot))),
      );
    },
    getMany: ({ keys, snapshot }) => this.#open().getMany(keys, snapshot),
    scanPage: ({ range, snapshot }) => this.#open().scanPage(range, snapshot),
    has: ({ key, snapshot }) => this.#open().has(key, snapshot),
    openScan: ({ range, snapshot }) => this.#open().openScan(range, snapshot),
    nextPage: (scan) => this.#open().nextPage(scan),
    closeScan: async (scan) => {
      await this.#open().closeScan(scan);
      return undefined;
    },
    commit: ({ commit, sync }) => this.#open().commit(commit, sync),
    watch: async ({ id, key, seen }) => {
      await this.#open().watch(id, key, seen);
      return undefined;
    },
    watchRange: async ({ id, start, end }) => {
      await this.#open().watchRange(id, start, end);
      return undefined;
    },
    cancelWatch: async (id) => {
      this.#open().cancelWatch(id);
      return undefined;
    },
    snapshot: () => this.#open().snapshot(),
    snapshotNow: async (id) => {
      this.#open().snapshotNow(id);
      return undefined;
    },
    releaseSnapshot: async (id) => {
      await this.#open().releaseSnapshot(id);
      return undefined;
    },
    flush: async () => {
      await this.#open().flush();
      return undefined;
    },
    compact: async ({ start, end }) => {
      await this.#open().compact(start, end);
      return undefined;
    },
    setOptions: (options) => this.#open().setOptions(options),
    stats: () => this.#open().stats(),
    latencies: () => this.#open().latencies(),
    beginImport: () => this.#open().beginImport(),
    addToImport: async ({ id, batch }) => {
      await this.#open().addToImport(id, batch);
      return undefined;
    },
    endImport: async (id) => {
      await this.#open().endImport(id);
      return undefined;
    },
    cancelImport: async (id) => {
      await this.#open().cancelImport(id);
      return undefined;
    },
    openBackup: () => this.#open().openBackup(),
    readBackup: ({ id, name, offset, length }) => this.#open().readBackup(id, name, offset, length),
    closeBackup: async (id) => {
      await this.#open().closeBackup(id);
      return undefined;
    },
    verify: () => this.#open().verify(),
    close: async () => {
      await this.#open().close();
      return undefined;
    },
    restoreBegin: async ({ name }) => {
      this.#restoration = await Restoration.begin(opfsFiles(name));
      return undefined;
    },
    restorePart: async (bytes) => {
      await this.#restoration?.push(bytes);
      return undefined;
    },
    restoreEnd: async () => {
      const restoration = this.#restoration;
      this.#restoration = undefined;
      if (restoration !== undefined) return restoration.end();
      throw new FerrisError('FERRIS_CLOSED', 'no restore is in progress; start one first');
    },
    repair: ({ name }) => repair(opfsFiles(name)),
  };

  #open(): LocalBackend {
    if (this.#backend !== undefined) return this.#backend;
    throw new FerrisError('FERRIS_CLOSED', 'the worker has no open database; open one first');
  }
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
