// Makes one opener read-only. The store itself stays writable, because other openers may share it.

import { FerrisError } from '../base/errors.ts';
import { override } from '../base/override.ts';
import { BatchHeader } from '../lsm/batch.ts';
import type { Backend, CommitRequest } from './backend.ts';

/** Returns a backend whose writes fail with FERRIS_READ_ONLY and this message. */
export function readOnly(backend: Backend, message: string): Backend {
  const { admin, direct } = backend;
  const refusal = (): FerrisError => new FerrisError('FERRIS_READ_ONLY', message);
  const refuse = (): Promise<never> => Promise.reject(refusal());
  const checked = (request: CommitRequest): CommitRequest => {
    if (isEmpty(request.writes)) return request;
    throw refusal();
  };
  return override(backend, {
    write: (payload, ...rest) => (isEmpty(payload) ? backend.write(payload, ...rest) : refuse()),
    async commit(request, ...rest) {
      if (isEmpty(request.writes)) return backend.commit(request, ...rest);
      if (request.snapshot !== undefined) await backend.releaseSnapshot(request.snapshot);
      throw refusal();
    },
    admin: override(admin, { beginImport: refuse, retainChanges: refuse, compact: refuse }),
    ...(direct && {
      direct: override(direct, {
        commitNow: (prepare, sync) => direct.commitNow(() => checked(prepare()), sync),
      }),
    }),
  });
}

function isEmpty(batch: Uint8Array): boolean {
  return batch.length === BatchHeader.size;
}
