// State of the damage figure: the files of the database and its backup, and the latest results of
// reading, verifying and repairing them.

import type { Recorded, RepairedFile, VerifiedFile } from '../../../kit/engine.ts';
import type { DamageEvent, Reading, StoredFile } from './damage-world.ts';

export interface DamageState {
  readonly here: readonly StoredFile[];
  readonly copy: readonly StoredFile[];
  /** The verification result for each file. Cleared when any file changes. */
  readonly verified: ReadonlyMap<string, VerifiedFile['state']>;
  readonly problems: readonly { readonly file: string; readonly message: string }[];
  /** The repair result for each file. */
  readonly repaired: readonly RepairedFile[];
  readonly reading: Reading | undefined;
  readonly damaged: readonly string[];
}

export const NO_DAMAGE: DamageState = {
  here: [],
  copy: [],
  verified: new Map(),
  problems: [],
  repaired: [],
  reading: undefined,
  damaged: [],
};

export function projectDamage(before: DamageState, { event }: Recorded<DamageEvent>): DamageState {
  const state = { ...before, here: event.here, copy: event.copy };
  switch (event.type) {
    case 'client.damage':
      return { ...clearResults(state), damaged: [...state.damaged, event.file] };
    case 'client.write':
    case 'client.checkpoint':
      return clearResults(state);
    case 'client.restore':
      return { ...clearResults(state), damaged: [], repaired: [] };
    case 'client.read':
      return { ...state, reading: event.reading };
    case 'client.verify': {
      const { files, problems } = event.report;
      const verified = new Map(files.map(({ name, state: found }) => [name, found]));
      return { ...state, verified, problems };
    }
    case 'client.repair':
      return { ...clearResults(state), repaired: event.report.files, damaged: [] };
    case 'client.refused':
      return { ...state, problems: [{ file: '', message: event.message }] };
  }
}

/** Discards verification and read results, which are stale after any change to the files. */
function clearResults(state: DamageState): DamageState {
  return { ...state, verified: new Map(), problems: [], reading: undefined };
}
