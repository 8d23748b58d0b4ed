// Slots: each open tab holds one, which determines its node IDs and its files.
//
//     slot             1    2    3  |  4    5    6    7
//     coordinator      1    2    3  |                       one log, replicated with Raft
//     storage server  11   12   13  |                       each follows it, with a full replica
//     client         101  102  103  |104  105  106  107     makes transfers and reads balances
//
// The fourth and later tabs are standbys, which take over a server slot when it becomes free.
// Standbys have no files, so any two tabs that are opened later find all the data.
//
// A slot is a Web Lock, which the browser releases when its tab closes or crashes. The page holds
// the lock instead of its worker, because Chrome does not freeze a page that holds one.

import type { NodeId } from '../../kit/engine.ts';

/** The server slots, which are also the coordinators' node IDs. A quorum is two. */
export const SERVERS: readonly NodeId[] = [1, 2, 3];
const SLOTS: readonly number[] = [...SERVERS, 4, 5, 6, 7];

export const isServer = (slot: number) => SERVERS.includes(slot);
export const storageOf = (slot: number): NodeId => 10 + slot;
export const clientOf = (slot: number): NodeId => 100 + slot;

/** Returns the names of the OPFS databases that belong to a server slot. */
export const filesOf = (slot: number) => ({
  coordinator: `tab-${slot}-coordinator`,
  storage: `tab-${slot}-storage`,
});

export interface Slot {
  readonly number: number;
  release(): void;
}

const LOCK = 'ferrisdb:tab:';
const LOOK_AGAIN_MS = 500;

/** Acquires the first free slot. If there is none, calls `onwait` and waits. */
export async function takeSlot(onwait: () => void): Promise<Slot> {
  for (;;) {
    for (const number of SLOTS) {
      const release = await take(number, { ifAvailable: true });
      if (release !== undefined) return { number, release };
    }
    onwait();
    await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
  }
}

/**
 * Acquires all slots once the other tabs release them. Returns undefined if one is not released in
 * time.
 * @param askOthers called once this tab is queued for every slot
 */
export async function takeAllSlots(
  signal: AbortSignal,
  askOthers: () => void,
): Promise<readonly Slot[] | undefined> {
  const asked = SLOTS.map((number) =>
    take(number, { signal }).then(
      (release) => release && { number, release },
      () => undefined,
    ),
  );
  askOthers();
  const got = (await Promise.all(asked)).filter((slot) => slot !== undefined);
  if (got.length === SLOTS.length) return got;
  for (const slot of got) slot.release();
  return undefined;
}

/** Returns the slots of all open tabs. */
export async function takenSlots(): Promise<readonly number[]> {
  const { held = [] } = await navigator.locks.query();
  return SLOTS.filter((slot) => held.some(({ name }) => name === LOCK + slot));
}

/** Acquires a slot's lock. Returns undefined if `ifAvailable` is set and the lock is held. */
function take(slot: number, options: LockOptions): Promise<(() => void) | undefined> {
  return new Promise((resolve, reject) => {
    const hold = (lock: Lock | null) => {
      if (lock === null) return resolve(undefined);
      return new Promise<void>((release) => resolve(release));
    };
    navigator.locks.request(LOCK + slot, options, hold).catch(reject);
  });
}
