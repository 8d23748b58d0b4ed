// The worker's side of the worker protocol, which opens, restores or repairs a database in OPFS.
// backend-server.ts handles the requests to the open database.
//
// Nothing that this module imports may start a worker. The worker's script would then refer to
// itself, and some bundlers hang on that cycle.

import { FerrisError } from '../../base/errors.ts';
import type { Mountable } from '../../env/files.ts';
import { mountOpfs } from '../../env/opfs/files-opfs.ts';
import type { EngineEvent } from '../../trace/events.ts';
import type { LocalBackend } from '../local/local-backend.ts';
import { openLocal, repairLocal } from '../local/open-local.ts';
import { Restoration } from '../local/restoration.ts';
import { BackendServer, type Port, type StorageHandlers } from './backend-server.ts';
import type { Request } from './protocol.ts';

export type { Port };

/** Serves one database over one port. */
export class WorkerServer {
  readonly #server: BackendServer;
  #backend: LocalBackend | undefined;
  #restoration: Restoration | undefined;

  constructor(port: Port) {
    this.#server = new BackendServer(port, () => this.#open(), this.#handlers);
  }

  /** Handles one request and sends its response. Never throws. */
  handle(request: Request): Promise<void> {
    return this.#server.handle(request);
  }

  readonly #handlers: StorageHandlers = {
    open: async ({ name, options, traced }) => {
      const trace = traced ? (event: EngineEvent) => this.#server.trace(event) : undefined;
      this.#backend = await openLocal(storage(name), { ...options, trace });
      return { ...this.#backend.facts, runsIn: 'a worker' };
    },
    restoreBegin: async ({ name }) => {
      this.#restoration = await Restoration.begin(storage(name));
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
    repair: ({ name }) => repairLocal(storage(name)),
  };

  #open(): LocalBackend {
    if (this.#backend !== undefined) return this.#backend;
    throw new FerrisError('FERRIS_CLOSED', 'the worker has no open database; open one first');
  }
}

function storage(name: string): Mountable {
  return { mount: () => mountOpfs(name) };
}
