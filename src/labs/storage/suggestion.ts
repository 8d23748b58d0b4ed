// The lab's suggested press, which leads a newcomer through the life of one key. It depends only on
// the actions so far, so it also follows the other buttons, a rewind and a share link.

import { storageLab } from '../../systems/store/lsm/scenario.ts';
import { short } from '../../systems/store/lsm/words.ts';
import type { LsmAction } from '../../systems/store/lsm/world.ts';

export type Put = Extract<LsmAction, { do: 'put' }>;

export interface Suggestion {
  readonly action: LsmAction;
  /** Defaults to the scenario's label. */
  readonly label?: string;
  /** Set if the next step has no point without this one. */
  readonly isRequired?: boolean;
}

function lessonOf(put: Put): Suggestion[] {
  const { key } = put;
  const value = put.value === 'beach' ? 'reef' : 'beach';
  return [
    { action: put },
    { action: { do: 'flush' } },
    { action: { do: 'put', key, value }, label: `Overwrite ${short(key)}` },
    { action: { do: 'delete', key } },
    { action: { do: 'compact' }, isRequired: true },
    { action: { do: 'cut' }, label: 'Cut the power and restart', isRequired: true },
    { action: { do: 'compact' }, label: 'Compact again' },
    { action: put, label: `Put ${short(key)} again` },
    { action: { do: 'sync', isOn: false } },
    { action: { do: 'put', key, value }, label: 'Overwrite without a sync' },
    { action: { do: 'cut' }, label: 'Crash before the sync' },
    { action: { do: 'sync', isOn: true } },
    { action: { do: 'many' } },
    { action: { do: 'get', key } },
  ];
}

/**
 * Returns the next press of the lesson, or undefined after its end.
 * @param typed the put that the fields describe, with which the lesson starts
 */
export function suggest(actions: readonly LsmAction[], typed: Put): Suggestion | undefined {
  const own = actions.slice(storageLab.script.length);
  // Of several puts in a row, the last is most likely to have the reader's own key.
  const followed = own.find(
    (action, at): action is Put => action.do === 'put' && own[at + 1]?.do !== 'put',
  );
  const lesson = lessonOf(followed ?? typed);
  let next = 0;
  for (const action of own) {
    // A reader who has started the lesson may skip one of its steps.
    const expected = lesson.slice(next, next + (next === 0 || lesson[next]?.isRequired ? 1 : 2));
    next += expected.findIndex((step) => isLike(step.action, action)) + 1;
  }
  return lesson[next];
}

/** Compares two actions without their values and the position of a power cut. */
function isLike(a: LsmAction, b: LsmAction): boolean {
  const fields = ['do', 'key', 'isOn'];
  return JSON.stringify(a, fields) === JSON.stringify(b, fields);
}
