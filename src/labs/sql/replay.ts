// Combines saved or shared actions with the current ones, and reports the result of their replay.

import type { Run } from '../../kit/play/history.ts';
import { counted, listText } from '../../kit/text/format.ts';
import { filesIn, type LabAction, nameOf, startsDatabase } from './actions.ts';
import type { LabEvent } from './events.ts';

type Actions = readonly LabAction[];

export interface Report {
  readonly text: string;
  readonly actions: Actions;
  /** For each action, the reason that it failed, if it did. */
  readonly errors: readonly (string | undefined)[];
  /** The names of the files that differ from those of the original run. */
  readonly changed: readonly string[];
}

export function contains(actions: Actions, part: Actions): boolean {
  const known = new Set(actions.map((action) => JSON.stringify(action)));
  return part.every((action) => known.has(JSON.stringify(action)));
}

/** Appends `later` without the start that both share. Every action keeps its database. */
export function joined(earlier: Actions, later: Actions): Actions {
  const firstNew = later.findIndex((action) => !contains(earlier, [action]));
  if (firstNew < 0) return earlier;
  const [own, other] = [earlier, later].map((all) => JSON.stringify(all.findLast(startsDatabase)));
  return [...earlier, ...(own === other || !earlier[0] ? later.slice(firstNew) : opened(later))];
}

/** Reorders the databases, which are independent, so that the one of action `index` is last. */
export function endingWith(actions: Actions, index: number): Actions {
  const next = actions.findIndex((action, place) => place > index && startsDatabase(action));
  return next < 0 ? actions : [...actions.slice(next), ...opened(actions.slice(0, next))];
}

const opened = (actions: Actions): Actions =>
  actions[0] && startsDatabase(actions[0]) ? actions : [{ do: 'sample' }, ...actions];

export function reportOf(run: Run<LabAction, LabEvent>, changed: readonly string[]): Report {
  const { actions } = run.history;
  const endings = run.spans.map(({ end }) => run.entries[end - 1]?.event);
  const errors = endings.map(errorOf);
  const lacking = endings.map((event) => event?.type === 'lab.rejected' && event.missing);
  const missing = filesIn(actions).find(({ checksum }) => lacking.includes(checksum));
  let text = `${errors.filter((error) => !error).length} of ${counted(actions.length, 'replayed step')} succeeded.`;
  if (changed.length > 0) text += ` Results may differ, because ${listText(changed)} had changed.`;
  if (missing) text += ` To continue the replay, open ${nameOf(missing)}.`;
  return { text, actions, errors, changed };
}

function errorOf(event: LabEvent | undefined): string | undefined {
  if (event?.type === 'lab.result') return event.outcome.failure?.message;
  return event?.type === 'lab.rejected' ? event.message : event?.tuning?.problem;
}
