// Each open tab has a slot, and with it the files that are kept there.
//
//     slot             1    2    3  |  4    5    6    7
//     coordinator      1    2    3  |                       one log, replicated with Raft
//     storage server  11   12   13  |                       each follows it, with a copy of everything
//     client         101  102  103  |104  105  106  107     moves the money, and reads it
//
// Tabs from the fourth on are in reserve: one takes over a server's slot as soon as that is free. They
// keep no files, so any two tabs that are opened later find all that there is.
//
// A slot is a Web Lock, which the browser gives back when its tab is closed or crashes. The page
// holds it, and not its worker: Chrome doesn't freeze a page that holds one.

import type { NodeId } from '../../../engine/index.ts';

/** The slots of servers, and the numbers of their coordinators: nothing is decided without two. */
export const SERVERS: readonly NodeId[] = [1, 2, 3];
export const SLOTS: readonly number[] = [...SERVERS, 4, 5, 6, 7];

export const isServer = (slot: number) => SERVERS.includes(slot);
export const storageOf = (slot: number): NodeId => 10 + slot;
export const clientOf = (slot: number): NodeId => 100 + slot;

/** The databases of the private file system that belong to a server's slot. */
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

/** The first free slot; waits while there is none, and says so by `onwait`. */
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
 * All slots at once, as soon as the other tabs have let go of theirs; undefined if one doesn't in time.
 * @param askOthers is called when this tab is next in line everywhere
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

/** The slots of all open tabs. */
export async function takenSlots(): Promise<readonly number[]> {
  const { held = [] } = await navigator.locks.query();
  return SLOTS.filter((slot) => held.some(({ name }) => name === LOCK + slot));
}

/** Undefined when it isn't to be had at once, where that was asked for. */
function take(slot: number, options: LockOptions): Promise<(() => void) | undefined> {
  return new Promise((resolve, reject) => {
    const hold = (lock: Lock | null) => {
      if (lock === null) return resolve(undefined);
      return new Promise<void>((release) => resolve(release));
    };
    navigator.locks.request(LOCK + slot, options, hold).catch(reject);
  });
}
