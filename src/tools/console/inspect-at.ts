// Inspects a figure's systems at a cursor position. A player keeps only events, so the history is
// run again on a new world, which is read and then abandoned:
//
//     actions    put            flush
//     events     1  2  3  |  4  5  6  7
//     cursor           ^        ^
//                after the put  inside the engine, as it emits event 5
//
// The engine announces each disk, store and cluster that it creates, so a scenario needs no code
// for this.

import { type FigureSystem, observeSystems } from '../../kit/engine.ts';
import { isCut, type Run, run } from '../../kit/play/history.ts';
import type { AnyAction, AnyEvent, AnyScenario } from '../../kit/play/scenario.ts';

/** Calls `read` with the systems as they are after `cursor` events, and returns its result. */
export function inspectAt<T>(
  scenario: AnyScenario,
  { history, spans, entries }: Run<AnyAction, AnyEvent>,
  cursor: number,
  read: (systems: readonly FigureSystem[]) => T,
): T {
  const started = spans.filter(({ first, end }) => first < cursor || end <= cursor).length;
  const last = spans[started - 1] ?? { first: 0, end: spans[0]?.first ?? entries.length };
  const next = history.actions[started];
  // An action that a power cut interrupted must not finish now.
  const stopsInside = cursor < last.end || (isCut(next) && next.after !== undefined);
  const shownTicks = stopsInside ? entries[cursor - 1]?.timeTicks : undefined;

  const systems: FigureSystem[] = [];
  let action = -1;
  let eventsLeft = stopsInside && started === 0 ? cursor : Number.POSITIVE_INFINITY;
  let outcome: (() => T) | undefined;
  let isReading = false;
  const visit = (): void => {
    isReading = true;
    try {
      const result = read(systems.map((system) => ({ ...system, shownTicks })));
      outcome = () => result;
    } catch (error) {
      outcome = () => {
        throw error;
      };
    }
    isReading = false;
  };
  const actions = history.actions.slice(0, started).map((one) => ({ ...one }));
  const replayed: AnyScenario = {
    ...scenario,
    create: (context) =>
      scenario.create({
        ...context,
        isInspected: true,
        trace(event) {
          if (isReading) return;
          if (outcome === undefined && --eventsLeft <= 0) visit();
          if (outcome !== undefined) throw new Error('the replay has reached the cursor');
          context.trace(event);
        },
      }),
    apply(world, applied) {
      action = actions.indexOf(applied);
      if (stopsInside && action === started - 1) eventsLeft = cursor - last.first;
      return scenario.apply(world, applied);
    },
  };
  observeSystems(
    (kind, system) => systems.push({ kind, system, action }),
    () => run(replayed, { ...history, actions }),
  );
  if (outcome === undefined) visit();
  return (outcome as () => T)();
}
