// The worker's side of the worker protocol, which opens, restores or repairs a database in OPFS.
// backend-server.ts handles the requests to the open database.
//
// Nothing that this module imports may start a worker. The worker's script would then refer to
// itself, and some bundlers hang on that cycle.

import { FerrisError } from '../../base/errors.ts';
import type { Mountable, Volume } from '../../env/files.ts';
import { mountOpfs } from '../../env/opfs/files-opfs.ts';
import type { EngineEvent } from '../../trace/events.ts';
import type { LocalBackend } from '../local/local-backend.ts';
import { openLocal } from '../local/open-local.ts';
import { repairLocal } from '../local/repair-local.ts';
import { Restoration } from '../local/restoration.ts';
import { BackendServer, type Port, type StorageHandlers } from './backend-server.ts';
import type { Request } from './protocol.ts';
import { replay } from './replay.ts';

export type { Port };

const HEARTBEAT_MS = 1000;

/** Serves one database over one port. */
export class WorkerServer {
  readonly #server: BackendServer;
  #backend: LocalBackend | undefined;
  #volume: Volume | undefined;
  #restoration: Restoration | undefined;
  readonly #port: Port;
  #heartbeatMs = Date.now();

  constructor(port: Port) {
    this.#port = port;
    this.#server = new BackendServer(port, () => this.#open(), this.#handlers);
  }

  /** Handles one request and sends its response. Never throws. */
  handle(request: Request): Promise<void> {
    return this.#server.handle(request);
  }

  readonly #handlers: StorageHandlers = {
    open: async ({ name, options, traced, notes = [] }) => {
      const trace = traced ? (event: EngineEvent) => this.#server.trace(event) : undefined;
      this.#backend = await openLocal(this.#storage(name), { ...options, trace });
      return { ...this.#backend.facts, runsIn: 'a worker', sequence: await this.#replay(notes) };
    },
    replay: (notes) => this.#replay(notes),
    lastSequence: async () => this.#open().sequence,
    restoreBegin: async ({ name }) => {
      this.#restoration = await Restoration.begin(this.#storage(name));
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
    repair: ({ name, force }) => repairLocal(this.#storage(name), { force }),
  };

  #open(): LocalBackend {
    if (this.#backend !== undefined) return this.#backend;
    throw new FerrisError('FERRIS_CLOSED', 'the worker has no open database; open one first');
  }

  #storage(name: string): Mountable {
    const mount = async (): Promise<Volume> => {
      this.#volume = await mountOpfs(name, {
        onProgress: () => this.#sendHeartbeat(),
        onRemoved: (failure) => this.#server.reportRemoval(failure),
      });
      return this.#volume;
    };
    return { mount };
  }

  async #replay(notes: readonly string[]): Promise<number> {
    await replay(this.#open(), (this.#volume as Volume).files, notes);
    return this.#open().sequence;
  }

  /** Shows the page that a long task, such as a recovery or a repair, is making progress. */
  #sendHeartbeat(): void {
    const nowMs = Date.now();
    if (Math.abs(nowMs - this.#heartbeatMs) < HEARTBEAT_MS) return;
    this.#heartbeatMs = nowMs;
    this.#port.postMessage([], []);
  }
}
