// Deletes the files of all slots or of none, because coordinators that have lost their log must not
// meet one that still has it. All slots are therefore acquired first, and a deletion that was
// interrupted by closing the tab is completed before any server starts.

import { opfsFiles } from '../../kit/engine.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { filesOf, SERVERS, takeAllSlots, takenSlots } from './slots.ts';

const MARK = 'ferrisdb:tabs:deleting';
const LETTING_GO_MS = 5_000;

export const isDeletionInterrupted = () => localStorage.getItem(MARK) !== null;

/** @param askOthers asks the other tabs to release their slots, once they cannot reacquire them */
export async function deleteFiles(askOthers: () => void): Promise<void> {
  const slots = await takeAllSlots(AbortSignal.timeout(LETTING_GO_MS), askOthers);
  if (slots === undefined) {
    const letters = (await takenSlots()).map(letterOf).join(' and ');
    throw new Error(`Tab ${letters} is still using its files. Close it and try again.`);
  }
  try {
    localStorage.setItem(MARK, 'yes');
    for (const slot of SERVERS)
      for (const name of Object.values(filesOf(slot))) await opfsFiles(name).destroy();
    localStorage.removeItem(MARK);
  } finally {
    for (const slot of slots) slot.release();
  }
}
